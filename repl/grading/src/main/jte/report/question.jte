@import java.util.List
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.facts.Question
@import quorumbook.repl.grading.report.UntrustedText
@param String id
@param String text
@param List<Question.Choice> choices
@param String placeholder
@param boolean isServed
<div class="question" data-id="${id}">
    <p><bdi>${UntrustedText.cut(text)}</bdi></p>
    <p class="choices">
        @for(var choice : choices)
            @if(isServed)
                <button type="button" value="${choice.value()}"><code>${choice.value()}</code> ${choice.meaning()}</button>
            @else
                <span><code>--answer ${id}=${choice.value()}</code> ${choice.meaning()}</span>
            @endif
        @endfor
        @if(!placeholder.isEmpty() && isServed)
            <input size="12" placeholder="${placeholder}" aria-label="${Texts.of("Another answer")}"/> <button type="button">${Texts.of("Save this answer")}</button>
        @elseif(!placeholder.isEmpty())
            <span><code>--answer ${id}=${placeholder}</code></span>
        @endif
    </p>
</div>
