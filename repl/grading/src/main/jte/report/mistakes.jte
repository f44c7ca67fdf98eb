@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.UntrustedText
@param ClassPage page
<section aria-labelledby="mistakes">
    <h2 id="mistakes">${Texts.of("Which wrong answers were given")}</h2>
    @if(page.texts().knowsMistakes())
        <p class="about">${Texts.of("Submissions are grouped by their failed checks and evidence. Names and numbers that are drawn anew for each attempt are not compared.")}</p>
    @else
        <p class="about">${Texts.of("Wrong answers have no names here: the project's folder answers, which has them, was left out or cannot be read.")}</p>
    @endif
    @for(var exercise : page.gradebook().exercises())
        !{var groups = page.wrongAnswers(exercise);}
        <article class="exercise" aria-labelledby="${exercise.anchor()}">
            <h3 id="${exercise.anchor()}">${UntrustedText.cut(Texts.of(exercise.title()), 200)} <code>${exercise.id()}</code></h3>
            <div class="summary small">@template.report.tally(page.gradebook().tally(exercise))</div>
            @if(groups.isEmpty())
                <p class="about">${Texts.of("Nobody gave a wrong answer.")}</p>
            @else
                <ol class="mistakes">@for(var group : groups)<li>@template.report.mistake(page, exercise, group)@if(page.served().isPresent())<a class="button" href="${page.link(group.results().get(0).learner(), exercise)}">${Texts.of("Mark this group")}</a>@endif</li>@endfor</ol>
            @endif
        </article>
    @endfor
</section>
