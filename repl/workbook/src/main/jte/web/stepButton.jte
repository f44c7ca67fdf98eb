@import quorumbook.labs.text.Texts
@param Integer step
<button type="button" class="button template" data-line="/try ${step}">${Texts.of("▶ Run step {0}", step)}</button>
