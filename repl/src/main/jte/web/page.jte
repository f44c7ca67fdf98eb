@param quorumbook.repl.workbook.web.PageView page
<!doctype html>
<html lang="en">
<head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Your cluster · Quorumbook</title>
    <link rel="icon" href="data:,">
    <link rel="stylesheet" href="picture.css">
    <link rel="stylesheet" href="web.css">
    <script type="module" src="web.js"></script>
</head>
<body>
@template.web.live(page)
<footer>
    <button id="freeze" type="button" aria-keyshortcuts="F">Freeze</button>
    <button id="back" type="button" aria-keyshortcuts="ArrowLeft">← Back</button>
    <button id="forward" type="button" aria-keyshortcuts="ArrowRight">Forward →</button>
    <input id="position" type="range" min="0" max="0" aria-label="Moment of the attempt">
    <strong id="mode">Connecting</strong>
</footer>
<p id="message" role="status"></p>
</body>
</html>
