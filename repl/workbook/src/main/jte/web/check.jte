@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.CheckView
@import quorumbook.repl.workbook.web.Piece
@param quorumbook.repl.workbook.web.CheckPanel check
!{CheckView result = check.listed().orElseThrow();}
<div id="result" role="group" aria-label="${Texts.of("Your last check")}" data-entry="input-${check.entry()}" data-older="${check.isOlder()}">
    <div id="changes" role="status">
        @if(check.isOlder())
            <p class="ink-warning">${Texts.of("This result is from an earlier check.")}</p>
        @else
            @for(var line : result.progress())<p>@template.web.pieces(Piece.of(line))</p>@endfor
        @endif
    </div>
    @if(check.repairAdvice().isPresent())
        <p class="banner">${check.repairAdvice().get()}</p>
    @endif
    @template.web.claims(result.claims(false))
    <details id="passed" hidden="${result.claims(true).isEmpty()}">
        <summary>${Texts.of("The checks that passed ({0})", result.claims(true).size())}</summary>
        @template.web.claims(result.claims(true))
    </details>
    @if(result.skipped() > 0)<p class="note">${Texts.of("Checks not run yet: {0}", result.skipped())}</p>@endif
</div>
