@param java.util.List<quorumbook.repl.classroom.view.Share> shares
<div class="stack" aria-hidden="true">
    @for(var share : shares)
        @if(share.learners() > 0)
            <span class="${share.state().cssClass()}" style="flex-grow: ${share.learners()}"></span>
        @endif
    @endfor
</div>
