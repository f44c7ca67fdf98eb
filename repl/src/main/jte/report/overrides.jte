@import gg.jte.Content
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.Plain
@param ClassPage page
!{var overridden = page.overridden();}
@if(!overridden.isEmpty())
    <section aria-labelledby="overrides">
        <h2 id="overrides">Overrides</h2>
        @template.report.shortList(cssClass = "remarks", shown = 12, items = overridden.stream().<Content>map(each -> @`
            <b><a href="${page.link(each.result().learner())}"><bdi>${page.name(each.result().learner())}</bdi></a></b>,
            ${each.result().exercise()}, from <code><bdi>${each.adjustment().source()}</bdi></code>.
            <bdi>${Plain.cut(each.adjustment().text())}</bdi>
        `).toList())
    </section>
@endif
