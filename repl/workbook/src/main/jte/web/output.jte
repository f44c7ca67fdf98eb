@import java.util.Optional
@import quorumbook.labs.text.Texts
@import quorumbook.repl.page.Part
@import quorumbook.repl.workbook.web.OutputLine
@param java.util.List<OutputLine> lines
@param Optional<OutputLine> openOptions = java.util.Optional.empty()
@for(OutputLine line : lines)@if(line instanceof OutputLine.Text text)<p class="${text.isTableRow() ? "line aligned table-row" : text.isAligned() ? "line aligned" : "line"}" style="--indent:${text.indent()}">@template.web.pieces(text.pieces())@if(text.download().isPresent()) <a href="${text.download().get()}" download>${Texts.of("Download")}</a>@endif</p>
@elseif(line instanceof OutputLine.Folded folded)
    <details class="folded"><summary>${folded.title()}</summary><pre tabindex="0">${folded.text()}</pre></details>
@elseif(line instanceof OutputLine.Code code)
    <pre class="line aligned"><code>$unsafe{code.html()}</code></pre>
@elseif(line instanceof OutputLine.Prose prose)
    <div class="prose">$unsafe{prose.html()}</div>
@elseif(line instanceof OutputLine.Options options)
    <div class="options prose">
        @for(int index = 0; index < options.html().size(); index++)
            <button type="button" data-answer="${Part.Options.label(index)}" data-chosen="${options.isChosen(index)}" data-right="${options.isRight(index)}" disabled="${!openOptions.equals(Optional.of(line))}">
                <b>${Part.Options.label(index)}</b><span>$unsafe{options.html().get(index)}</span>
                @if(options.isChosen(index))<small>${Texts.of("your answer")}</small>@endif
            </button>
        @endfor
    </div>
@elseif(line instanceof OutputLine.Table table)
    <table class="columns">
        @for(var row : table.rows())<tr>@for(var cell : row)<td colspan="${row.size() == 1 ? "20" : null}">@template.web.pieces(cell)</td>@endfor</tr>@endfor
    </table>
@endif@endfor
