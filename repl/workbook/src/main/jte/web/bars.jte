@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.TopicsView
@param TopicsView.Block block
@for(TopicsView.Bar bar : block.bars())
    <div class="replica ${bar.style()}">
        <code title="${bar.name()}"><bdi>${bar.name()}</bdi></code>
        <span class="status">${bar.status()}</span>
        <span class="bar" style="--solid: ${bar.solid()}%; --end: ${bar.end()}%"></span>
        <small>${bar.numbers()}</small>
    </div>
@endfor
@if(block.hiddenGroups() > 0)<p class="note">${Texts.of("Further groups that are not shown: {0}", block.hiddenGroups())}</p>@endif
