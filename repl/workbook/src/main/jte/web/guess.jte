@import quorumbook.labs.text.Texts
@param quorumbook.lessons.Question html
<%-- Nothing is sent or stored. The style sheet shows the verdict once the part's examples have run. --%>
<div class="prediction guess">
    <p id="guess-${html.id()}">$unsafe{html.text()}</p>
    <div class="answer" role="radiogroup" aria-labelledby="guess-${html.id()}">
        @for(var option : html.options())
            <label><input type="radio" name="guess-${html.id()}"> <span>$unsafe{option.text()}</span></label>
            <p class="reason"><strong class="${option.isRight() ? "ink-good" : "ink-bad"}">${option.isRight() ? Texts.of("✓ That is right.") : Texts.of("✗ That is not it.")}</strong> $unsafe{option.explanation()}</p>
        @endfor
        <p class="pending note">${Texts.of("Guess if you like. The examples below show the result.")}</p>
    </div>
</div>
