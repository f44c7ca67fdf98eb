@import quorumbook.labs.text.Texts
<section id="program" class="panel" aria-label="${Texts.of("Your code")}">
    <div class="title">
        <code id="file"></code>
        <small id="keys">${Texts.of("Esc, then Tab leaves the editor")}</small>
        <small id="saved" data-text-saved="${Texts.of("✓ Saved")}" data-text-saving="${Texts.of("Saving …")}" data-text-failed="${Texts.of("Not saved")}"></small>
    </div>
    <div id="unsaved" class="banner" hidden>
        <p id="reason" role="alert" data-text-offline="${Texts.of("The workbook does not answer, so your text is only in this page. Download or copy it before you close the page.")}"></p>
        <button id="keep-mine" type="button" class="button">${Texts.of("Keep my text")}</button>
        <button id="keep-file" type="button" class="button">${Texts.of("Load the file")}</button>
        <button id="download" type="button" class="button">${Texts.of("Download my text")}</button>
    </div>
    <div id="editor" data-text-completions="${Texts.of("Completions")}"></div>
    <div id="problems" role="status" data-text-line="${Texts.of("Line {0}")}"></div>
</section>
