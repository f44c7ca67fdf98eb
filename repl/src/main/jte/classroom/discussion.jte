@import quorumbook.repl.classroom.view.Dashboard
@param Dashboard board
<div id="discussion">
    <section id="failures" class="panel" tabindex="0" aria-labelledby="failures-title">
        <h2 id="failures-title">Failing checks <small>and known mistakes</small></h2>
        @if(board.failures().isEmpty())
            <p class="empty">No check is failing.</p>
        @elseif(board.projector() && !board.predictions().isEmpty())
            <details id="spoilers-${board.focus()}">
                <summary>Show them. They may give the predictions' answers away.</summary>
                @template.classroom.failures(board)
            </details>
        @else
            @template.classroom.failures(board)
        @endif
    </section>
    <section id="predictions" class="panel" tabindex="0" aria-labelledby="predictions-title">
        <h2 id="predictions-title">Predictions <small>${board.focus()}</small></h2>
        @if(board.predictions().isEmpty())
            <p class="empty">This exercise asks for none.</p>
        @endif
        @for(var histogram : board.predictions())
            <figure>
                <figcaption>${histogram.question()} <span class="detail">${histogram.answered()} of ${board.learners()} answered</span></figcaption>
                <dl>
                    @for(var bar : histogram.bars())
                        <dt>${bar.answer()}</dt>
                        <dd><span style="width: ${85 * bar.learners() / histogram.answered()}%"></span> ${bar.learners()}</dd>
                    @endfor
                </dl>
            </figure>
        @endfor
        @if(!board.quiz().isEmpty())
            <div id="quiz">
                <h2>Quiz <small>first answers</small></h2>
                @if(board.projector())
                    <details id="quiz-spoilers-${board.focus()}">
                        <summary>Show the wrong options. They may give the exercise away.</summary>
                        @template.classroom.quiz(board)
                    </details>
                @else
                    @template.classroom.quiz(board)
                @endif
            </div>
        @endif
    </section>
</div>
