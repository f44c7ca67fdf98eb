@import quorumbook.labs.machine.Platform
@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@param quorumbook.repl.workbook.web.PageView.Document document
<!doctype html>
<html lang="${Translator.current().language()}">
<head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Quorumbook</title>
    <link rel="icon" href="data:,">
    <link rel="stylesheet" href="picture.css">
    <link rel="stylesheet" href="web.css">
    <link rel="stylesheet" href="book.css">
    <link rel="stylesheet" href="failure.css">
    <link rel="stylesheet" href="figure.css">
    <link rel="stylesheet" href="workbook.css">
    <link rel="stylesheet" href="prompt.css">
    <link rel="stylesheet" href="editor.css">
    <link rel="stylesheet" href="panels.css">
    <%-- Chromium cancels its requests when a container joins a network. This is inline, because a file could be cancelled too. --%>
    <script nonce="${document.nonce()}">
        addEventListener('error', ({ target }) => {
            if (!(target instanceof HTMLScriptElement)) return;
            const failures = Number(sessionStorage.getItem('failed-scripts')) + 1;
            sessionStorage.setItem('failed-scripts', failures);
            if (failures <= 20) setTimeout(() => location.reload(), 1000);
        }, { capture: true });
    </script>
    <script id="modules" type="importmap" nonce="${document.nonce()}">$unsafe{document.importMap()}</script>
    <script type="module" src="figure.js"></script>
    <script type="module" src="failure.js"></script>
    <script type="module" src="web.js"></script>
    <script type="module" src="workbook.js"></script>
    <script type="module" src="dividers.js"></script>
</head>
<body data-view="${document.page().view()}" data-next="offer" data-language="${Translator.current().language()}">
<header class="top">
    <span class="brand">@template.book.logo()Quorumbook</span>
    <button type="button" data-dialog="contents"><span aria-hidden="true">☰</span> <span>${Texts.of("Contents")}</span></button>
    @template.web.heading(document.page())
    <button type="button" data-dialog="glossary">${Texts.of("Glossary")}</button>
    <button type="button" data-dialog="hand-in">${Texts.of("My class")}</button>
    @for(String language : document.languages())
        @if(!language.equals(Translator.current().language()))<button type="button" data-line="/language ${language}" lang="${language}">${Translator.nativeName(language)}</button>@endif
    @endfor
    <form id="search" role="search">@template.book.searchField()</form>
</header>
<main>
    @template.web.lesson(document.page())
    @template.web.editor()
    <section id="console" class="panel" aria-label="${Texts.of("Prompt")}">
        @template.web.transcript(document.page())
        <div id="input-row">
            <div id="input" data-text-label="${Texts.of("Type a command or Java.")}" data-text-offer="${Texts.of("Or press Enter: {0}")}" data-text-completions="${Texts.of("Completions")}"></div>
            <button id="enter" type="button" class="button">Enter</button>
        </div>
        <p id="unfinished" class="note" role="status" hidden>${Texts.of("This input is not complete yet. Ctrl-C discards it.")}</p>
    </section>
    <div id="case">
        <div class="title">
            <h2>${Texts.of("The failing case")}</h2>
            <button type="button" class="link" data-view="failure">${Texts.of("Enlarge")}</button>
            <button type="button" class="link" data-view="code">${Texts.of("Return to the lesson")}</button>
        </div>
        <p id="earlier" class="banner" role="status" hidden>${Texts.of("This case belongs to the text before your last edit. Check again to test the new text.")}</p>
        <div id="failure"></div>
    </div>
    @template.web.run(document.page())
    <div id="cluster">
        @template.web.cluster(document.page())
        <footer>
            <button id="freeze" type="button" aria-keyshortcuts="F">${Texts.of("Freeze")}</button>
            <button id="back" type="button" aria-keyshortcuts="ArrowLeft">${Texts.of("← Step back")}</button>
            <button id="forward" type="button" aria-keyshortcuts="ArrowRight">${Texts.of("Forward →")}</button>
            <input id="position" type="range" min="0" max="0" aria-label="${Texts.of("Moment of the attempt")}">
            <strong id="mode">${Texts.of("Connecting")}</strong>
        </footer>
    </div>
    @template.web.dividers()
</main>
<div id="offline" class="banner" role="alert">
    <p data-for="silence"><strong>${Texts.of("The workbook does not answer.")}</strong> ${Texts.of("This page keeps trying. If Quorumbook has ended, run this in a terminal to continue in a new page:")} <code>${Platform.LAUNCHER} --web</code></p>
    <p data-for="workbook-ended"><strong>${Texts.of("Quorumbook has ended.")}</strong> ${Texts.of("To continue in a new page, run this in a terminal:")} <code>${Platform.LAUNCHER} --web</code></p>
    <p data-for="page-ended"><strong>${Texts.of("The page has ended.")}</strong> ${Texts.of("Type /web at Quorumbook's prompt in the terminal to open a new one.")}</p>
    <p data-for="saved">${Texts.of("Your progress is saved.")}</p>
    <p data-for="unsaved"><strong>${Texts.of("Your last edit is only in this page. Download it in the editor before you close the page.")}</strong></p>
</div>
@template.web.dialog(id = "found", title = Texts.of("Search results"), content = @`<div id="found-text" class="prose"></div>`)
@template.web.dialog(id = "contents", title = Texts.of("Contents"), content = @`@template.web.contents(document.page().course())`)
@template.web.dialog(id = "glossary", title = Texts.of("Glossary"), content = @`<div id="glossary-text" class="prose"></div>`)
@template.web.dialog(id = "hand-in", title = Texts.of("My class"), content = @`@template.web.handIn()`)
<p id="message" role="status"
   data-text-frozen="${Texts.of("Frozen at {0}")}"
   data-text-live="${Texts.of("● Live")}"
   data-text-disconnected="${Texts.of("Not connected")}"
   data-text-leave="${Texts.of("Something is still running at the prompt. Stop it, and open the other lesson?")}"
   data-text-busy="${Texts.of("The last input is still running. Wait until it ends, or click Stop.")}"
   data-text-loading="${Texts.of("Loading …")}"
   data-text-resume="${Texts.of("Go live")}"
   data-text-freeze="${Texts.of("Freeze")}"
   data-text-silent="${Texts.of("The workbook does not answer.")}"
   data-text-unsaved="${Texts.of("Nothing was run, because your text is not saved.")}"
   data-text-unfinished="${Texts.of("Nothing was run, because this input is not complete.")}"
   data-text-past="${Texts.of("This is the past. Go live to act on a server.")}"
   data-text-inapplicable="${Texts.of("That does not apply to {0} now.")}"></p>
</body>
</html>
