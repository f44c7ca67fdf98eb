package quorumbook.repl.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.history.History;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.gradebook.Assigned;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.report.ClassInfo;
import quorumbook.repl.grading.report.KnownMistakes;
import quorumbook.repl.grading.report.ReportPages;
import quorumbook.repl.grading.report.Stored;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.VerdictTable;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.i18n.Translator;

/** What is written beside the receipts once a run is over: the table of verdicts, the pages, the formats asked for. */
record GradeOutputs(Path out, Store store, Book book, FormatOption.Chosen formats, Rubric rubric, GradeClass group) {
    /**
     * @param files those that a person would open, the page of the class first
     * @param notes what to know before a file is imported
     * @param wantsAPerson whether a submission is unmatched or any points are open, also those of an earlier run
     */
    record Written(List<Path> files, List<String> notes, boolean wantsAPerson) {}

    Written write(List<AttemptResult> results, List<String> remarks) throws IOException {
        ClassGrades grades = ClassGrades.of(results, group.learners(), group.matching(), rubric);
        List<Scored> scored = grades.results();
        Set<String> named = new HashSet<>(group.exercises());
        named.addAll(rubric.listed());
        ClassInfo info = new ClassInfo(
                Exercises.ids(Exercises.all(book)), Assigned.among(results, named), grades.names(), remarks);
        List<Path> files = new ArrayList<>();
        try (Translator.Scope ignored = book.translator().selectForThread()) {
            files.add(pages(scored, info));
        }
        files.add(VerdictTable.write(out, scored.stream().map(Scored::result).toList()));
        for (Format format : formats.results()) {
            // A file for each attempt would fill the screen.
            Path folder = out.resolve(format.name());
            List<Path> written = format.write(folder, scored);
            Leftovers.remove(folder, written);
            files.add(written.size() == 1 ? written.get(0) : folder);
        }
        List<String> notes = new ArrayList<>();
        for (GradebookFormat format : formats.gradebooks()) {
            Path folder = out.resolve(format.name());
            GradebookFormat.Written written = format.write(folder, grades, exercises(info));
            Leftovers.remove(folder, List.of(written.file()));
            files.add(written.file());
            written.notes().forEach(note -> notes.add(format.name() + ": " + note));
        }
        long open = grades.open();
        if (open > 0) {
            notes.add("Points are open in %d of the results; %s says why.".formatted(open, files.get(0)));
        }
        return new Written(files, notes, group.hasUnmatched() || open > 0);
    }

    private GradebookFormat.Exercises exercises(ClassInfo info) {
        List<String> assigned = Stream.concat(
                        info.order().stream(), info.assigned().stream().sorted())
                .filter(info.assigned()::contains)
                .distinct()
                .toList();
        return new GradebookFormat.Exercises(
                assigned,
                group.exercises().isEmpty()
                        ? assigned
                        : assigned.stream().filter(group.exercises()::contains).toList());
    }

    private Path pages(List<Scored> results, ClassInfo info) throws IOException {
        Path answers = Places.ofThisUser().home().resolve("answers");
        Optional<KnownMistakes> own =
                book.course().flatMap(course -> known(course.root().resolve("answers")));
        List<Path> pages = ReportPages.write(
                out,
                results,
                info,
                this::stored,
                known(answers)
                        .map(builtIn -> own.map(builtIn::and).orElse(builtIn))
                        .or(() -> own));
        Leftovers.remove(out.resolve(ReportPages.LEARNERS), pages.subList(1, pages.size()));
        return pages.get(0);
    }

    private Stored stored(AttemptResult result) {
        if (result.submitted().isEmpty()) {
            return Stored.NOTHING;
        }
        try {
            return store.receipt(result.attempt())
                    .map(receipt ->
                            stored(result, receipt.history().flatMap(GradeOutputs::history), receipt.submission()))
                    .orElse(Stored.NOTHING);
        } catch (IOException e) {
            // The verdict can be shown without the receipt.
            return Stored.NOTHING;
        }
    }

    private Stored stored(AttemptResult result, Optional<History> history, Optional<String> submission) {
        return new Stored(
                history,
                submission,
                history.map(each -> Results.translatable(book, LessonId.of(result.exercise()), each))
                        .orElse(Map.of()));
    }

    private static Optional<History> history(Path file) {
        try {
            return Optional.of(Receipt.readHistory(file));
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
