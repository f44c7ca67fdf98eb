@param java.util.List<quorumbook.repl.workbook.web.OutputLine> lines
@for(var line : lines)
    @if(line.html().isEmpty())
        <p class="${line.isAligned() ? "line aligned" : "line"}" style="--indent:${line.indent()}">@template.web.runs(line.runs())</p>
    @else
        <div class="prose">$unsafe{line.html()}</div>
    @endif
@endfor
