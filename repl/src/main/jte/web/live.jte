@param quorumbook.repl.workbook.web.PageView page
@template.web.heading(page)
@template.web.lesson(page)
<%-- Updates leave this element alone. It stands here for the order of the Tab key. --%>
@template.web.editor()
@template.web.check(page)
@if(page.stage().isPresent())
    @template.web.stage(page.stage().get())
@else
    <main id="stage"><p class="placeholder">${page.placeholder()}</p></main>
@endif
