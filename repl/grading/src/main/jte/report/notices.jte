@import gg.jte.Content
@import java.util.stream.Stream
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.UntrustedText
@import quorumbook.repl.grading.rubric.Score
@param ClassPage page
!{var changed = page.changed().stream().<Content>map(each -> @`
    <b><a href="${page.link(each)}"><bdi>${page.name(each.result().learner())}</bdi></a></b>
    <span>${each.result().exercise()} <b>${Score.of(each).fractionText()}</b></span>
    <span>${each.adjustment().changesText()} <code class="override">${each.adjustment().source()}</code></span>
`);}
!{var cases = page.openCases().stream().<Content>map(open -> @`
    <b><a href="${page.link(open.learner())}"><bdi>${page.name(open.learner())}</bdi></a></b>
    @if(open.exercises().size() == 1)
        <a href="${page.link(open.learner(), open.exercises().get(0))}">${open.exercises().get(0).id()}</a>
    @else
        <span>${open.exercises().isEmpty() ? Texts.of("other exercises") : Texts.of("{0} exercises", open.exercises().size())}</span>
    @endif
    <span>${Texts.of("The points are open, and are not counted as 0:")} ${open.reason()}
        @if(open.exercises().size() == 1)
            <code class="override">${page.overrideLine(page.gradebook().scored(open.learner(), open.exercises().get(0)).orElseThrow())}</code>
        @endif
    </span>
`);}
!{var groups = page.toReview().stream().<Content>map(group -> @`
    <b>${group.exercise().id()}</b>
    <a href="${page.link(group.members().get(0))}">${group.members().size() == 1 ? Texts.of("Read 1 submission") : Texts.of("Read {0} submissions", group.members().size())}</a>
    <div>
        ${group.title()}
        @for(var mark : group.members().stream().flatMap(each -> page.reasonsToReview(each).stream()).distinct().toList())
            <b title="${mark.meaning()}">${mark.label()}</b>
        @endfor
        @template.report.foldable(folded = group.members().size() > 1, summary = Texts.of("Who: {0} learners", group.members().size()), body = @`
            @for(var each : group.members())
                <span class="reason"><a href="${page.link(each)}"><bdi>${page.name(each.result().learner())}</bdi></a> ${Score.of(each).fractionText()}</span>
                <code class="override">${page.overrideLine(each)}</code>
            @endfor
        `)
    </div>
`);}
!{var items = Stream.of(changed, cases, groups).flatMap(each -> each).toList();}
<%-- Longer lists would push the table of learners off the screen. --%>
@if(!items.isEmpty())
    <section aria-labelledby="look" class="look">
        <h2 id="look">${Texts.of("Submissions to read")} (${page.changed().size() + page.openCases().size() + page.toReview().stream().mapToInt(group -> group.members().size()).sum()})</h2>
        @if(page.served().isEmpty())
            <p class="about">${Texts.of("To mark them, repeat the grade command with --web. Or copy a line into overrides.csv, add points or a comment, and grade again.")}</p>
        @endif
        @template.report.shortList(cssClass = "unknowns", shown = 3, items = items)
    </section>
@endif
@if(!page.gradebook().remarks().isEmpty())
    <section aria-labelledby="remarks" class="beside-title">
        <h2 id="remarks">${Texts.of("Remarks")}</h2>
        @template.report.shortList(cssClass = "remarks", shown = 2, items = page.gradebook().remarks().stream().<Content>map(remark -> @`${UntrustedText.cut(remark)}`).toList())
    </section>
@endif
