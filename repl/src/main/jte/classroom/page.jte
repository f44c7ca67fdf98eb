@import quorumbook.repl.classroom.protocol.Limits
@import quorumbook.repl.classroom.view.PageModel
@param PageModel page
!{boolean projector = page.options().projector();}
<!doctype html>
<html lang="en" class="${projector ? "projector" : "teacher"}">
<head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Classroom · Quorumbook</title>
    <link rel="icon" href="data:,">
    <link rel="stylesheet" href="picture.css">
    <link rel="stylesheet" href="classroom.css">
    <script src="classroom.js" defer></script>
</head>
<body>
<header>
    <h1>Classroom</h1>
    <p class="invitation"><code>/join <b>${page.invitation()}</b> <i>NAME</i></code></p>
    <label>Exercise
        <select id="exercise">
            <option value="">follow the class</option>
            @for(var exercise : page.exercises())
                <option value="${exercise.id()}" selected="${exercise.id().equals(page.options().exercise())}">${exercise.name()}</option>
            @endfor
        </select>
    </label>
    <a id="mode" class="button" href="${projector ? "./" : "?projector"}">${projector ? "Show names" : "Projector mode"}</a>
    @if(!projector)<button id="learners" data-learner="0">Learners</button>@endif
</header>
<p id="offline" role="alert" hidden>This page is out of date: <code>quorumbook classroom</code> does not answer. It reconnects by itself.</p>
<main id="dashboard">@template.classroom.dashboard(page.dashboard())</main>
<footer>
    <form id="announce">
        <label for="message">Message to everybody</label>
        <input id="message" maxlength="${Limits.MESSAGE_LENGTH}" autocomplete="off" required>
        <button>Send</button>
    </form>
    <p id="status" role="status"></p>
    <p class="disclaimer">Verdicts are self-reported by the workbooks. They are not grades.</p>
</footer>
<dialog aria-labelledby="dialog-title">
    <div id="dialog-content"></div>
    <form method="dialog"><p id="dialog-status" role="status"></p><button>Close</button></form>
</dialog>
<template id="answer-form">
    <h2 id="dialog-title"></h2>
    <p class="question"></p>
    <form id="answer">
        <label for="answer-text">Answer</label>
        <input id="answer-text" name="body" maxlength="${Limits.MESSAGE_LENGTH}" autocomplete="off" required>
        <button>Send</button>
    </form>
</template>
</body>
</html>
