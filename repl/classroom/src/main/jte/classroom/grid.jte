@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.Dashboard
@import quorumbook.repl.course.DueTime
@param Dashboard board
!{var grid = board.grid();}
<section id="grid" class="panel" aria-label="${Texts.of("Learners and exercises")}">
    @if(grid.assignment().isPresent())
        <h2 id="assignment"><bdi>${grid.assignment().get().name()}</bdi> <small>${Texts.of("due {0}", DueTime.format(grid.assignment().get().due()))}</small></h2>
    @else
        <h2 id="assignment">${grid.chapter()}</h2>
    @endif
    @if(board.projector())
        <ul id="totals">
            @for(var column : grid.columns())
                <li class="${column.inFocus() ? "in-focus" : ""}" data-exercise="${column.exercise()}">
                    <span>${column.name()}</span>
                    @template.classroom.stack(column.shares())
                    <span>${Texts.of("{0} passed", column.shares().get(0).learners())}</span>
                </li>
            @endfor
        </ul>
    @else
        @template.classroom.learners(grid)
    @endif
</section>
