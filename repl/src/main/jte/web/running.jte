@import quorumbook.labs.text.Texts
@param quorumbook.repl.workbook.web.PageView page
@if(page.question().isPresent())
    <form id="question" class="answer" data-button="answer">
        <label>${page.question().get()} <input name="answer" autocomplete="off" title="${Texts.of("Your answer")}"></label>
        <button class="button primary">${Texts.of("Send")}</button>
    </form>
@else
    <p class="phase" aria-live="off">${page.phase().isEmpty() ? Texts.of("Running …") : page.phase()}</p>
@endif
