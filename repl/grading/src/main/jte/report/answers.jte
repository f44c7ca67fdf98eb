@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.facts.Questions
@import quorumbook.repl.grading.report.ClassPage
@import quorumbook.repl.grading.report.UntrustedText
@param ClassPage page
@if(!page.gradebook().answers().isEmpty())
    <section aria-labelledby="answers">
        <h2 id="answers">${Texts.of("Your answers")}</h2>
        @template.report.shortList(cssClass = "remarks", shown = 12, items = page.gradebook().answers().stream().<Content>map(each -> @`
            <div class="question" data-id="${each.question().id()}">
                <code>${each.question().id()}=${each.value()}</code> <bdi>${UntrustedText.cut(each.question().text())}</bdi>
                @if(page.served().isPresent())<button type="button" value="${Questions.OPEN}">${Texts.of("Take it back")}</button>@endif
            </div>
        `).toList())
        <p class="about">${Texts.of("To take one back, run grade --answer ID=open.")}</p>
    </section>
@endif
