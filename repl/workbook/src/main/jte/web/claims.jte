@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.CheckView
@import quorumbook.repl.workbook.web.Piece
@param java.util.List<CheckView.Claim> claims
<ul class="claims">
    @for(CheckView.Claim claim : claims)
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
                        <button type="button" class="link" data-view="case">${Texts.of("Step through the failing case")}</button>
                    @elseif(claim.frame().isPresent())
                        <button type="button" class="link" data-frame="${claim.frame().getAsLong()}">${Texts.of("Show this moment")}</button>
                    @endif
                </details>
            @endif
        </li>
    @endfor
</ul>
