@import quorumbook.labs.text.Texts
@import quorumbook.repl.page.timeline.HtmlTimeline
@param HtmlTimeline view
<summary>${Texts.of("Timeline")}</summary>
<p class="about">${view.about()}</p>
@template.timeline.picture(view)
@template.timeline.legend(view)
<details><summary>${Texts.of("Every moment in words")}</summary>@template.timeline.moments(view)</details>
