@import quorumbook.labs.text.Texts
@param quorumbook.repl.classroom.view.Attention.Hand hand
@param String focus
<li id="hand-${hand.learner()}">
    <p class="person">
        <b><bdi>${hand.name()}</bdi></b> <span class="time">${hand.waiting()}</span>
        <button id="lower-${hand.learner()}" data-lower="${hand.learner()}?version=${hand.version()}" aria-label="${Texts.of("Done: lower the hand of {0}", hand.name())}">${Texts.of("Done")}</button>
    </p>
    <p class="question"><button id="answer-${hand.learner()}" data-answer="${hand.learner()}?version=${hand.version()}" aria-label="${Texts.of("Answer {0}", hand.name())}">${Texts.of("Answer")}</button><bdi>${hand.question()}</bdi></p>
    @if(!hand.lesson().equals(focus))
        <p class="detail">${Texts.of("in {0}", hand.lesson())}</p>
    @endif
    @if(!hand.lines().isEmpty())
        <details id="lines-${hand.learner()}">
            <summary>${Texts.of("Shared lines ({0})", hand.lines().size())}</summary>
            <pre>${String.join("\n", hand.lines())}</pre>
        </details>
    @endif
    @if(hand.hasProgram() || !hand.lines().isEmpty())
        <a id="shared-${hand.learner()}" href="shared-${hand.learner()}" target="_blank">${hand.hasProgram() ? Texts.of("Read the program") : Texts.of("Read at full width")}</a>
    @endif
</li>
