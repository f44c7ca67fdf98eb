@import java.util.Map
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.report.Standing
@param Map<Standing, Integer> tally
<span class="share" aria-hidden="true">
    @for(var each : tally.entrySet())
        <i class="${each.getKey().cssClass()}" style="flex-grow:${each.getValue()}"></i>
    @endfor
</span>
<ul class="tally">
    @for(var standing : Gradebook.shown(tally))
        <li class="${tally.containsKey(standing) ? standing.cssClass() : "zero"}"><b>${tally.getOrDefault(standing, 0)}</b> @template.report.verdict(standing)</li>
    @endfor
</ul>
