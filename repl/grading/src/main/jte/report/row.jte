@import quorumbook.repl.grading.report.UntrustedText
@param String name
@param String text
@if(!text.isBlank())
    <div class="${name}"><dt>${name}</dt><dd>${UntrustedText.cut(text.strip())}</dd></div>
@endif
