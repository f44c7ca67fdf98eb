@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@param quorumbook.repl.workbook.web.PageView page
<div id="heading" data-identity="${page.identity()}" data-attempt="${page.attempt()}" data-failure="${page.failure()}" data-frames="${page.frames()}"
     data-language="${Translator.current().language()}" data-place="${page.lesson().place()}" data-suggested="${page.view()}" data-servers="${page.hasServers()}"
     data-program="${page.editor().file()}" data-edit-request="${page.editor().request()}" data-edit-line="${page.editor().line()}"
     data-lesson="${page.course().contents().open().toString()}" data-part="${page.lesson().step() + 1}" data-playground="${page.isPlayground()}"
     data-turn="${page.prompt().turn()}" data-busy="${page.prompt().activity().isPresent()}" data-quiz="${page.prompt().isInQuiz()}" data-reads-lines="${page.prompt().readsLines()}">
    <h1>${page.title()}</h1>
    <a id="save-case" href="failure.html" download hidden="${page.failure().isEmpty()}">${Texts.of("Save as a file")}</a>
    <button type="button" class="link" data-line="/back" hidden="${!page.isPlayground()}">${Texts.of("Return to the lesson")}</button>
    <nav id="tabs" aria-label="${Texts.of("Views")}" hidden="${!page.hasServers() && page.editor().file().isEmpty()}">
        <button type="button" data-view="lesson" hidden="${page.isPlayground()}">${Texts.of("Lesson")}</button>
        <button type="button" data-view="code" hidden="${page.editor().file().isEmpty()}">${Texts.of("Editor")}</button>
        <button type="button" data-view="cluster" hidden="${!page.hasServers()}">${Texts.of("Cluster")}</button>
        <button type="button" data-view="case" hidden="${page.failure().isEmpty()}">${Texts.of("The failing case")}</button>
    </nav>
</div>
