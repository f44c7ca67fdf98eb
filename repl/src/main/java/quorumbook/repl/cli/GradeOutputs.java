package quorumbook.repl.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.repl.desk.Book;
import quorumbook.repl.desk.Places;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.report.KnownMistakes;
import quorumbook.repl.grading.report.ReportPages;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.run.VerdictTable;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.Store;

/** What is written beside the receipts once a run is over: the table of verdicts, the pages, the formats asked for. */
record GradeOutputs(Path out, Store store, Book book, List<Format> formats, Rubric rubric) {
    /** Returns the files that a person would open, the page of the class first. */
    List<Path> write(List<AttemptResult> results) throws IOException {
        List<Path> files = new ArrayList<>();
        List<Scored> scored = results.stream().map(rubric::scored).toList();
        files.add(pages(scored));
        files.add(VerdictTable.write(out, results));
        for (Format format : formats) {
            // A file for each attempt would fill the screen.
            Path folder = out.resolve(format.name());
            List<Path> written = format.write(folder, scored);
            Leftovers.remove(folder, written);
            files.add(written.size() == 1 ? written.get(0) : folder);
        }
        return files;
    }

    private Path pages(List<Scored> results) throws IOException {
        Path answers = Places.ofThisUser().home().resolve("answers");
        Optional<KnownMistakes> own =
                book.course().flatMap(course -> known(course.root().resolve("answers")));
        List<Path> pages = ReportPages.write(
                out,
                results,
                this::history,
                known(answers)
                        .map(builtIn -> own.map(builtIn::and).orElse(builtIn))
                        .or(() -> own),
                Exercises.ids(Exercises.all(book)));
        Leftovers.remove(out.resolve(ReportPages.LEARNERS), pages.subList(1, pages.size()));
        return pages.get(0);
    }

    private Optional<History> history(AttemptResult result) {
        try {
            Optional<Path> file = store.receipt(result.attempt()).flatMap(Receipt::history);
            return file.isPresent() ? Optional.of(HistoryFile.read(file.get()).history()) : Optional.empty();
        } catch (IOException e) {
            // A page without its timeline is better than no page.
            return Optional.empty();
        }
    }

    /** The names of wrong answers, where answers are installed beside the program. */
    static Optional<KnownMistakes> known(Path answers) {
        try {
            return Files.isDirectory(answers) ? Optional.of(KnownMistakes.in(answers)) : Optional.empty();
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // Pages on which no mistake has a name are better than no pages, after a night of grading.
            return Optional.empty();
        }
    }
}
