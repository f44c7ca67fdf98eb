@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.rubric.Score
@param ClassPage page
@param String learner
@param Gradebook.Exercise exercise
@param boolean startsTrack
!{var standing = page.book().standing(learner, exercise);}
!{var scored = page.book().scored(learner, exercise);}
<td class="${standing.look()}${startsTrack ? " first" : ""}">
@if(scored.isEmpty())
    @template.report.verdict(standing)
@else
    !{var score = Score.of(scored.get());}
    <a href="${page.link(learner, exercise)}" title="${page.tooltip(scored.get().result())}; ${score.sentence()}" aria-label="${standing.word()}: ${page.name(learner)}, ${exercise.id()}">
    @template.report.verdict(standing)
    @if(!score.isForAPerson())<span class="points">${score.shortly()}</span>@endif
    </a>
    @for(var label : scored.get().adjustment().labels())
        <small class="adjusted" title="${scored.get().adjustment().text()}">${label}</small>
    @endfor
    @for(var mark : page.book().marks(scored.get().result()))
        <small class="adjusted" title="${mark.meaning()}">${mark.label()}</small>
    @endfor
@endif
</td>
