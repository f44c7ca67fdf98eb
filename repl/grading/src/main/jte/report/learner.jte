@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.LearnerPage
@import quorumbook.repl.grading.report.UntrustedText
@param LearnerPage page
!{var book = page.gradebook();}
!{var learner = page.learner();}
!{var name = UntrustedText.cut(book.name(learner), 80);}
@template.report.layout(title = name, engines = page.engines(), hasFailingCases = page.hasFailingCases(), body = @`
    <header class="feedback">
        <h1><bdi>${name}</bdi></h1>
        @if(!book.name(learner).equals(learner))<p class="about"><code>${UntrustedText.cut(learner, 80)}</code></p>@endif
        <p class="score">${book.score(learner).sentence()}</p>
        @template.report.points(book.score(learner))
        @for(var assignment : book.assignments())
            @if(book.score(learner, assignment).max().signum() > 0)
                <p class="about"><b><bdi>${assignment.name()}</bdi></b>: ${book.score(learner, assignment).sentence()}</p>
            @endif
        @endfor
        <nav aria-label="${Texts.of("Exercises")}"><ul class="contents">
            @for(var part : page.parts())
                <li>
                    <a href="#${part.exercise().anchor()}">${part.title()}</a>
                    @template.report.points(part.score())
                    <span class="points">${part.score().fractionText()}</span>
                    @template.report.comment(part.scored().adjustment().comment())
                </li>
            @endfor
        </ul></nav>
    </header>
    <main>@for(var part : page.parts())@template.report.exercise(part)@endfor</main>
`)
