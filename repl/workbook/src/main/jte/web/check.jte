@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.CheckView
@import quorumbook.repl.workbook.web.Piece
@param quorumbook.repl.workbook.web.CheckPanel check
@param CheckView result
<div id="result" data-entry="input-${check.entry()}" data-older="${check.isOlder()}">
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
    <ul class="claims">
        @for(CheckView.Claim claim : result.claims())
            <li class="${claim.outcome()}">
                <b role="img" aria-label="${claim.outcome()}">${claim.symbol()}</b>
                @if(claim.details().isEmpty())
                    <div>${claim.text()}</div>
                @else
                    <details name="evidence" data-has-case="${claim.hasCase()}">
                        <summary>${claim.text()}</summary>
                        <dl>
                            @for(var detail : claim.details())
                                <dt>${detail.getKey()}</dt><dd>@template.web.pieces(Piece.of(detail.getValue()))</dd>
                            @endfor
                        </dl>
                        @if(claim.hasCase())
                            <button type="button" class="link" data-view="failure">${Texts.of("Step through the failing case")}</button>
                        @elseif(claim.frame().isPresent())
                            <button type="button" class="link" data-frame="${claim.frame().getAsLong()}">${Texts.of("Show this moment")}</button>
                        @endif
                    </details>
                @endif
            </li>
        @endfor
        @if(result.skipped() > 0)
            <li class="skipped"><b aria-hidden="true">–</b><div>${Texts.of("Checks not run yet: {0}", result.skipped())}</div></li>
        @endif
    </ul>
</div>
