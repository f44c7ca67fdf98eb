@import quorumbook.labs.text.Texts
@import quorumbook.repl.file.AnswerNote
@import quorumbook.repl.grading.report.ExercisePart
@import quorumbook.repl.net.http.Templates
@param ExercisePart part
<details class="run">
    <summary>${Texts.of("Timeline, output and details of the run")}</summary>
    <p class="about">${part.about()}</p>
    @if(AnswerNote.in(part.submission().orElse("")) == AnswerNote.OPENED)
        <p class="about">${Texts.of("The file says that /answer was opened.")}</p>
    @endif
    @template.report.printed(Texts.of("What the program printed and threw"), part.workerOutput())
    @template.report.printed(Texts.of("What the prompt printed"), part.output())
    @if(part.isDrawn())
        !{var view = part.drawing();}
        <h3>${Texts.of("Timeline")}</h3>
        <p class="about">${view.introduction()}</p>
        ${Templates.include("timeline/picture.jte", view)}
        ${Templates.include("timeline/legend.jte", view)}
        <details><summary>${Texts.of("Every moment in words")}</summary>${Templates.include("timeline/moments.jte", view)}</details>
    @elseif(!part.moments().isEmpty())
        <p class="about">${Texts.of("The attempt has {0} moments, too many to be drawn here.", part.moments().size())}</p>
    @endif
</details>
