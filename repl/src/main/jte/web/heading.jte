@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@param quorumbook.repl.workbook.web.PageView page
<header id="heading" data-identity="${page.identity()}" data-attempt="${page.attempt()}" data-failure="${page.failure()}" data-frames="${page.frames()}"
        data-language="${Translator.current().language()}" data-place="${page.lesson().place()}" data-program="${page.program()}" data-suggested="${page.view()}" data-servers="${page.hasServers()}">
    <h1>${page.title()}</h1>
    <code>${page.lessonId()}</code>
    <p id="obstacle" data-text-offline="${Texts.of("Disconnected. Type /web at the prompt.")}"><span>${page.obstacle()}</span></p>
    <button type="button" class="link" data-button="stop" hidden="${page.obstacle().isEmpty()}">${Texts.of("■ Stop")}</button>
    <a href="failure.html" download hidden="${page.failure().isEmpty()}">${Texts.of("Save as a file")}</a>
    <nav hidden="${!page.hasServers() || page.view().equals("cluster")}">
        <button type="button" data-view="lesson">${Texts.of("Lesson")}</button>
        <button type="button" data-view="code" hidden="${page.program().isEmpty()}">${Texts.of("Your code")}</button>
        <button type="button" data-view="cluster">${Texts.of("Cluster")}</button>
        <button type="button" data-view="failure" hidden="${page.failure().isEmpty()}">${Texts.of("The failing case")}</button>
    </nav>
</header>
