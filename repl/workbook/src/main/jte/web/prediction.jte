@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@import quorumbook.repl.workbook.web.LessonView
@param LessonView.Item item
@param LessonView.Field field
<form id="${item.slot()}" class="prediction" data-wrong="${field.isWrong()}" data-line="/predict ${field.question()}">
    <small hidden="${!field.isNamed()}"><code>${field.question()}</code></small>
    <div id="ask-${item.slot()}">$unsafe{item.html()}</div>
    <div class="answer">
        <fieldset aria-labelledby="ask-${item.slot()}">
            @for(String choice : field.choices())
                <label><input type="radio" name="answer" value="${choice}" checked="${choice.equals(field.answer())}" required> <code>${Translator.current().answerWord(choice).orElse(choice)}</code></label>
            @else
                <input name="answer" value="${field.answer()}" required autocomplete="off" autocapitalize="none" aria-label="${Texts.of("Your prediction")}">
            @endfor
        </fieldset>
        <button class="button">${field.answer().isEmpty() ? Texts.of("Lock in") : Texts.of("Change my answer")}</button>
    </div>
    @if(item.entry().isEmpty() && field.answer().isEmpty() && field.choices().isEmpty() && !field.example().isEmpty())
        <p class="form">${Texts.of("An answer looks like this: ")} <code>${field.example()}</code></p>
    @endif
    @if(field.isWrong())<p class="ink-bad"><strong>${Texts.of("✗ This prediction was wrong.")}</strong></p>
    @elseif(item.entry().isPresent())<div class="form">@template.web.output(item.entry().get().lines())</div>@endif
    @if(field.result().isPresent())<p>${Texts.of("Result of the last check: {0}", field.result().get())}</p>@endif
</form>
