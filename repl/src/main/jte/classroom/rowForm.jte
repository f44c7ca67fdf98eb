@import quorumbook.repl.classroom.protocol.Limits
@import quorumbook.repl.classroom.view.RowForm
@param RowForm form
<h2 id="dialog-title">Learners</h2>
@if(form.chosen().isPresent())
    !{var row = form.chosen().get();}
    <form>
        <label for="chosen">Learner</label>
        <select id="chosen">
            @for(var each : form.rows())
                <option value="${each.id()}" selected="${each.id() == row.id()}">${each.name()}${each.removed() ? " (removed)" : ""}</option>
            @endfor
        </select>
    </form>
    <ul class="detail">
        @for(var workbook : row.workbooks())
            <li>Joined as <bdi>${workbook.identity().name()}</bdi>; ${workbook.handedIn().size()} handed in, in <code>submissions/${workbook.identity().folder()}</code></li>
        @endfor
    </ul>
    @if(row.removed())
        <form id="restore" action="learners/${row.id()}/restore"><p>Their work is graded again, and they can <code>/join</code>.</p><button>Restore</button></form>
    @else
        <form id="rename" action="learners/${row.id()}/rename">
            <label for="name">Name</label>
            <input id="name" name="body" value="${row.name()}" maxlength="${Limits.NAME_LENGTH}" autocomplete="off" required>
            <button>Rename</button>
        </form>
        <form id="merge" action="learners/${row.id()}/merge">
            <label for="into">Merge into</label>
            <select id="into" name="body" required><option></option>
                @for(var each : form.rows())
                    @if(each.id() != row.id() && !each.removed())<option value="${each.id()}">${each.name()}</option>@endif
                @endfor
            </select>
            <button>Merge</button>
        </form>
        <p class="detail">Ask the student first: both workbooks will see the grades of both.</p>
        @if(row.workbooks().size() > 1)
            <form id="separate" action="learners/${row.id()}/separate"><p>Give each workbook its own row again.</p><button>Separate</button></form>
        @endif
        <form id="remove" action="learners/${row.id()}/remove"><p>Disconnect them, and stop grading them. Their files stay.</p><button>Remove</button></form>
    @endif
@endif
<form id="joining" action="joining/${form.joiningClosed() ? "open" : "close"}">
    <p>${form.joiningClosed() ? "No new workbook can join." : "Anybody with the invitation can join."}</p>
    <button>${form.joiningClosed() ? "Open" : "Close"} joining</button>
</form>
