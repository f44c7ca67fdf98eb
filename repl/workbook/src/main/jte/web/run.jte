@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.Transcript
@param quorumbook.repl.workbook.web.PageView page
!{var run = page.prompt().lastRun(); boolean isOlder = run.filter(Transcript.Entry::isOlder).isPresent();}
@if(page.sent().isUnchanged("run", run))<section id="run" data-unchanged></section>@else
<section id="run" class="panel" aria-label="${Texts.of("Your last run")}" data-older="${isOlder}" data-entry="${run.map(Transcript.Entry::id).map(String::valueOf).orElse(null)}">
    <div class="title"><h2>${Texts.of("Your last run")}</h2><button type="button" class="link" data-view="code">${Texts.of("Return to the lesson")}</button></div>
    <p class="banner" role="status" hidden="${!isOlder}">${Texts.of("This run belongs to the text before your last edit. Run again to try the new text.")}</p>
    <div id="run-output" class="content" role="log" tabindex="0">
        @if(run.isPresent())@template.web.output(run.get().lines())@template.web.jobLines(run.get())@endif
    </div>
</section>
@endif
