@import quorumbook.labs.observe.replica.LogGrid
@import quorumbook.labs.text.Texts
@param quorumbook.repl.workbook.web.TopicsView.Block block
@param quorumbook.repl.workbook.web.Age groupAge
<%-- A partition on a single broker. Its records need no columns, so they wrap. --%>
<div id="partition-${block.name()}" class="partition single">
    <h3><code>${block.name()}</code></h3>
    @for(LogGrid grid : block.grid().stream().toList())
        @for(long offset : grid.offsets())
            !{LogGrid.Cell cell = grid.rows().get(0).cells().get(offset);}
            @if(cell != null)<span class="record"><small>${offset == grid.offsets().get(0) ? Texts.of("offset {0}", grid.heading(offset)) : grid.heading(offset)}</small> <code>${cell.value()}</code></span>@endif
        @else
            <small>${Texts.of("no records")}</small>
        @endfor
    @endfor
    @template.web.bars(block)
    @if(!block.bars().isEmpty() && groupAge.stale())<p class="note">${Texts.of("Groups:")} @template.web.age(groupAge)</p>@endif
</div>
