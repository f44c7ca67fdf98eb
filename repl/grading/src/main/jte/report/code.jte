@import quorumbook.labs.text.Texts
@import quorumbook.repl.input.JavaSources
@import quorumbook.repl.page.failure.SourcePanel
@param String submission
<ol class="submitted" aria-label="${Texts.of("Submitted code")}">
    @for(var line : submission.stripTrailing().lines().toList())
        <li class="${JavaSources.beginsFile(line.strip()) ? "file" : "line"}"><code>@for(var token : SourcePanel.tokens(line))@if(token.style().isEmpty())${token.text()}@else<span class="${token.style()}">${token.text()}</span>@endif@endfor</code></li>
    @endfor
</ol>
