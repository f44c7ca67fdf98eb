@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.Transcript
@param quorumbook.repl.workbook.web.PageView page
@param boolean areEarlier
!{var prompt = page.prompt();}
@for(Transcript.Entry entry : areEarlier ? prompt.earlierEntries() : prompt.currentEntries())!{String id = "input-" + entry.id(); var listed = page.check().filter(each -> !areEarlier && each.replaces(entry)); boolean isListed = listed.isPresent();}@if(page.sent().isUnchanged(id, areEarlier, entry, listed, prompt.openOptions(entry)))<div id="${id}" data-unchanged></div>@else
    <div id="${id}" data-state="${entry.state()}" data-listed="${isListed}" data-older="${entry.isOlder()}" data-run="${entry.isRun()}" data-in-lesson="${!areEarlier && !entry.slot().isEmpty()}">
        @if(!entry.input().isEmpty())<pre class="typed"><code>${entry.input()}</code></pre>@endif
        @if(isListed)
            @template.web.check(listed.get())
            <details hidden="${entry.lines().isEmpty()}"><summary>${Texts.of("The whole output")}</summary>@template.web.output(entry.lines())</details>
        @elseif(entry.lines().isEmpty() && !entry.input().isEmpty() && entry.state() == Transcript.State.DONE)
            <small>${Texts.of("Done. It printed nothing.")}</small>
        @else
            @template.web.output(entry.lines(), prompt.openOptions(entry))
        @endif
        @template.web.jobLines(entry)
    </div>
@endif@endfor
