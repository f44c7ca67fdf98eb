@import java.util.List
@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.CheckPanel
@import quorumbook.repl.workbook.web.CheckView
@import quorumbook.repl.workbook.web.PromptView
@import quorumbook.repl.workbook.web.Transcript
@param quorumbook.repl.workbook.web.PageView page
!{PromptView prompt = page.prompt(); var result = page.check().filter(check -> !check.isOlder()).flatMap(CheckPanel::result); var listed = page.check().flatMap(CheckPanel::listed);}
<div id="console-title" class="toolbar">
    <h2>${Texts.of("Prompt")}</h2>
    <div id="check" class="toolbar" hidden="${page.check().isEmpty()}" data-early="${!page.hasReadTask() && result.isEmpty() && listed.isEmpty()}">
        <button type="button" class="button" data-line="/check" aria-keyshortcuts="Control+Enter">${Texts.of("Check")} <kbd>Ctrl-Enter</kbd></button>
        <button type="button" class="button" data-line="/check extended" title="${Texts.of("Also tries the faults that this task spares you")}" hidden="${page.check().filter(CheckPanel::hasExtended).isEmpty()}">${Texts.of("Extended check")}</button>
        <button type="button" class="button" data-line="/hint">${Texts.of("Hint")}</button>
        <button type="button" class="button" data-line="/reset" data-text-confirm="${Texts.of("Start the exercise again on a clean cluster? Your code is kept.")}">${Texts.of("Reset")}</button>
        <strong class="outcome ${result.map(CheckView::outcome).orElse("")}" role="status">${result.map(CheckView::summary).orElse("")}</strong>
    </div>
    <button id="enlarge" type="button" class="link" data-view="prompt">${Texts.of("Enlarge")}</button>
    <button id="shrink" type="button" class="link" data-view="${page.view()}" hidden="${page.view().equals("prompt")}">${Texts.of("Shrink")}</button>
</div>
<div id="checks" tabindex="0" role="group" aria-label="${Texts.of("Your last check")}" hidden="${listed.isEmpty()}">
    @if(listed.isPresent())@template.web.check(page.check().get(), listed.get())@endif
</div>
<div id="transcript" class="content" role="log" data-reads-lines="${prompt.readsLines()}" tabindex="0" aria-label="${Texts.of("Your inputs and their output")}">
    <details id="earlier-inputs" hidden="${prompt.earlierEntries().isEmpty()}">
        <summary>${Texts.of("Earlier inputs")}</summary>
        @template.web.entries(page, true)
    </details>
    @template.web.entries(page, false)
    <ul id="progress" class="claims">
        @for(String claim : page.check().map(CheckPanel::passed).orElse(List.of()))
            <li class="pass"><b role="img" aria-label="pass">✓</b><div>${claim}</div></li>
        @endfor
    </ul>
</div>
<div id="activity" class="toolbar" hidden="${prompt.activity().isEmpty()}">
    @if(prompt.question().isPresent())
        <p id="question" role="alert">${prompt.hasQuestionText() ? (prompt.asksYesOrNo() ? Texts.of("Continue?") : prompt.question().get()) : Texts.of("The program reads the lines that you type below.")}</p>
    @else
        <p id="phase" class="phase">${prompt.activity().map(Transcript.Activity::phase).filter(phase -> !phase.isEmpty()).orElse(Texts.of("Running …"))}</p>
    @endif
    <button type="button" class="button" data-answer="y" hidden="${!prompt.asksYesOrNo()}">${Texts.of("Yes")}</button>
    <button type="button" class="button" data-answer="n" hidden="${!prompt.asksYesOrNo()}">${Texts.of("No")}</button>
    <button type="button" class="button" data-request="end-input" aria-keyshortcuts="Control+D" hidden="${prompt.question().isEmpty() || prompt.hasQuestionText()}">${Texts.of("End the input")}</button>
    <button type="button" class="button" data-request="stop" aria-keyshortcuts="Control+C">${Texts.of("■ Stop")}</button>
</div>
