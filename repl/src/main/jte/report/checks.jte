@import quorumbook.repl.grading.report.Document
@import quorumbook.repl.grading.report.ExercisePart
@import quorumbook.repl.grading.result.Outcome
@param ExercisePart part
!{var result = part.scored().result();}
!{boolean passed = result.verdict() == Outcome.PASS;}
@if(!result.checks().isEmpty())
    @template.report.foldable(folded = passed, summary = Document.count(result.checks().size(), "claim") + ", and what showed that they hold", body = @`
        <ol class="checks">@for(var check : result.checks())@template.report.check(part, check)@endfor</ol>
    `)
@endif
