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
    <link rel="stylesheet" href="failure.css">
    <link rel="stylesheet" href="figure.css">
    <link rel="stylesheet" href="workbook.css">
    <link rel="stylesheet" href="editor.css">
    <script id="modules" type="importmap" nonce="${document.nonce()}">$unsafe{document.importMap()}</script>
    <script type="module" src="figure.js"></script>
    <script type="module" src="failure.js"></script>
    <script type="module" src="web.js"></script>
    <script type="module" src="workbook.js"></script>
</head>
<body data-view="${document.page().view()}">
@template.web.live(document.page())
<div id="case">
    <p id="earlier" class="banner" role="status" hidden>${Texts.of("This case belongs to the text before your last edit. Check again to test the new text.")}</p>
    <div id="failure"></div>
</div>
<footer>
    <button id="freeze" type="button" aria-keyshortcuts="F">${Texts.of("Freeze")}</button>
    <button id="back" type="button" aria-keyshortcuts="ArrowLeft">${Texts.of("← Back")}</button>
    <button id="forward" type="button" aria-keyshortcuts="ArrowRight">${Texts.of("Forward →")}</button>
    <input id="position" type="range" min="0" max="0" aria-label="${Texts.of("Moment of the attempt")}">
    <strong id="mode">${Texts.of("Connecting")}</strong>
</footer>
<p id="message" role="status"
   data-text-frozen="${Texts.of("Frozen at {0}")}"
   data-text-live="${Texts.of("● Live")}"
   data-text-disconnected="${Texts.of("Disconnected. Type /web at the prompt.")}"
   data-text-resume="${Texts.of("Go live")}"
   data-text-freeze="${Texts.of("Freeze")}"
   data-text-silent="${Texts.of("The workbook does not answer.")}"
   data-text-unsaved="${Texts.of("Nothing was run, because your text is not saved.")}"
   data-text-past="${Texts.of("This is the past. Go live to act on a server.")}"
   data-text-inapplicable="${Texts.of("That does not apply to {0} now.")}"></p>
</body>
</html>
