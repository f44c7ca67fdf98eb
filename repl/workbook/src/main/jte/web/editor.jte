@import quorumbook.labs.text.Texts
<section id="program" class="panel" aria-label="${Texts.of("Your code")}">
    <div class="title">
        <code id="file"></code>
        <small id="keys">${Texts.of("Esc, then Tab leaves the editor")} · ${Texts.of("Ctrl-F finds text")}</small>
        <small id="saved" data-text-saved="${Texts.of("✓ Saved")}" data-text-saving="${Texts.of("Saving …")}" data-text-failed="${Texts.of("Not saved")}"></small>
    </div>
    <div id="unsaved" class="banner" hidden>
        <p id="reason" role="alert" data-text-offline="${Texts.of("The workbook does not answer, so your text is only in this page. Download or copy it before you close the page.")}"></p>
        <button id="keep-mine" type="button" class="button">${Texts.of("Keep my text")}</button>
        <button id="keep-file" type="button" class="button">${Texts.of("Load the file")}</button>
        <button id="download" type="button" class="button" hidden>${Texts.of("Download my text")}</button>
    </div>
    <div id="editor"></div>
    <div id="phrases" hidden>
        <data value="Completions">${Texts.of("Completions")}</data>
        <data value="folded code">${Texts.of("Show the task")}</data>
        <data value="unfold">${Texts.of("Show the task")}</data>
        <data value="Find">${Texts.of("Find")}</data>
        <data value="next">${Texts.of("Next match")}</data>
        <data value="previous">${Texts.of("Previous match")}</data>
        <data value="match case">${Texts.of("Match case")}</data>
        <data value="regexp">${Texts.of("Regex")}</data>
        <data value="by word">${Texts.of("Whole word")}</data>
        <data value="Replace">${Texts.of("Replace with")}</data>
        <data value="replace">${Texts.of("Replace")}</data>
        <data value="replace all">${Texts.of("Replace all")}</data>
        <data value="close">${Texts.of("Close")}</data>
        <data value="current match">${Texts.of("Current match")}</data>
        <data value="on line">${Texts.of("in line")}</data>
        <data value="replaced match on line $">${Texts.of("Replaced the match in line {0}")}</data>
        <data value="replaced $ matches">${Texts.of("Matches replaced: {0}")}</data>
    </div>
    <p id="uncompiled" class="banner" role="status" hidden>${Texts.of("The compiler has not answered yet, so your code may have errors that are not marked. The page keeps trying.")}</p>
    <div id="problems" role="status" data-text-line="${Texts.of("Line {0}")}"></div>
</section>
