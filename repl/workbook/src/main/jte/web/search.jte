@import quorumbook.labs.text.Texts
@param quorumbook.repl.workbook.web.SearchView search
<h2>${Texts.of("Search results")}</h2>
@if(search.results().isUnknownError())
    <p>${Texts.of("This error is not in the glossary. Try its last 'Caused by' line, if it has one, or a few words about the subject.")}</p>
@elseif(search.results().entries().isEmpty() && search.results().hits().isEmpty())
    <p>${Texts.of("No lesson contains '{0}'. Try fewer or shorter words.", search.query())}</p>
@endif
<dl class="entries">
    @for(var entry : search.results().entries())
        <div>
            <dt>${String.join(", ", entry.terms())}</dt>
            <dd>$unsafe{search.html(entry)}
                <ul>@for(var id : search.lessons(entry))<li><a href="${search.links().to(id)}">${search.links().title(id)}</a></li>@endfor</ul>
            </dd>
        </div>
    @endfor
    @for(var hit : search.results().hits())
        <div><dt><a href="${search.links().to(hit.lesson())}/${hit.passage().part()}">${hit.title()}</a></dt><dd>${hit.excerpt()}</dd></div>
    @endfor
</dl>
