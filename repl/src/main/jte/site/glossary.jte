@import quorumbook.labs.text.Texts
@param quorumbook.repl.site.ReferencePage page
@template.site.layout(at = page.location(), title = Texts.of("Glossary"), content = @`
<main id="content" class="prose single">
    <h1>${Texts.of("Glossary")}</h1>
    <p>${page.entries().isEmpty() ? Texts.of("This course has no entries for this page.") : Texts.of("Each term is shown with the paragraph that introduces it.")}
        @if(!page.group("errors").isEmpty())<a href="#errors">${Texts.of("Exceptions and settings")}&nbsp;↓</a>@endif</p>
    @template.site.entries(page, "terms", Texts.of("Terms"))
    @template.site.entries(page, "errors", Texts.of("Exceptions and settings"))
</main>
`)
