@import gg.jte.Content
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.ServedReport
@import quorumbook.repl.i18n.Translator
@param String title
@param ServedReport report
@param Content body
<!DOCTYPE html>
<html lang="${Translator.current().language()}">
<head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>${title}</title>
    <link rel="icon" href="data:,">
    <link rel="stylesheet" href="picture.css">
    <link rel="stylesheet" href="report.css">
    <link rel="stylesheet" href="marking.css">
    <script type="module" src="marking.js"></script>
</head>
<body>
<nav class="actions">
    <a href="index.html">${Texts.of("Class report")}</a>
    <span id="status" role="status" data-text-refused="${Texts.of("Nothing was saved.")}" data-text-offline="${Texts.of("The server does not answer, so this change may not be saved. Repeat the grade command, and open its new address.")}"></span>
    @for(var undo : report.undo().stream().toList())
        @if(undo.marks().size() == 1)
            <button id="undo" value="${undo.number()}">${Texts.of("Undo the change for {0}", undo.marks().get(0))}</button>
        @else
            <button id="undo" value="${undo.number()}" data-question="${Texts.of("Undo the change for {0}?", undo.marks())}">${Texts.of("Undo the change of {0} marks", undo.marks().size())}</button>
        @endif
    @endfor
</nav>
@if(report.problem().isPresent())<p class="problem" role="alert">${report.problem().get()}</p>@endif
@if(report.hasLostMarks())
    <p class="problem" role="alert">
        ${Texts.of("Marks that were saved here are no longer in overrides.csv. A spreadsheet may have saved an older copy. The class report quotes them.")}
        <button id="restore">${Texts.of("Save them again")}</button>
    </p>
@endif
${body}
</body>
</html>
