@import gg.jte.support.ForSupport
@import java.util.List
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.report.KnownMistakes
@import quorumbook.repl.grading.report.Plain
@import quorumbook.repl.grading.report.WrongAnswers
@import quorumbook.repl.grading.result.CheckResult
@param ClassPage page
@param Gradebook.Exercise exercise
@param WrongAnswers.Group group
!{int shown = KnownMistakes.MOST_ALIKE;}
!{var typical = KnownMistakes.typical(group.names());}
<p class="count"><b>${group.count()}</b> ${group.count() == 1 ? Texts.of("learner") : Texts.of("learners")}</p>
<div class="mistake">
    @if(group.names().isEmpty())
        <p class="name unnamed">${Texts.of("Does not hold: {0}", group.quotedClaims())}</p>
    @elseif(typical.isPresent())
        <p class="either">${Texts.of("This one, or a similar one with the same evidence:")}</p>
    @elseif(group.names().size() > 1)
        <p class="either">${Texts.of("One of these; the evidence is the same for each:")}</p>
    @endif
    @if(typical.isEmpty() && group.names().size() > shown)
        <p class="name">@for(var each : ForSupport.of(group.names()))<code>${each.get().name()}</code>${each.isLast() ? "" : ", "}@endfor</p>
    @else
        @for(var known : typical.map(List::of).orElse(group.names()))
            <p class="name">
                <code>${known.name()}</code>
                @if(!known.why().isEmpty())<span class="why">${Texts.of(known.why())}</span>@endif
            </p>
        @endfor
    @endif
    @template.report.foldable(folded = !group.names().isEmpty(), summary = Texts.of("Evidence"), body = @`
        @for(var kinds : group.evidence().values())
            !{var check = kinds.get(0);}
            !{var actuals = kinds.stream().map(CheckResult::actual).distinct().toList();}
            <div class="evidence">
                <p class="claim">
                    <span class="sign" aria-hidden="true">✗</span> <span class="unseen">${Texts.of("fail:")}</span> ${Plain.cut(page.withTemplate(check.claim()), 200)} <code>${check.id()}</code>
                    @if(group.isCaughtBy(check))<span class="note">${Texts.of("catches it")}</span>@endif
                </p>
                <dl>
                    @template.report.row("expected", page.withTemplate(check.expected()))
                    @for(var actual : actuals.stream().limit(shown).toList())
                        @template.report.row("actual", page.withTemplate(actual))
                    @endfor
                </dl>
                @if(actuals.size() > shown)<p class="about">${Texts.of("and {0} more of the kind", actuals.size() - shown)}</p>@endif
            </div>
        @endfor
    `)
    @template.report.foldable(folded = group.count() > 12, summary = Texts.of("Who: {0} learners", group.count()), body = @`
        <p class="learners">
            @for(var each : ForSupport.of(group.results()))
                <a href="${page.link(each.get().learner())}#${exercise.anchor()}"><bdi>${page.name(each.get().learner())}</bdi></a>${each.isLast() ? "" : ","}
            @endfor
        </p>
    `)
</div>
