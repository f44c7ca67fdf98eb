@import quorumbook.labs.text.Texts
@param quorumbook.lessons.Question html
<%-- Nothing is sent. The style sheet shows the verdict that fits the GuessOutcome. --%>
<div class="prediction guess">
    <p id="guess-${html.id()}">$unsafe{html.text()}</p>
    <div class="answer" role="radiogroup" aria-labelledby="guess-${html.id()}">
        @for(var option : html.options())
            <label><input type="radio" name="guess-${html.id()}"> <span>$unsafe{option.text()}</span></label>
            <p class="reason"><strong class="${option.isRight() ? "ink-good" : "ink-bad"}">${option.isRight() ? Texts.of("✓ That is right.") : Texts.of("✗ That is not it.")}</strong> $unsafe{option.explanation()}</p>
        @endfor
        <p class="pending note">${Texts.of("Guess if you like. The examples below show the result.")}</p>
        <p class="different ink-warning">${Texts.of("Your guess is not judged, because the output is not what the lesson expects. To try again, type /reset, and run all examples unchanged.")}</p>
    </div>
</div>
