package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.text.NotTextException;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.JavaSources;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Workbook;

/** Runs and judges a file each time it is saved, from the exercise's beginning: for those who have an editor of their own. */
final class WatchCommand implements CommandHandler<Workbook> {
    private static final Duration A_WHILE = Duration.ofHours(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        if (words.isEmpty()) {
            return Reply.refused("Which file? /watch my-answer.jsh");
        }
        workbook.session().exercise(); // says what to do where there is none
        Path file = words.path();
        if (Files.isDirectory(file)) {
            return Reply.refused(Message.of("{0} is a folder. /watch takes one file.", file));
        }
        Saved saved = new Saved(workbook, file);
        return Reply.runAll(saved::next);
    }

    /** The versions of a file, one after the other. */
    private static final class Saved {
        private final Workbook workbook;
        private final Path file;
        private String latest = "";
        private boolean unreadable;

        Saved(Workbook workbook, Path file) {
            this.workbook = workbook;
            this.file = file;
        }

        Optional<String> next() throws InterruptedException {
            do {
                if (!awaitChange()) {
                    return Optional.of(FailureOffer.COMMAND);
                }
            } while (!compiles());
            long lines = JavaSources.of(latest)
                    .filter(JavaSources::isMarked)
                    .map(sources -> sources.files().get(0).text())
                    .orElse(latest)
                    .lines()
                    .count();
            workbook.screen()
                    .show(Page.of(
                            Span.faint(Message.of("{0}, {1} lines, from the exercise's beginning:", file, lines))));
            workbook.navigator().reset();
            workbook.session().interpreters().files().add(file, latest);
            ResourceFolder.advice(file, latest).ifPresent(workbook.screen()::show);
            return Optional.of(latest + "\n/check\n");
        }

        /** An IDE saves half-written code by itself. That shows its errors, and does not reset the attempt. */
        private boolean compiles() throws InterruptedException {
            if (JavaSources.of(latest).filter(JavaSources::isMarked).isEmpty()) {
                return true;
            }
            workbook.session().awaitReady();
            String sources = new InputReader(workbook.session().interpreters()::isUnfinished)
                    .split(latest)
                    .get(0);
            Evaluation evaluation = workbook.session().interpreters().define(sources);
            if (evaluation.hadNoEffect()) {
                workbook.screen()
                        .show(Page.writing()
                                .verbatim(Tone.BAD, Texts.join("\n", evaluation.shown()))
                                .done());
            }
            return !evaluation.hadNoEffect();
        }

        /** Returns false if the learner first presses Enter for the page of the last failure. */
        private boolean awaitChange() throws InterruptedException {
            workbook.screen()
                    .busy(Message.of(
                            Files.exists(file)
                                    ? "watching {0}: save it to run it, Ctrl-C ends"
                                    : "there is no {0}: save it to run it, Ctrl-C ends",
                            file));
            Optional<String> unchanged = Optional.of(latest);
            Optional<String> seen = unchanged;
            while (seen.equals(unchanged)) {
                seen = Eventually.look(A_WHILE, BETWEEN_LOOKS, this::textUnlessEnter, now -> !now.equals(unchanged))
                        .value();
            }
            latest = seen.orElse(latest);
            return seen.isPresent();
        }

        private Optional<String> textUnlessEnter() {
            boolean opensPage = workbook.screen().takeEnter()
                    && workbook.lesson().offered().equals(Optional.of(FailureOffer.COMMAND));
            return opensPage ? Optional.empty() : Optional.of(text());
        }

        /** The one before while there is none, and while an editor is at it. */
        private String text() {
            try {
                String text = SolutionFiles.read(file);
                unreadable = false;
                return text.isBlank() ? latest : text;
            } catch (NotTextException e) {
                if (!unreadable) {
                    workbook.screen().busy(Message.of("{0}. Ctrl-C ends", e.problem(file.toString(), Message::of)));
                }
                unreadable = true;
                return latest;
            } catch (IOException e) {
                return latest;
            }
        }
    }
}
