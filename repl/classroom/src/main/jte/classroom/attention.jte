@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.Dashboard
@param Dashboard board
!{var attention = board.attention();}
<div id="attention">
    <section id="hands" class="panel" tabindex="0" aria-labelledby="hands-title">
        <h2 id="hands-title">${Texts.of("Raised hands")} <span class="count ${attention.hands().isEmpty() ? "" : "hand"}">${attention.hands().size()}</span></h2>
        @if(attention.hands().isEmpty())
            <p class="empty">${Texts.of("Learners raise a hand with /ask.")}</p>
        @elseif(board.projector())
            <p class="empty">${Texts.of("The first has waited {0}.", attention.hands().get(0).waiting())}</p>
        @else
            <ol id="hand-list">
                @for(var hand : attention.hands())
                    @template.classroom.hand(hand, board.focus())
                @endfor
            </ol>
        @endif
        @if(!board.projector() && !attention.olderHands().isEmpty())
            <details id="older-hands">
                <summary>${Texts.of("Older questions ({0})", attention.olderHands().size())}</summary>
                <ol id="older-list">@for(var hand : attention.olderHands())@template.classroom.hand(hand, board.focus())@endfor</ol>
            </details>
        @endif
        @if(!attention.loweredHands().isEmpty())
            <details id="lowered-hands">
                <summary>${Texts.of("Lowered hands ({0})", attention.loweredHands().size())}</summary>
                <ol id="lowered-list">
                    @for(var hand : attention.loweredHands())
                        <li id="lowered-${hand.learner()}">
                            <p class="person"><b><bdi>${hand.name()}</bdi></b> <button id="raise-${hand.learner()}" data-raise="${hand.learner()}?version=${hand.version()}" aria-label="${Texts.of("Undo: raise the hand of {0}", hand.name())}">${Texts.of("Undo")}</button></p>
                            <p class="question detail"><bdi>${hand.question()}</bdi></p>
                        </li>
                    @endfor
                </ol>
            </details>
        @endif
        @if(!board.lastMessage().isEmpty())
            <p id="last-message" class="detail">${board.lastMessage()}</p>
        @endif
    </section>
    <section id="stuck" class="panel" tabindex="0" aria-labelledby="stuck-title">
        <h2 id="stuck-title">${Texts.of("Stuck")} <span class="count ${attention.stuck().isEmpty() ? "" : "stuck"}">${attention.stuck().size()}</span> <small>${attention.stuck().isEmpty() ? "" : Texts.of("without progress")}</small></h2>
        @if(attention.stuck().isEmpty())
            <p class="empty">${Texts.of("Nobody is stuck.")}</p>
        @elseif(board.projector())
            <p class="empty">${Texts.of("The longest for {0}, in {1}.", attention.stuck().get(0).time(), attention.stuck().get(0).lesson())}</p>
        @else
            <ol id="stuck-list">
                @for(var stuck : attention.stuck())
                    <li id="stuck-${stuck.learner()}">
                        <p class="person"><b><bdi>${stuck.name()}</bdi></b> <span class="time">${stuck.time()}</span></p>
                        <p class="detail">${stuck.lesson().equals(board.focus()) ? stuck.detail() : Texts.of("in {0}: {1}", stuck.lesson(), stuck.detail())}</p>
                    </li>
                @endfor
            </ol>
        @endif
    </section>
    @if(!board.projector())
        <section id="not-started" class="panel" tabindex="0" aria-labelledby="not-started-title">
            <h2 id="not-started-title">${Texts.of("Not started")} <span class="count">${attention.notStarted().size()}</span></h2>
            @if(attention.notStarted().isEmpty())
                <p class="empty">${board.learners() == 0 ? Texts.of("Nobody has joined yet.") : Texts.of("Everybody has started.")}</p>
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
