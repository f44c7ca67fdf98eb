@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.MarkingScreen
@import quorumbook.repl.grading.rubric.Adjustment
@import quorumbook.repl.grading.rubric.Score
@param MarkingScreen screen
!{var page = screen.page();}
!{var shown = screen.shown();}
!{var members = screen.group().members();}
!{var selected = screen.selected();}
<form autocomplete="off" data-exercise="${shown.result().exercise()}" data-comment="${screen.work(shown).comment()}">
    <label>${Texts.of("Points")} <input name="points" inputmode="decimal" size="5" placeholder="${Score.of(screen.byGrader()).shortText()}" value="${screen.work(shown).teacherPointsText()}"> / ${Score.plain(shown.points().max())}</label>
    <p class="about">${Texts.of("If you leave them empty, the points follow the grader.")}</p>
    <label>${Texts.of("Comment for the learner")} <textarea name="comment" placeholder="${Texts.of("Shift+Enter starts a new line.")}" rows="3"></textarea></label>
    <p class="caution" id="unsaved" hidden>${Texts.of("What you have typed is not saved.")} <button type="button" id="discard">${Texts.of("Discard it")}</button></p>
    @if(shown.is(Adjustment.Flag.LATE))<p class="caution">${Texts.of("This work is late. Points that you set replace any late penalty.")}</p>@endif
    <p class="actions">
        <button id="save" value="${screen.afterSaving()}">${Texts.of("Save and next")} <kbd>Enter</kbd></button>
        @if(shown.isMarked())<button type="button" id="remove">${Texts.of("Remove this mark")}</button>@endif
    </p>
    <div hidden="${members.size() == 1}">
        <h2>${Texts.of("{0} of {1} in this group", screen.position() + 1, members.size())}</h2>
        <p class="actions">
            <a id="previous" href="${screen.neighbour(-1)}">${Texts.of("Previous learner")} <kbd>Alt+↑</kbd></a>
            <a id="next" href="${screen.neighbour(1)}">${Texts.of("Next learner")} <kbd>Alt+↓</kbd></a>
        </p>
        <label><input type="checkbox" id="all"> ${Texts.of("Select all")}</label>
        <ul class="members">
            @for(var each : members)
                !{var name = page.name(each.result().learner());}
                <li aria-current="${each.equals(shown) ? "true" : null}">
                    <input type="checkbox" aria-label="${name}" value="${each.result().learner()}" checked="${selected.contains(each.result().learner())}" data-version="${screen.work(each).version()}" data-points="${Score.plain(each.points().earned())}" data-marked="${each.isMarked()}" data-late="${each.is(Adjustment.Flag.LATE)}" data-unread="${page.needsReview(each)}">
                    <a href="${page.link(each)}"><bdi>${name}</bdi></a>
                    @for(var label : each.adjustment().labels())<small>${label}</small>@endfor
                    <span>${Score.of(each).shortText()}</span>
                </li>
            @endfor
        </ul>
        <p class="caution" id="late" hidden>${Texts.of("These points would lift any late penalty of:")} <span></span></p>
        <p class="caution" id="lower" hidden>${Texts.of("These points are lower than the present ones of:")} <span></span></p>
        <p class="caution" id="replaced" hidden>${Texts.of("This replaces the points and comments that you gave to:")} <span></span></p>
        <p class="caution" id="drafts" hidden>${Texts.of("To save what you typed, return to:")} <span></span></p>
        <button type="button" id="save-group" value="${screen.afterGroup()}" data-question="${Texts.of("The learner whose work you see is not selected. Save this mark for these others?")}">${Texts.of("Save for the selected")} (<span></span>)</button>
    </div>
    <p class="actions"><a href="${screen.afterGroup()}">${Texts.of("Skip this group")}</a></p>
</form>
