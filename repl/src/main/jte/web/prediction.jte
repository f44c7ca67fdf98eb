@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@import quorumbook.repl.workbook.web.LessonView
@param LessonView.Item item
@param LessonView.Field field
<small><code>${field.question()}</code></small>
<div id="ask-${item.slot()}" class="prose">$unsafe{item.html()}</div>
<form class="answer" data-button="${item.slot()}" aria-labelledby="ask-${item.slot()}">
    @for(String choice : field.choices())
        <label class="button"><input type="radio" name="answer" value="${choice}" checked="${choice.equals(field.answer())}" required> <code>${Translator.current().answerWord(choice).orElse(choice)}</code></label>
    @else
        <input name="answer" value="${field.answer()}" required autocomplete="off" autocapitalize="none" aria-label="${Texts.of("Your prediction")}">
    @endfor
    <button class="${field.answer().isEmpty() ? "button primary" : "button"}">${field.answer().isEmpty() ? Texts.of("Lock in") : Texts.of("Change my answer")}</button>
</form>
@if(field.answer().isEmpty() && field.choices().isEmpty() && !field.example().isEmpty())
    <p class="note">${Texts.of("An answer looks like this: ")} <code>${field.example()}</code></p>
@endif
