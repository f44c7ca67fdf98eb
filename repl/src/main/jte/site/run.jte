@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.StageView
@param quorumbook.repl.site.SiteRenderer.RunPage page
<!DOCTYPE html>
<html lang="${page.location().language()}">
<head>
@template.site.head(page.location(), page.title())
<link rel="stylesheet" href="${page.location().asset("web.css")}">
<link rel="stylesheet" href="${page.location().asset("run.css")}">
<script defer src="${page.location().asset("web.js")}"></script>
</head>
<body>
<h1 id="heading" data-frames="${page.run().frames()}" hidden>${page.title()}</h1>
@template.web.stage(page.run().stages().get(0))
<footer>
    <button id="freeze" type="button" hidden></button>
    <button id="back" type="button" aria-keyshortcuts="ArrowLeft">${Texts.of("← Back")}</button>
    <button id="forward" type="button" aria-keyshortcuts="ArrowRight">${Texts.of("Forward →")}</button>
    <input id="position" type="range" min="0" max="0" aria-label="${Texts.of("Step")}">
    <strong id="mode"></strong>
</footer>
<p id="message" role="status" data-text-frozen="{0}" data-text-live="${Texts.of("The end")}"></p>
<template id="recorded">@for(StageView stage : page.run().stages())@template.web.stage(stage)@endfor</template>
</body>
</html>
