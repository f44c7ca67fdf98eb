@import quorumbook.labs.text.Texts
@param String comment
@if(!comment.isEmpty())
    <p class="remark teacher"><b>${Texts.of("Your teacher:")}</b> <bdi>${comment}</bdi></p>
@endif
