@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.MarkingScreen
@import quorumbook.repl.grading.report.Plain
@import quorumbook.repl.grading.report.Standing
@import quorumbook.repl.grading.result.Outcome
@import quorumbook.repl.grading.rubric.Score
@param MarkingScreen screen
!{var page = screen.page();}
!{var result = screen.shown().result();}
!{var adjustment = screen.withOverride(screen.shown()).adjustment();}
@template.report.served(title = page.name(result.learner()), report = page.served().orElseThrow(), body = @`
    <main class="marking">
        <section>
            <h1><bdi>${page.name(result.learner())}</bdi> <code>${result.exercise()}</code></h1>
            @template.report.code(screen.receipt().submission().orElse(""))
        </section>
        <section class="findings" tabindex="0">
            <p><b>${Texts.of("From the grader: {0}", Score.of(screen.shown()).share())}</b> <a href="${page.link(result.learner())}#${screen.group().exercise().anchor()}">${Texts.of("The learner's feedback")}</a></p>
            @if(!adjustment.text().isEmpty())<p class="remark">${adjustment.text()} <code>${adjustment.source()}</code></p>@endif
            @for(var mark : page.book().marks(result))<p class="about"><b>${mark.label()}</b>: ${mark.meaning()}</p>@endfor
            @for(var note : screen.notes())<p class="remark">${Plain.cut(note)}</p>@endfor
            @for(var check : screen.checksNotPassed())
                <div class="evidence">
                    <p class="claim">
                        @template.report.badge(Standing.of(check.verdict()))
                        <b>${Plain.cut(check.verdict() == Outcome.FAIL ? screen.receipt().headline(check).text() : check.claim())}</b>
                        <span class="about">${screen.shown().points().sentenceFor(check.id()).orElse("")}</span>
                    </p>
                    <dl>
                        @if(screen.repeatsEvidence(check))
                            @template.report.row("actual", Texts.of("the same as for an earlier check"))
                        @else
                            @template.report.row("expected", check.expected())
                            @template.report.row("actual", check.actual())
                        @endif
                    </dl>
                    <p class="about">${Plain.cut(check.why())}</p>
                </div>
            @endfor
        </section>
        @template.report.markForm(screen)
    </main>
`)
