@import quorumbook.repl.classroom.view.Dashboard
@param Dashboard board
@for(var tally : board.quiz())
    <figure>
        <figcaption>${tally.question()} <span class="detail">${tally.right()} of ${tally.answered()} right</span></figcaption>
        @for(var option : tally.wrong())
            <p class="mistake" title="${option.explanation()}"><b>${option.learners()}</b> chose: ${option.text()}</p>
        @endfor
    </figure>
@endfor
