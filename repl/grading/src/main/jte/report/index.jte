@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@param ClassPage page
!{Content body = @`
    <a class="skip" href="#learners">${Texts.of("To the table of learners")}</a>
    <header>
        <h1>${Texts.of("Class report")}</h1>
        @for(var warning : page.book().warnings())
            <p class="remark unknown" role="alert">${warning}</p>
        @endfor
        <p class="about">${page.about()}</p>
        @if(!page.book().learners().isEmpty())
            <div class="summary">@template.report.tally(page.book().tally())</div>
        @endif
        @if(page.served().isPresent())
            <p class="actions">${Texts.of("Download a gradebook:")}
                @for(var format : page.served().get().downloads())<a class="button" href="download/${format}">${format}</a>@endfor
            </p>
            @for(var note : page.served().get().notes())
                @if(!page.book().warnings().contains(note))<p class="about">${note}</p>@endif
            @endfor
            <p>${Texts.of("To mark any submission, click its cell in the table. A learner's name opens their feedback.")} <a href="#mistakes">${Texts.of("All groups of mistakes")}</a></p>
        @endif
    </header>
    <main>
        @if(page.book().learners().isEmpty())
            <p>${Texts.of("There are no results yet. Nobody's submission has been judged.")}</p>
        @else
            @template.report.notices(page)
            @template.report.matrix(page)
            @template.report.overrides(page)
            @template.report.mistakes(page)
        @endif
    </main>
`;}
@if(page.served().isPresent())
    @template.report.served(title = Texts.of("Class report"), report = page.served().get(), body = body)
@else
    @template.report.layout(title = Texts.of("Class report"), engines = page.engines(), body = body)
@endif
