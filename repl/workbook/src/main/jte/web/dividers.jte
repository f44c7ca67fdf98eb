@import quorumbook.labs.text.Texts
<%-- dividers.js puts each on its line of the grid, if the view has that line. --%>
!{String help = Texts.of("Drag, or use the arrow keys. A double click or Enter restores the sizes.");}
@for(int line = 1; line <= 2; line++)
    <hr class="divider" tabindex="0" aria-orientation="vertical" data-after="${line}" aria-label="${Texts.of("Width of the panels")}" title="${help}" hidden>
@endfor
<hr class="divider" tabindex="0" aria-orientation="horizontal" data-after="1" aria-label="${Texts.of("Height of the panels")}" title="${help}" hidden>
