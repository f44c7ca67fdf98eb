@import quorumbook.repl.workbook.web.TopicsView
@param java.util.List<TopicsView.Bar> bars
@for(TopicsView.Bar bar : bars)
    <div class="replica ${bar.style()}">
        <code title="${bar.name()}"><bdi>${bar.name()}</bdi></code>
        <span class="status">${bar.status()}</span>
        <span class="bar" style="--solid: ${bar.solid()}%; --end: ${bar.end()}%"></span>
        <small>${bar.numbers()}</small>
    </div>
@endfor
