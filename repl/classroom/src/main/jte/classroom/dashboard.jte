@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.Dashboard
@param Dashboard board
<section id="summary" aria-label="${Texts.of("Summary")}">
    <p class="focus"><b>${board.focus()}</b></p>
    <div class="shares">
        @template.classroom.stack(board.shares())
        <ul>
            @for(var share : board.shares())
                <li><span class="symbol ${share.state().cssClass()}" aria-hidden="true">${share.state().symbol()}</span> <b>${share.learners()}</b> ${share.label()}</li>
            @endfor
            <li><span class="symbol handed-in" aria-hidden="true"></span> <b>${board.handedIn()}</b> ${Texts.of("handed in")}</li>
        </ul>
    </div>
    <p class="headcount"><b>${board.connected()}</b> ${board.enrolment().joiningClosed() ? Texts.of("of {0} connected, joining is closed", board.learners()) : Texts.of("of {0} connected", board.learners())}</p>
</section>
@template.classroom.attention(board)
@template.classroom.discussion(board)
@template.classroom.grid(board)
