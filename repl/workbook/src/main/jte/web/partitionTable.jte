@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.PartitionTable
@param quorumbook.repl.workbook.web.TopicsView topics
!{PartitionTable table = topics.table(); boolean hasGroups = table.hasGroups();}
<table id="partition-table">
    <thead><tr>
        <td></td>
        @for(PartitionTable.Broker broker : table.brokers())
            <th scope="col" class="${broker.isUnavailable() ? "lagging" : null}">@if(broker.isUnavailable())✕ @endif${broker.name()}</th>
        @endfor
        <th scope="col"><abbr title="${Texts.of("The number of in-sync replicas")}">ISR</abbr></th>
        <th scope="col"><abbr title="min.insync.replicas">${Texts.of("min.")}</abbr></th>
        <th scope="col" class="margin">${Texts.of("margin")}</th>
        <th scope="col" class="offset"><abbr title="${Texts.of("High watermark: consumers can read up to this offset")}">HW</abbr></th>
        @if(hasGroups)<th scope="col" class="offset"><abbr title="${Texts.of("The lag of the consumer group that is furthest behind")}">${Texts.of("lag")}</abbr></th>@endif
    </tr></thead>
    @for(int index = 0; index < table.rows().size(); index++)
        !{PartitionTable.Row row = table.rows().get(index);}
        <tbody id="partition-${row.name()}">
            <tr>
                <%-- A details element cannot contain a row, so the style sheet shows the next row while this one is open. --%>
                <th scope="row"><details name="partition"><summary title="${Texts.of("Show the log of each replica")}"><code>${row.name()}</code></summary></details></th>
                @for(PartitionTable.Cell cell : row.replicas())
                    <td class="placed ${cell.style()}">${cell.text()}</td>
                @endfor
                <td class="count">${row.margin().inSync()}</td>
                <td class="count">${row.margin().minimum().map(String::valueOf).orElse("?")}</td>
                <td class="margin ${row.margin().style()}">${row.margin().words()}</td>
                <td class="offset">${row.highWatermark()}</td>
                @if(hasGroups)<td class="offset">${row.lag()}</td>@endif
            </tr>
            <tr class="logs"><td colspan="${table.brokers().size() + (hasGroups ? 6 : 5)}"><div>@template.web.logBars(topics.blocks().get(index), topics.groupAge())</div></td></tr>
        </tbody>
    @endfor
</table>
