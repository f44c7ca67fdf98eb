@import quorumbook.repl.classroom.view.Dashboard
@param Dashboard board
<ol>
    @for(var failure : board.failures())
        <li class="failure">
            <b class="tally">${failure.learners()}</b>
            <div>
                <p><b>${failure.check()}</b>${failure.exercise().equals(board.focus()) ? "" : " in " + failure.exercise()}</p>
                <p class="detail">“${failure.claim()}”</p>
                @for(var mistake : failure.mistakes())
                    <p class="mistake"><b>${mistake.learners()} × ${mistake.name()}</b> ${mistake.why()}</p>
                @endfor
            </div>
        </li>
    @endfor
</ol>
