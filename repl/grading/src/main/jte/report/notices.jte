@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Plain
@import quorumbook.repl.grading.rubric.Score
@param ClassPage page
<%-- Longer lists would push the table of learners off the screen. --%>
!{var cases = page.openCases();}
!{var toRead = page.toRead();}
@if(!cases.isEmpty() || !toRead.isEmpty())
    <section aria-labelledby="look" class="look">
        <h2 id="look">${Texts.of("Submissions to read")}</h2>
        @if(page.served().isEmpty())
            <p>${Texts.of("To mark them in the browser, repeat the grade command with --web. Or copy a line into overrides.csv in the grades folder, write the points into its third column, and grade again.")}</p>
        @endif
        @if(!cases.isEmpty())
            <p>${cases.size() == 1 ? Texts.of("Points are open in 1 case. They are not counted as 0.") : Texts.of("Points are open in {0} cases. They are not counted as 0.", cases.size())}</p>
            @template.report.shortList(cssClass = "unknowns", shown = 12, items = cases.stream().<Content>map(open -> @`
                <b><a href="${page.link(open.learner())}"><bdi>${page.name(open.learner())}</bdi></a></b>
                @if(open.exercises().size() == 1)
                    <a href="${page.link(open.learner(), open.exercises().get(0))}">${open.exercises().get(0).id()}</a>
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
            @template.report.shortList(cssClass = "unknowns", shown = 12, items = toRead.stream().<Content>map(group -> @`
                <b>${group.exercise().id()}</b>
                <a href="${page.link(group.members().get(0))}">${group.members().size() == 1 ? Texts.of("Read 1 submission") : Texts.of("Read {0} submissions", group.members().size())}</a>
                <div>
                    ${group.title()}
                    @for(var mark : group.members().stream().flatMap(each -> page.reasonsToRead(each).stream()).distinct().toList())
                        <span class="reason"><b>${mark.label()}</b>: ${mark.meaning()}</span>
                    @endfor
                    @template.report.foldable(folded = group.members().size() > 2, summary = Texts.of("Who: {0} learners", group.members().size()), body = @`
                        @for(var each : group.members())
                            <span class="reason"><a href="${page.link(each)}"><bdi>${page.name(each.result().learner())}</bdi></a> ${Score.of(each).share()}</span>
                            <code class="override">${page.overrideLine(each)}</code>
                        @endfor
                    `)
                </div>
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
