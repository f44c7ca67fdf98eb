@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.ServerRow
@import quorumbook.repl.workbook.web.StageView
@param StageView stage
<div id="stage" data-shown="${stage.frame()}" data-time="${stage.time()}">
    <div id="systems">
        @for(ServerRow row : stage.rows())
            @template.web.servers(row)
        @endfor
        @if(!stage.copies().isEmpty())
            @template.web.copies(stage.copies())
        @endif
    </div>
    <div id="details">
        @if(stage.tree().isPresent())
            @template.web.tree(stage.tree().get())
        @endif
        @if(stage.topics().isPresent())
            @template.web.topics(stage.topics().get())
        @endif
        <section id="events" class="panel" aria-label="${Texts.of("What happened")}">
            <div class="title"><h2>${Texts.of("What happened")}</h2><small>${Texts.of("newest first")}</small></div>
            <ol class="content">
                @for(StageView.EventLine line : stage.events())
                    <li id="event-${line.key()}" class="${line.caption().kind().style()} ${line.position()}">
                        <button type="button" data-frame="${line.frame()}" aria-current="${line.position().equals("current") ? "step" : null}">
                            <time>${line.time()}</time>
                            <b aria-hidden="true">${line.caption().kind().symbol()}</b>
                            <span>${line.caption().times() > 1 ? Texts.of("{0} ({1} times)", line.caption().text(), line.caption().times()) : line.caption().text()}</span>
                        </button>
                    </li>
                @else
                    <li class="note">${Texts.of("Nothing has happened yet.")}</li>
                @endfor
                @if(stage.mayOmitEvents())<li class="note">${Texts.of("Only the latest events are listed. Click the last one to see earlier ones.")}</li>@endif
            </ol>
        </section>
    </div>
</div>
