@import gg.jte.support.ForSupport
@import quorumbook.labs.kit.Headline
@import quorumbook.labs.text.Texts
@import quorumbook.repl.attempt.command.PromptAdvice
@import quorumbook.repl.grading.report.ExercisePart
@import quorumbook.repl.grading.report.HintWords
@import quorumbook.repl.grading.report.Plain
@import quorumbook.repl.grading.report.Standing
@import quorumbook.repl.grading.result.CheckResult
@import quorumbook.repl.grading.result.Outcome
@param ExercisePart part
@param CheckResult check
!{var example = part.example(check);}
<li class="${Standing.of(check.verdict()).look()}">
    <p class="claim">@template.report.badge(Standing.of(check.verdict())) <span class="words">${Plain.cut(check.verdict() == Outcome.FAIL ? part.headline(check).text() : Texts.of(check.claim()))}</span> <code>${check.id()}</code> <span class="about">${part.scored().points().sentenceFor(check.id()).orElse("")}</span></p>
    <dl>
        @if(check.verdict() == Outcome.FAIL)
            !{var moments = part.brokenAt(check);}
            !{var hint = Plain.cut(PromptAdvice.hint(check.hint().orElse("")).strip());}
            @if(!part.headline(check).equals(Headline.neutral(check.claim())))
                @template.report.row(Texts.of("requirement"), Texts.of(check.claim()))
            @endif
            @if(part.headline(check).showsExpected())
                @template.report.row("expected", check.expected())
            @endif
            @template.report.row("actual", PromptAdvice.actual(check.actual()))
            <%-- A dd shows its white space, so each stays on one line. --%>
            @for(var detail : part.details(check))
                <div><dt>${detail.label()}</dt><dd>${detail.text()}</dd></div>
            @endfor
            @if(!PromptAdvice.see(check.see()).isBlank())
                <div class="see"><dt>${Texts.of("see")}</dt><dd><code>${Plain.cut(check.see().strip())}</code></dd></div>
            @endif
            @if(!moments.isEmpty())
                <div class="where"><dt>${Texts.of("where")}</dt><dd>@for(var each : ForSupport.of(moments))${each.isFirst() ? "" : ", "}<a href="#${part.anchor(each.get())}">${Texts.of("moment {0}", each.get())}</a>@endfor</dd></div>
            @endif
            !{var link = part.failureLink(check).orElse("");}
            @if(!link.isEmpty())
                <%-- Browsers open a data address only as a download. --%>
                <div class="where"><dt></dt><dd><a href="${link}" download="${link.startsWith("data:") ? check.id() + ".html" : null}">${Texts.of("Step through the failing case")}</a></dd></div>
            @endif
            @if(!hint.isEmpty())
                <div class="hint"><dt>${Texts.of("hint")}</dt><dd>@for(var span : HintWords.of(hint))@if(span.isCode())<code>${span.text()}</code>@else${span.text()}@endif@endfor</dd></div>
            @endif
        @elseif(check.verdict() == Outcome.UNKNOWN)
            @template.report.row("unknown", check.why())
            @template.report.row("next", PromptAdvice.next(check.see()))
        @else
            @template.report.row(name = check.verdict() == Outcome.PASS ? Texts.of("seen") : Texts.of("skipped"), text = check.why())
        @endif
        @template.report.row(Texts.of("points"), part.scored().whyThesePoints(check.id()).orElse(""))
    </dl>
    @if(!example.isEmpty())<pre tabindex="0" role="region" aria-label="${Texts.of("The failing case")}">${example}</pre>@endif
</li>
