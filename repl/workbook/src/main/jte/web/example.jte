@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.Transcript
@param quorumbook.repl.workbook.web.LessonView.Item item
@param boolean isOffered
<div id="${item.slot()}" class="example" data-offered="${isOffered}">
    <pre class="input"><code contenteditable="plaintext-only" spellcheck="false" autocapitalize="none" role="textbox" aria-multiline="true" title="${Texts.of("You can change this example before you run it.")}">$unsafe{item.html()}</code></pre>
    <button type="button" class="button" data-slot="${item.slot()}">${Texts.of("▶ Run")}</button>
    @for(Transcript.Entry entry : item.entry().stream().toList())
        <div class="output" tabindex="0">
            @template.web.output(entry.lines())
            @template.web.jobLines(entry)
            @if(entry.state() == Transcript.State.RUNNING)
                <p class="phase">${Texts.of("Running …")}</p>
            @elseif(entry.lines().isEmpty())
                <p class="note">${Texts.of("Done. It printed nothing.")}</p>
            @endif
        </div>
    @endfor
</div>
