package quorumbook.repl.workbook;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Lab;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.PromptVerdict;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.input.JavaSources;

/** Records that an exercise has passed in an IDE's tests. This runs in a separate process, often while the workbook is open. */
public final class IdePasses {
    private static final String JOURNAL_DETAILS = "pass in the IDE";

    private IdePasses() {}

    /**
     * Saves the source as the exercise's solution, which {@code /submit} hands in, and notes the pass in the journal.
     *
     * @param source the text that was checked, with the other files that it uses
     */
    public static void record(Journal journal, Lab lab, long seed, String source) throws IOException {
        LessonId exercise = LessonId.of(lab.id().toString());
        boolean hasOpenedAnswer =
                ProgressSummary.of(journal.readFrom(0).entries()).hasOpenedAnswer(exercise.toString());
        String header =
                Submission.header(lab, seed) + (hasOpenedAnswer ? AnswerNote.OPENED : AnswerNote.NOT_OPENED).line();
        // A header would shift the line numbers, unless the source has file markers, which restart the count.
        String work = JavaSources.of(source).filter(JavaSources::isMarked).isPresent()
                ? header + source
                : source + "\n" + header;
        Solutions solutions = Solutions.in(Optional.of(journal.sibling("solutions")));
        // Treat the stored solutions as this process's own, or each run would back up the previous solution.
        solutions.adopt();
        solutions.save(exercise, work + new PromptVerdict(true, List.of(), List.of()).line());
        journal.append(ProgressSummary.entry("checked", exercise.toString(), JOURNAL_DETAILS));
    }

    static boolean isIdePass(Journal.Entry entry) {
        return entry.kind().equals("checked") && entry.details().equals(JOURNAL_DETAILS);
    }
}
