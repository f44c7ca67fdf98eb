@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.MarkingScreen
@import quorumbook.repl.grading.rubric.Adjustment
@import quorumbook.repl.grading.rubric.Score
@param MarkingScreen screen
!{var page = screen.page();}
!{var shown = screen.shown();}
!{var members = screen.group().members();}
!{var selected = screen.selected();}
<form autocomplete="off" data-exercise="${shown.result().exercise()}" data-group="${page.link(members.get(0))}" data-comment="${screen.mark(shown).comment()}">
    <label>${Texts.of("Points")} <input name="points" inputmode="decimal" size="5" value="${screen.points()}"> / ${Score.plain(shown.points().max())}</label>
    <label>${Texts.of("Comment for the learner")} <textarea name="comment" rows="3"></textarea></label>
    @if(shown.is(Adjustment.Flag.LATE))<p class="caution">${Texts.of("This work is late. Points that you set replace any late penalty.")}</p>@endif
    <p class="actions">
        <button id="save" value="${screen.afterSaving()}">${Texts.of("Save and next")} <kbd>Enter</kbd></button>
        @if(!screen.mark(shown).version().isEmpty())<button type="button" id="remove">${Texts.of("Remove this mark")}</button>@endif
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
                !{var present = screen.withOverride(each);}
                <li aria-current="${each.equals(shown) ? "true" : null}">
                    <input type="checkbox" aria-label="${name}" value="${each.result().learner()}" checked="${selected.contains(each.result().learner())}" data-version="${screen.mark(each).version()}" data-points="${Score.plain(present.points().earned())}" data-late="${each.is(Adjustment.Flag.LATE)}" data-unread="${screen.isUnread(each)}">
                    <a href="${page.link(each)}"><bdi>${name}</bdi></a>
                    @for(var label : present.adjustment().labels())<small>${label}</small>@endfor
                    <span>${Score.of(present).shortly()}</span>
                </li>
            @endfor
        </ul>
        <p class="caution" id="late" hidden>${Texts.of("These points would lift any late penalty of:")} <span></span></p>
        <p class="caution" id="lower" hidden>${Texts.of("These points are lower than the present ones of:")} <span></span></p>
        <button type="button" id="save-group" value="${screen.afterGroup()}">${Texts.of("Save for the selected")} (<span></span>)</button>
    </div>
    <p class="actions"><a href="${screen.afterGroup()}">${Texts.of("Skip this group")}</a></p>
</form>
