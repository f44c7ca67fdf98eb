@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Gradebook
@import quorumbook.repl.grading.report.Plain
@import quorumbook.repl.grading.rubric.Score
@param ClassPage page
<%-- Longer lists would push the table of learners off the screen. --%>
!{var cases = page.openCases();}
!{var toRead = page.toRead();}
@if(!cases.isEmpty() || !toRead.isEmpty())
    <section aria-labelledby="look" class="look">
        <h2 id="look">${Texts.of("For a person to look at")}</h2>
        <p>${Texts.of("The name of the exercise leads to the code. To set the points, copy the line into overrides.csv in the grades folder, write the points into its third column, and grade again.")}</p>
        @if(!cases.isEmpty())
            <p>${cases.size() == 1 ? Texts.of("Points are open in 1 case. They are not counted as 0.") : Texts.of("Points are open in {0} cases. They are not counted as 0.", cases.size())}</p>
            @template.report.shortList(cssClass = "unknowns", shown = 12, items = cases.stream().<Content>map(open -> @`
                <b><a href="${page.link(open.learner())}"><bdi>${page.name(open.learner())}</bdi></a></b>
                @if(open.exercises().size() == 1)
                    <a href="${page.link(open.learner())}#${open.exercises().get(0).anchor()}">${open.exercises().get(0).id()}</a>
                @else
                    <span>${open.exercises().isEmpty() ? Texts.of("other exercises") : Texts.of("{0} exercises", open.exercises().size())}</span>
                @endif
                <span>${open.reason()}
                    @if(open.exercises().size() == 1)
                        <code class="override">${page.overrideLine(page.book().scored(open.learner(), open.exercises().get(0)).orElseThrow())}</code>
                    @endif
                </span>
            `).toList())
        @endif
        @if(!toRead.isEmpty())
            <p>${Texts.of("These points count, but you may give others when you read the work.")}</p>
            @template.report.shortList(cssClass = "unknowns", shown = 12, items = toRead.stream().<Content>map(each -> @`
                !{var result = each.result();}
                <b><a href="${page.link(result.learner())}"><bdi>${page.name(result.learner())}</bdi></a></b>
                <span><a href="${page.link(result.learner())}#${new Gradebook.Exercise(result.exercise(), result.title()).anchor()}">${result.exercise()}</a> ${Score.of(each).share()}</span>
                <span>
                    @for(var mark : page.reasonsToRead(each))
                        <span class="reason"><b>${mark.label()}</b>: ${mark.meaning()}</span>
                    @endfor
                    <code class="override">${page.overrideLine(each)}</code>
                </span>
            `).toList())
        @endif
    </section>
@endif
@if(!page.book().remarks().isEmpty())
    <section aria-labelledby="remarks">
        <h2 id="remarks">${Texts.of("Remarks")}</h2>
        @template.report.shortList(cssClass = "remarks", shown = 6, items = page.book().remarks().stream().<Content>map(remark -> @`${Plain.cut(remark)}`).toList())
    </section>
@endif
