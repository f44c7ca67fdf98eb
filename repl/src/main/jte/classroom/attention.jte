@import quorumbook.repl.classroom.view.Dashboard
@param Dashboard board
!{var attention = board.attention();}
<div id="attention">
    <section id="hands" class="panel" tabindex="0" aria-labelledby="hands-title">
        <h2 id="hands-title">Raised hands <span class="count ${attention.hands().isEmpty() ? "" : "hand"}">${attention.hands().size()}</span></h2>
        @if(attention.hands().isEmpty())
            <p class="empty">Learners raise a hand with <code>/ask</code>.</p>
        @elseif(board.projector())
            <p class="empty">The first has waited ${attention.hands().get(0).waiting()}.</p>
        @else
            <ol id="hand-list">
                @for(var hand : attention.hands())
                    <li id="hand-${hand.learner()}">
                        <p class="person">
                            <b><bdi>${hand.name()}</bdi></b> <span class="time">${hand.waiting()}</span>
                            <button id="lower-${hand.learner()}" data-lower="${hand.learner()}" aria-label="Done: lower the hand of ${hand.name()}">Done</button>
                        </p>
                        <p class="question"><button id="answer-${hand.learner()}" data-answer="${hand.learner()}" aria-label="Answer ${hand.name()}">Answer</button><bdi>${hand.question()}</bdi></p>
                        @if(!hand.lesson().equals(board.focus()))
                            <p class="detail">in ${hand.lesson()}</p>
                        @endif
                        @if(!hand.lines().isEmpty())
                            <details id="lines-${hand.learner()}">
                                <summary>Shared lines (${hand.lines().size()})</summary>
                                <pre>${String.join("\n", hand.lines())}</pre>
                            </details>
                        @endif
                    </li>
                @endfor
            </ol>
        @endif
        @if(!board.lastMessage().isEmpty())
            <p id="last-message" class="detail">${board.lastMessage()}</p>
        @endif
    </section>
    <section id="stuck" class="panel" tabindex="0" aria-labelledby="stuck-title">
        <h2 id="stuck-title">Stuck <span class="count ${attention.stuck().isEmpty() ? "" : "stuck"}">${attention.stuck().size()}</span> <small>${attention.stuck().isEmpty() ? "" : "without progress"}</small></h2>
        @if(attention.stuck().isEmpty())
            <p class="empty">Nobody is stuck.</p>
        @elseif(board.projector())
            <p class="empty">The longest for ${attention.stuck().get(0).time()}, in ${attention.stuck().get(0).lesson()}.</p>
        @else
            <ol>
                @for(var stuck : attention.stuck())
                    <li>
                        <p class="person"><b><bdi>${stuck.name()}</bdi></b> <span class="time">${stuck.time()}</span></p>
                        <p class="detail">${stuck.lesson().equals(board.focus()) ? "" : "in " + stuck.lesson() + ": "}${stuck.detail()}</p>
                    </li>
                @endfor
            </ol>
        @endif
    </section>
    @if(!board.projector())
        <section id="not-started" class="panel" tabindex="0" aria-labelledby="not-started-title">
            <h2 id="not-started-title">Not started <span class="count">${attention.notStarted().size()}</span></h2>
            @if(attention.notStarted().isEmpty())
                <p class="empty">${board.learners() == 0 ? "Nobody has joined yet." : "Everybody has started."}</p>
            @else
                <ul>
                    @for(var learner : attention.notStarted())
                        <li class="person"><b><bdi>${learner.name()}</bdi></b> <span class="detail">${learner.where()}</span></li>
                    @endfor
                </ul>
            @endif
        </section>
    @endif
    @template.classroom.enrolment(board.enrolment())
</div>
