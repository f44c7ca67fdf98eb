@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.rubric.Score
@param ClassPage page
@param String learner
@param Gradebook.Exercise exercise
@param boolean startsTrack
!{var standing = page.gradebook().standing(learner, exercise);}
!{var scored = page.gradebook().scored(learner, exercise);}
<td class="${standing.cssClass()}${startsTrack ? " first" : ""}" data-points="${scored.map(ClassPage::level).orElse(null)}">
@if(scored.isEmpty())
    @template.report.verdict(standing)
@else
    !{var score = Score.of(scored.get());}
    <a href="${page.link(learner, exercise)}" title="${page.tooltip(scored.get().result())}; ${score.sentence()}" aria-label="${score.needsReview() ? Texts.of("open") : score.shortText()} ${standing.word()}: ${page.name(learner)}, ${exercise.id()}">
    @if(score.needsReview())<b class="word">${Texts.of("open")}</b>@else<span data-max="${Score.plain(score.max())}" class="points">${score.shortText()}</span>@endif
    @template.report.verdict(standing)
    </a>
    @for(var label : scored.get().adjustment().labels())
        <small class="adjusted" title="${scored.get().adjustment().text()}">${label}</small>
    @endfor
    @for(var mark : page.labels(scored.get()))
        <small class="adjusted" title="${mark.meaning()}">${mark.label()}</small>
    @endfor
@endif
</td>
