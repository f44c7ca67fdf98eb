@import quorumbook.repl.grading.rubric.Score
@param Score score
<span class="earned" aria-hidden="true" style="--earned:${Score.plain(score.earned())};--open:${Score.plain(score.open())};--max:${Score.plain(score.max())}"></span>
