@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.Dashboard
@import quorumbook.repl.classroom.view.Wording
@param Dashboard board
<ol>
    @for(var failure : board.failures())
        <li class="failure">
            <b class="tally">${failure.learners()}</b>
            <div>
                <p><b>“${Texts.of(failure.claim())}”</b> ${failure.exercise().equals(board.focus()) ? "" : Texts.of("in {0}", failure.exercise())}</p>
                <p class="detail">${Wording.check(failure.check())}</p>
                @for(var mistake : failure.mistakes())
                    <p class="mistake"><b>${mistake.learners()} × ${Texts.of("the same symptom as our example {0}", mistake.name())}</b><br>${mistake.why().isEmpty() ? "" : Texts.of("In that example: {0}", Texts.of(mistake.why()))} <a href="${mistake.link()}" target="_blank">${Texts.of("Show our case")}</a></p>
                @endfor
                @if(failure.mistakes().isEmpty() && failure.link().isPresent())
                    <a class="detail" href="${failure.link().get()}" target="_blank">${Texts.of("Show a case that fails this check")}</a>
                @endif
            </div>
        </li>
    @endfor
</ol>
