@import gg.jte.support.ForSupport
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.report.Plain
@import quorumbook.repl.grading.report.WrongAnswers
@import quorumbook.repl.grading.result.CheckResult
@param ClassPage page
@param Gradebook.Exercise exercise
@param WrongAnswers.Group group
!{int shown = 3;}
<p class="count"><b>${group.count()}</b> ${group.count() == 1 ? "learner" : "learners"}</p>
<div class="mistake">
    @if(group.names().isEmpty())
        <p class="name unnamed">Does not hold: ${group.quotedClaims()}</p>
    @elseif(group.names().size() > 1)
        <p class="either">One of these; the evidence is the same for each:</p>
    @endif
    @if(group.names().size() > shown)
        <p class="name">@for(var each : ForSupport.of(group.names()))<code>${each.get().name()}</code>${each.isLast() ? "" : ", "}@endfor</p>
    @else
        @for(var known : group.names())
            <p class="name">
                <code>${known.name()}</code>
                @if(!known.why().isEmpty())<span class="why">${known.why()}</span>@endif
            </p>
        @endfor
    @endif
    @template.report.foldable(folded = !group.names().isEmpty(), summary = "Evidence", body = @`
        @for(var kinds : group.evidence().values())
            !{var check = kinds.get(0);}
            !{var actuals = kinds.stream().map(CheckResult::actual).distinct().toList();}
            <div class="evidence">
                <p class="claim">
                    <span class="sign" aria-hidden="true">✗</span> <span class="unseen">fail:</span> ${Plain.cut(check.claim(), 200)} <code>${check.id()}</code>
                    @if(group.isCaughtBy(check))<span class="note">catches it</span>@endif
                </p>
                <dl>
                    @template.report.row("expected", check.expected())
                    @for(var actual : actuals.stream().limit(shown).toList())
                        @template.report.row("actual", actual)
                    @endfor
                </dl>
                @if(actuals.size() > shown)<p class="about">and ${actuals.size() - shown} more of the kind</p>@endif
            </div>
        @endfor
    `)
    @template.report.foldable(folded = group.count() > 12, summary = "Who: %s learners".formatted(group.count()), body = @`
        <p class="learners">
            @for(var each : ForSupport.of(group.results()))
                <a href="${page.link(each.get().learner())}#${exercise.anchor()}"><bdi>${page.name(each.get().learner())}</bdi></a>${each.isLast() ? "" : ","}
            @endfor
        </p>
    `)
</div>
