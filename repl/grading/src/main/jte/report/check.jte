@import gg.jte.support.ForSupport
@import quorumbook.labs.text.Texts
@import quorumbook.repl.attempt.command.PromptAdvice
@import quorumbook.repl.grading.report.ExercisePart
@import quorumbook.repl.grading.report.HintSpans
@import quorumbook.repl.grading.report.UntrustedText
@import quorumbook.repl.grading.report.Standing
@import quorumbook.repl.grading.result.CheckResult
@import quorumbook.repl.grading.result.Outcome
@param ExercisePart part
@param CheckResult check
!{var standing = Standing.of(check.verdict());}
!{boolean failed = check.verdict() == Outcome.FAIL;}
<li class="${standing.cssClass()}">
    <p class="claim">
        @if(failed && part.earnsPoints(check))<span class="badge partial">${Texts.of("partly right")}</span>@else@template.report.badge(standing)@endif
        <span class="words">${UntrustedText.cut(failed ? part.headline(check).text() : Texts.of(check.claim()))}</span>
        <span class="about">${part.scored().points().sentenceFor(check.id()).orElse("")}</span>
    </p>
    <dl>
        @if(failed)
            !{var hint = UntrustedText.cut(PromptAdvice.hint(check.hint().orElse("")).strip());}
            @if(part.repeatsEvidence(check))
                @template.report.row("actual", Texts.of("the same as for an earlier check"))
            @else
                @if(part.headline(check).showsExpected())
                    @template.report.row("expected", check.expected())
                @endif
                @template.report.row("actual", PromptAdvice.actual(check.actual()))
                <%-- A dd shows its white space, so each stays on one line. --%>
                @for(var detail : part.details(check))
                    <div><dt>${detail.label()}</dt><dd>${detail.text()}</dd></div>
                @endfor
            @endif
            @if(!hint.isEmpty())
                <div class="hint"><dt>${Texts.of("hint")}</dt><dd>@for(var span : HintSpans.of(hint))@if(span.isCode())<code>${span.text()}</code>@else${span.text()}@endif@endfor</dd></div>
            @endif
        @elseif(check.verdict() == Outcome.UNKNOWN)
            @template.report.row("unknown", check.why())
            @template.report.row("next", PromptAdvice.next(check.see()))
        @else
            @template.report.row(name = check.verdict() == Outcome.PASS ? Texts.of("seen") : Texts.of("skipped"), text = check.why())
        @endif
        @template.report.row(Texts.of("points"), part.scored().whyThesePoints(check.id()).orElse(""))
    </dl>
    @if(part.failingCases().containsKey(check))
        <button type="button" popovertarget="${part.caseId(check)}">${Texts.of("Step through the failing case")}</button>
    @endif
    @if(failed)
        !{var moments = part.brokenAt(check);}
        !{var example = part.example(check);}
        <details>
            <summary>${Texts.of("More about this check")}</summary>
            <dl>
                <div><dt>${Texts.of("requirement")}</dt><dd>${UntrustedText.cut(Texts.of(check.claim()))} <code>${check.id()}</code></dd></div>
                @if(!PromptAdvice.see(check.see()).isBlank())
                    <div><dt>${Texts.of("see")}</dt><dd><code>${UntrustedText.cut(check.see().strip())}</code></dd></div>
                @endif
                @if(!moments.isEmpty())
                    <div><dt>${Texts.of("where")}</dt><dd>@for(var each : ForSupport.of(moments))${each.isFirst() ? "" : ", "}<a href="#${part.anchor(each.get())}">${Texts.of("moment {0}", each.get())}</a>@endfor</dd></div>
                @endif
            </dl>
            @if(!example.isEmpty())<pre tabindex="0" role="region" aria-label="${Texts.of("The failing case")}">${example}</pre>@endif
        </details>
    @endif
</li>
