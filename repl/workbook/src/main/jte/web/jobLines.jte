@import quorumbook.labs.text.Texts
@param quorumbook.repl.workbook.web.Transcript.Entry entry
@if(!entry.jobLines().isEmpty())
    <div class="job-lines" tabindex="0" role="group" aria-label="${Texts.of("Output of jobs")}"><div>@template.web.output(entry.jobLines())</div></div>
@endif
