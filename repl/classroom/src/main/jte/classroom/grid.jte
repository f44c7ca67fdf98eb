@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.CellState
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
    <div id="grid-scroll" tabindex="0" role="group" aria-label="${Texts.of("Grid, scrollable")}">
        <table class="${grid.columns().size() <= 6 ? "few" : ""}" style="--columns: ${grid.columns().size()}">
            <colgroup>
                <col class="learner">
                @for(var column : grid.columns())<col class="${column.inFocus() ? "in-focus" : ""}">@endfor
                <col class="total">
            </colgroup>
            <thead>
            <tr class="exercises">
                <td></td>
                @for(var column : grid.columns())<th scope="col" class="${column.inFocus() ? "in-focus" : ""}" data-exercise="${column.exercise()}" title="${column.exercise()}"><span>${column.name()}</span></th>@endfor
                <th scope="col" class="total">${Texts.of("passed in the course")}</th>
            </tr>
            </thead>
            <tbody>
            @for(var row : grid.rows())
                <%-- One line per row: white space between thousands of cells would double the page. --%>
                <tr id="row-${row.key()}"><th scope="row" data-learner="${row.key()}"><div class="person"><bdi>${row.name()}</bdi>@if(!row.flag().isEmpty())<span class="flag ${row.flag()}">${row.flagText()}</span>@endif</div></th>@for(var cell : row.cells())<td class="${cell.cssClass()}" title="${cell.description()}">${cell.symbol()}</td>@endfor<td>${row.passed()}</td></tr>
            @endfor
            </tbody>
        </table>
        @if(grid.rows().isEmpty())
            <p class="empty">${Texts.of("Nobody has joined yet. Learners type the /join line above, with their name.")}</p>
        @endif
    </div>
    <ul class="key" aria-label="${Texts.of("Legend")}">
        @for(var state : CellState.values())
            @if(state != CellState.NOT_OPENED)
                <li><span class="symbol ${state.cssClass()}">${state.symbol()}</span> ${state.label()}</li>
            @endif
        @endfor
        <li><span class="symbol open-now"></span> ${Texts.of("open now")}</li>
        <li><span class="symbol handed-in"></span> ${Texts.of("handed in")}</li>
    </ul>
</section>
