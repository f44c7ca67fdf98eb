@import gg.jte.support.ForSupport
@import java.util.List
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.report.KnownMistakes
@import quorumbook.repl.grading.report.UntrustedText
@import quorumbook.repl.grading.report.WrongAnswers
@import quorumbook.repl.grading.result.CheckResult
@param ClassPage page
@param Gradebook.Exercise exercise
@param WrongAnswers.Group group
!{int shown = KnownMistakes.MAX_LISTED;}
!{var typical = KnownMistakes.typical(group.names());}
<p class="count"><b>${group.count()}</b> ${group.count() == 1 ? Texts.of("learner") : Texts.of("learners")}</p>
<div class="mistake">
    <p class="name unnamed">${page.texts().title(group)}</p>
    @for(var kinds : group.evidence().values())
        !{var check = kinds.get(0);}
        !{var actuals = kinds.stream().map(CheckResult::actual).distinct().toList();}
        <div class="evidence">
            <p class="claim">
                <span class="sign" aria-hidden="true">✗</span> <span class="unseen">${Texts.of("fail:")}</span> ${UntrustedText.cut(page.texts().withTemplate(group, check.claim()), 200)} <code>${check.id()}</code>
            </p>
            <dl>
                @template.report.row("expected", page.texts().withTemplate(group, check.expected()))
                @for(var actual : actuals.stream().limit(shown).toList())
                    @template.report.row("actual", page.texts().withTemplate(group, actual))
                @endfor
            </dl>
            @if(actuals.size() > shown)<p class="about">${Texts.of("and {0} more of the kind", actuals.size() - shown)}</p>@endif
        </div>
    @endfor
    @if(!group.names().isEmpty())
        <details>
            <summary>${Texts.of("Our examples with the same symptom")}</summary>
            <p class="either">${Texts.of("The learners' code may have a different mistake.")}</p>
            @for(var known : typical.map(List::of).orElse(group.names()))
                <p class="name"><code>${known.name()}</code> <span class="why">${Texts.of(known.why())}</span></p>
            @endfor
        </details>
    @endif
    @template.report.foldable(folded = group.count() > 12, summary = Texts.of("Who: {0} learners", group.count()), body = @`
        <p class="learners">
            @for(var each : ForSupport.of(group.results()))
                <a href="${page.link(each.get().learner())}#${exercise.anchor()}"><bdi>${page.name(each.get().learner())}</bdi></a>${each.isLast() ? "" : ","}
            @endfor
        </p>
    `)
</div>
