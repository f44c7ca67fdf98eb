@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.protocol.Limits
@import quorumbook.repl.classroom.view.SharedWork
@param SharedWork work
<%-- The title has no name, because the projector may show the browser's tabs. --%>
@template.classroom.problem(title = Texts.of("Shared work"), problem = work.problem(), header = @`
    <h1><bdi>${work.name()}</bdi></h1>
    <code>${work.exercise()}</code>
    <p><bdi>${work.question()}</bdi></p>
    <form id="answer" action="hands/${work.learner()}?version=${work.version()}" data-text-offline="${Texts.of("That was not done: quorumbook classroom does not answer.")}">
        <label for="answer-text">${Texts.of("Answer")}</label>
        <input id="answer-text" maxlength="${Limits.MESSAGE_LENGTH}" autocomplete="off" required>
        <button>${Texts.of("Send")}</button>
        <b id="status" role="status"></b>
    </form>
    @if(!work.lines().isEmpty())
        <details>
            <summary>${Texts.of("Shared lines ({0})", work.lines().size())}</summary>
            <pre>${String.join("\n", work.lines())}</pre>
        </details>
    @endif
`)
