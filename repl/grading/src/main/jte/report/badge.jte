@import quorumbook.repl.grading.report.Standing
@param Standing standing
<span class="badge ${standing.cssClass()}">@template.report.verdict(standing)</span>
