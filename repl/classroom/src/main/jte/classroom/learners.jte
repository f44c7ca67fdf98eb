@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.CellState
@param quorumbook.repl.classroom.view.Grid grid
!{boolean hasNotes = grid.rows().stream().anyMatch(row -> !row.notes().isEmpty());}
<div id="grid-scroll" tabindex="0" role="group" aria-label="${Texts.of("Grid, scrollable")}">
    <table class="${grid.columns().size() <= 6 ? "few" : ""}">
        <colgroup>
            <col span="2">
            @for(var column : grid.columns())<col class="${column.inFocus() ? "in-focus" : ""}">@endfor
        </colgroup>
        <thead>
        <tr class="exercises">
            <td></td>
            <th scope="col" class="label">${Texts.of("open lesson")}</th>
            @for(var column : grid.columns())<th scope="col" class="${column.inFocus() ? "in-focus" : ""}" data-exercise="${column.exercise()}" title="${column.exercise()}"><span>${column.name()}</span></th>@endfor
            <th scope="col" class="label total">${Texts.of("passed in the course")}</th>
        </tr>
        </thead>
        <tbody id="rows">
        @for(var row : grid.rows())
            <%-- One line per row: white space between thousands of cells would double the page. --%>
            <tr id="row-${row.key()}"><th scope="row" data-learner="${row.key()}"><div class="person"><bdi>${row.name()}</bdi>@if(!row.flag().isEmpty())<span class="flag ${row.flag()}">${row.flagText()}</span>@endif</div></th><td class="lesson">${row.lesson()}</td>@for(var cell : row.cells())<td class="${cell.cssClass()}" title="${cell.description()}">${cell.symbol()}</td>@endfor<td>${row.passed()}</td>@if(hasNotes)<td class="notes">@for(var note : row.notes())<span class="flag ${note.cssClass()}" title="${note.detail()}">${note.text()}</span> @endfor</td>@endif</tr>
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
