@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@param quorumbook.repl.site.Location at
@param String title
@param gg.jte.Content head = null
@param gg.jte.Content content
<!DOCTYPE html>
<html lang="${at.language()}">
<head>
@template.site.head(at, title)
<link rel="stylesheet" href="${at.asset("book.css")}">
<link rel="stylesheet" href="${at.asset("site.css")}">
<script defer src="${at.asset("site.js")}"></script>
${head}
</head>
<body>
<a class="skip" href="#content">${Texts.of("Skip to the content")}</a>
<header class="top">
    <a class="brand" href="${at.to("index.html")}">@template.book.logo()${at.site().name()}</a>
    <nav aria-label="${Texts.of("Site")}">
        <a href="${at.to("index.html#lessons")}">${Texts.of("All lessons")}</a>
        <a href="${at.to("questions.html")}">${Texts.of("Common questions")}</a>
        <a href="${at.to("glossary.html")}">${Texts.of("Glossary")}</a>
        @for(String language : at.site().languages())
            @if(!language.equals(at.language()))<a href="${at.in(language)}" lang="${language}" hreflang="${language}">${Translator.nativeName(language)}</a>@endif
        @endfor
    </nav>
    <form role="search" action="${at.to("search.html")}">
        @template.book.searchField("/")
    </form>
</header>
${content}
<footer class="bottom">
    <p>${Texts.of("Written by Quorumbook. The output on these pages was recorded on real servers.")}
    @if(at.language().equals("zh"))${Texts.of("The Chinese text of Quorumbook is model-translated, and has had no native review.")}@endif</p>
</footer>
</body>
</html>
