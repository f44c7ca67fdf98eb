@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.UntrustedText
@param ClassPage page
!{var overridden = page.overridden();}
@if(!overridden.isEmpty())
    <section aria-labelledby="overrides">
        <h2 id="overrides">${Texts.of("Overrides")}</h2>
        @template.report.shortList(cssClass = "remarks", shown = 12, items = overridden.stream().<Content>map(each -> @`
            <b><a href="${page.link(each)}"><bdi>${page.name(each.result().learner())}</bdi></a></b>,
            ${Texts.of("{0}, from", each.result().exercise())} <code><bdi>${each.adjustment().source()}</bdi></code>.
            <bdi>${each.adjustment().text().isEmpty() ? Texts.of("The teacher has confirmed these points.") : UntrustedText.cut(each.adjustment().text())}</bdi>
        `).toList())
    </section>
@endif
