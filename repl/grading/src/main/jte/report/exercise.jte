@import java.util.Optional
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ExercisePart
@import quorumbook.repl.grading.report.UntrustedText
@import quorumbook.repl.grading.result.AttemptResult
@import quorumbook.repl.grading.result.Outcome
@import quorumbook.repl.grading.rubric.Scored
@import quorumbook.repl.net.http.Templates
@param ExercisePart part
!{var scored = part.scored();}
!{var result = scored.result();}
!{var passed = part.checks(Outcome.PASS);}
!{var findings = part.checks(Outcome.FAIL, Outcome.UNKNOWN, Outcome.SKIPPED);}
<section class="card" aria-labelledby="${part.exercise().anchor()}">
    <header>
        <h2 id="${part.exercise().anchor()}">${part.title()} <code>${result.exercise()}</code></h2>
        <p class="score">${part.score().sentence()}</p>
    </header>
    @template.report.comment(scored.adjustment().comment())
    @for(var note : scored.adjustment().notes())
        <p class="remark">${note.toString()}</p>
    @endfor
    @if(scored.points().capped().isPresent())
        <p class="remark">${scored.points().capped().get()}</p>
    @endif
    @if(!scored.questions().isEmpty())
        @if(!result.trouble().equals(Optional.of(Scored.WAITS_FOR_ANSWER)))<p class="remark unknown">${Scored.WAITS_FOR_ANSWER}</p>@endif
    @elseif(result.verdict() == Outcome.UNKNOWN && scored.needsReview())
        <p class="remark unknown">${Texts.of("The grader could not judge all of this work. That is not your fault, and your teacher decides the open points.")}</p>
    @endif
    @if(result.trouble().isPresent())
        <p class="remark ${result.blame() == AttemptResult.Blame.LEARNER ? "skipped" : "unknown"}">${UntrustedText.cut(Texts.of(part.trouble().get()))}</p>
    @endif
    @for(var limit : part.limits())
        <p class="remark">${UntrustedText.cut(limit)}</p>
    @endfor
    @if(!result.checks().isEmpty() && result.declared() > result.checks().size())
        <p class="remark unknown">${Texts.of("{0} of {1} checks said nothing.", result.declared() - result.checks().size(), result.declared())}</p>
    @endif
    @template.report.foldable(folded = part.isFlawless(), summary = Texts.of("All checks passed. Show them and your code"), body = @`
        <div class="beside">
            <div>
                @if(!findings.isEmpty())
                    <h3>${part.checksCostPoints() ? Texts.of("What cost points") : Texts.of("What the checks found")}</h3>
                    <ol class="checks">@for(var check : findings)@template.report.check(part, check)@endfor</ol>
                @endif
                @if(!passed.isEmpty())
                    @template.report.foldable(folded = !part.isFlawless(), summary = Texts.of("Passed checks: {0} of {1}", passed.size(), result.checks().size()), body = @`
                        <ol class="checks">@for(var check : passed)@template.report.check(part, check)@endfor</ol>
                    `)
                @endif
            </div>
            @if(part.submission().isPresent())
                <div><h3>${Texts.of("Your code")}</h3>@template.report.code(part.submission().get())</div>
            @endif
        </div>
        @if(!result.submitted().isEmpty())@template.report.run(part)@endif
    `)
</section>
@for(var failing : part.failingCases().entrySet())
    <div class="failing-case" id="${part.caseId(failing.getKey())}" popover="auto" role="dialog" aria-label="${Texts.of("The failing case")}">
        <button type="button" popovertarget="${part.caseId(failing.getKey())}" autofocus="${true}">${Texts.of("Back to the feedback")}</button>
        ${Templates.include("failure/view.jte", failing.getValue())}
    </div>
@endfor
