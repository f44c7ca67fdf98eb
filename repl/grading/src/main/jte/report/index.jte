@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@param ClassPage page
!{Content body = @`
    <header class="class">
        <a class="skip" href="#learners">${Texts.of("To the table of learners")}</a>
        <h1>${Texts.of("Class report")}</h1>
        <p class="about">${page.about()}</p>
        @if(page.served().isPresent())
            !{var served = page.served().get();}
            <div class="actions">@if(!served.downloads().isEmpty())${Texts.of("Download a gradebook:")}@endif
                @for(var format : served.downloads())<a class="button" href="download/${format}">${format}</a>@endfor
                @if(!served.otherDownloads().isEmpty())
                    <details class="help"><summary>${Texts.of("Other assignments")}</summary>
                        <p class="actions">@for(var file : served.otherDownloads())<a class="button" href="download/${file}">${file}</a>@endfor</p>
                    </details>
                @endif
                @if(!served.notes().isEmpty())
                    <details class="help"><summary>${Texts.of("Before you import it")}</summary>@for(var note : served.notes())<p class="about">${note}</p>@endfor</details>
                @endif
                <a href="#mistakes">${Texts.of("All groups of mistakes")}</a>
            </div>
        @endif
        @if(!page.gradebook().warnings().isEmpty())
            <div class="remark unknown warnings" role="alert">
                @for(var warning : page.gradebook().warnings())<p>${warning}</p>@endfor
                @for(var version : page.served().flatMap(each -> each.toAccept()).stream().toList())
                    <button id="accept" value="${version}">${Texts.of("Accept the changes")}</button>
                @endfor
            </div>
        @endif
    </header>
    <main>
        @if(page.gradebook().learners().isEmpty())
            <p>${Texts.of("There are no results yet. Nobody's submission has been judged.")}</p>
        @else
            @template.report.questions(page)
            @template.report.notices(page)
            @template.report.matrix(page)
            @template.report.overrides(page)
            @template.report.answers(page)
            @template.report.mistakes(page)
        @endif
        @if(!page.gradebook().imports().isEmpty())
            <section aria-labelledby="imports">
                <h2 id="imports">${Texts.of("Imports")}</h2>
                <ul class="remarks">@for(var line : page.gradebook().imports())<li><bdi>${line}</bdi></li>@endfor</ul>
                <p class="about">${Texts.of("To correct one, grade its download again with the right assignment or worksheet. To remove one, run grade --withdraw NUMBER.")}</p>
            </section>
        @endif
    </main>
`;}
@if(page.served().isPresent())
    @template.report.served(title = Texts.of("Class report"), report = page.served().get(), body = body)
@else
    @template.report.layout(title = Texts.of("Class report"), engines = page.engines(), body = body)
@endif
