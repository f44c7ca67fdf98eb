@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.MarkingScreen
@import quorumbook.repl.grading.report.UntrustedText
@import quorumbook.repl.grading.report.Standing
@import quorumbook.repl.grading.result.Outcome
@import quorumbook.repl.grading.rubric.Score
@param MarkingScreen screen
!{var page = screen.page();}
!{var result = screen.shown().result();}
!{var adjustment = screen.shown().adjustment();}
@template.report.served(title = page.name(result.learner()), report = page.served().orElseThrow(), body = @`
    <main class="marking">
        <section>
            <h1><bdi>${page.name(result.learner())}</bdi> <code>${result.exercise()}</code></h1>
            @if(!screen.about().isEmpty())<p class="about"><bdi>${screen.about()}</bdi></p>@endif
            @for(var other : screen.otherVersions())
                <details class="remark">
                    <summary>${Texts.of("Another version was handed in, and does not count. Show its code")}</summary>
                    @template.report.code(other)
                </details>
            @endfor
            @template.report.code(screen.receipt().submission().orElse(""))
        </section>
        <section class="findings" tabindex="0">
            <p><b>${Texts.of("From the grader: {0}", Score.of(screen.byGrader()).fractionText())}</b> <a href="${page.link(result.learner())}#${screen.group().exercise().anchor()}">${Texts.of("The learner's feedback")}</a></p>
            @for(var each : screen.shown().questions())
                @template.report.question(each.id(), each.text(), each.choices(), each.placeholder(), true)
            @endfor
            @for(var other : screen.uncounted().stream().toList())
                <p class="remark">${Texts.of("This code is from {0}, and does not count. Before any late rule, it would earn {1}. To count it, type its points.", other.source(), Score.of(other.scored()).fractionText())}</p>
            @endfor
            @if(!adjustment.text().isEmpty())<p class="remark">${adjustment.text()} <code>${adjustment.source()}</code></p>@endif
            @for(var mark : page.gradebook().marks(result))<p class="about"><b>${mark.label()}</b>: ${mark.meaning()}</p>@endfor
            @for(var note : screen.notes())<p class="remark">${UntrustedText.cut(note)}</p>@endfor
            @for(var check : screen.checksNotPassed())
                <div class="evidence">
                    <p class="claim">
                        @template.report.badge(Standing.of(check.verdict()))
                        <b>${UntrustedText.cut(check.verdict() == Outcome.FAIL ? screen.receipt().headline(check).text() : check.claim())}</b>
                        <span class="about">${screen.judged().points().sentenceFor(check.id()).orElse("")}</span>
                    </p>
                    <dl>
                        @if(screen.repeatsEvidence(check))
                            @template.report.row("actual", Texts.of("the same as for an earlier check"))
                        @else
                            @template.report.row("expected", check.expected())
                            @template.report.row("actual", check.actual())
                        @endif
                        @for(var line : screen.failingLine(check).stream().toList())
                            @template.report.row(line.line() > 0 ? Texts.of("line {0}", line.line()) : line.method(), line.text())
                        @endfor
                    </dl>
                    <p class="about">${UntrustedText.cut(check.why())}</p>
                </div>
            @endfor
        </section>
        @template.report.markForm(screen)
    </main>
`)
