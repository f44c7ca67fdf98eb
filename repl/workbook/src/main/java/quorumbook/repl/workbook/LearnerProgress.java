package quorumbook.repl.workbook;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.quiz.QuizAnswer;

/** Writes the learner's progress to the journal, and maintains its summary. It warns the learner if the journal cannot be written. */
final class LearnerProgress {
    private final Optional<Journal> journal;
    private final Screen screen;
    private final ProgressSummary progressSummary = ProgressSummary.of(List.of());
    private final Queue<Journal.Entry> unwrittenEntries = new ArrayDeque<>();

    /** This workbook's own entries that the summary already includes. They are skipped when they are read back from the journal. */
    private final List<Journal.Entry> notReadBack = new ArrayList<>();

    private int offset;
    private boolean isWriteFailing;

    private LearnerProgress(Optional<Journal> journal, Screen screen) {
        this.journal = journal;
        this.screen = screen;
    }

    /** Without a journal, progress is held only in memory. */
    static LearnerProgress of(Optional<Journal> journal, Screen screen) {
        try {
            LearnerProgress progress = new LearnerProgress(journal, screen);
            progress.readNewEntries();
            return progress;
        } catch (IOException e) {
            screen.show(Page.of(Span.warning(Message.of(
                    "Your progress cannot be read ({0}); starting without it.", String.valueOf(e.getMessage())))));
            return new LearnerProgress(Optional.empty(), screen);
        }
    }

    /** The current summary. It includes the entries that other workbooks and the tests in an IDE have written to the journal. */
    ProgressSummary summary() {
        try {
            readNewEntries();
        } catch (IOException e) {
            LoggerFactory.getLogger(LearnerProgress.class).debug("The journal was not read again.", e);
        }
        return progressSummary;
    }

    private void readNewEntries() throws IOException {
        if (journal.isPresent()) {
            Journal.Lines lines = journal.get().readFrom(offset);
            offset = lines.end();
            for (Journal.Entry entry : lines.entries()) {
                if (!notReadBack.remove(entry)) {
                    progressSummary.add(entry);
                }
            }
        }
    }

    /** Records the verdict of a check, and stores its history. */
    void checked(LessonId lesson, Report report) {
        write("checked", lesson, report.ordinary().outcome().name().toLowerCase(Locale.ROOT));
        report.extended()
                .ifPresent(judged -> write("extended", lesson, judged.verdict().word()));
        if (journal.isEmpty()) {
            return;
        }
        try {
            Histories.in(journal.get().sibling("attempts")).store(report);
        } catch (IOException e) {
            screen.showEvent(Page.of(Span.warning(Message.of(
                    "This check's history could not be saved ({0}). The result still counts.",
                    String.valueOf(e.getMessage())))));
        }
    }

    /** The newest stored history of that exercise that passes. */
    Optional<History> latestPass(Lab lab) throws IOException {
        return journal.isEmpty()
                ? Optional.empty()
                : Histories.in(journal.get().sibling("attempts")).latestPass(lab);
    }

    void answered(QuizAnswer answer) {
        write(new Journal.Entry(answer.at(), QuizAnswer.KIND, answer.lesson().toString(), answer.details()));
    }

    void write(String kind, LessonId lesson, String details) {
        write(ProgressSummary.entry(kind, lesson.toString(), details));
    }

    /** Writes the entry. Entries that could not be written earlier are retried first, because a full disk may have space again. */
    private void write(Journal.Entry entry) {
        summary().add(entry);
        if (journal.isEmpty()) {
            return;
        }
        notReadBack.add(entry);
        unwrittenEntries.add(entry);
        try {
            while (!unwrittenEntries.isEmpty()) {
                journal.get().append(unwrittenEntries.peek());
                unwrittenEntries.remove();
            }
            if (isWriteFailing) {
                screen.showEvent(Page.of(Span.plain("Your progress is being saved again. None of it was lost.")));
            }
            isWriteFailing = false;
        } catch (IOException e) {
            if (!isWriteFailing) {
                screen.showEvent(Page.of(Span.warning(Message.of(
                        "Your progress cannot be written ({0}). You can continue, and it will be saved as soon as possible. If you exit before that, the unsaved progress is lost.",
                        String.valueOf(e.getMessage())))));
            }
            isWriteFailing = true;
        }
    }
}
