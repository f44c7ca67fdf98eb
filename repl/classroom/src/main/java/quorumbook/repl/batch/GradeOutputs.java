package quorumbook.repl.batch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.format.VerdictTable;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.gradebook.MoodleFeedback;
import quorumbook.repl.grading.report.ClassInfo;
import quorumbook.repl.grading.report.KnownMistakes;
import quorumbook.repl.grading.report.ReportPages;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.i18n.Translator;

/** What is written beside the receipts once a run is over: the table of verdicts, the pages, the formats asked for. */
public record GradeOutputs(GradeRequest request, StoredAttempts attempts) {

    /**
     * @param files those that a person would open, the page of the class first
     * @param notes what to know before a file is imported
     */
    public record Written(List<Path> files, List<String> notes) {}

    Exports exports(ClassScores scores) {
        return new Exports(request, scores, attempts);
    }

    ClassInfo info(ClassScores scores, List<String> remarks) {
        GradebookFormat.Exercises exercises = scores.exercises();
        return new ClassInfo(
                exercises.assigned(),
                Set.copyOf(exercises.assigned()),
                scores.grades().names(),
                Stream.concat(scores.findings().stream(), remarks.stream()).toList(),
                exercises.assignments(),
                scores.marks(),
                exports(scores).outdated());
    }

    Written write(ClassScores scores, List<String> remarks, GradeListener.Step step) throws IOException {
        List<Path> files = new ArrayList<>(writeReports(scores, remarks, step));
        List<String> ofExports = new ArrayList<>();
        files.addAll(exports(scores).writeAll(ofExports::add, step).values());
        return new Written(files, notes(scores, ofExports));
    }

    List<String> notes(ClassScores scores, List<String> ofExports) {
        List<String> notes = new ArrayList<>(scores.notes());
        notes.addAll(ofExports);
        long open = scores.grades().open();
        long unknown = scores.grades().results().stream()
                .filter(each ->
                        each.isForAPerson() && !each.result().submitted().isEmpty())
                .count();
        if (unknown > 0) {
            notes.add(
                    "To judge the unknown results again (%d), repeat this command when the machine is less busy. If a result was unknown twice for the same reason, add --rejudge."
                            .formatted(unknown));
        }
        if (open > 0) {
            notes.add("Points are open in %d of the results; %s says why. You can set them in %s."
                    .formatted(
                            open,
                            request.out().resolve(ReportPages.INDEX),
                            request.out().resolve(Overrides.FILE)));
        }
        notes.addAll(exports(scores).outdated());
        return notes;
    }

    /** Writes everything but the formats of {@link Exports}. */
    List<Path> writeReports(ClassScores scores, List<String> remarks, GradeListener.Step step) throws IOException {
        ClassInfo info = info(scores, remarks);
        Path out = request.out();
        ClassGrades grades = scores.grades();
        GradebookFormat.Exercises exercises = scores.exercises();
        List<Scored> scored = grades.results();
        List<Path> files = new ArrayList<>();
        try (Translator.Scope ignored = request.book().translator().selectForThread()) {
            files.add(pages(scored, info, step));
            step.next("writing the tables");
            MoodleFeedback.write(
                            out,
                            grades,
                            exercises.current(),
                            entry -> ReportPages.handOut(
                                    entry.of(exercises.current()).toList(), info, attempts::stored))
                    .ifPresent(files::add);
        }
        files.add(VerdictTable.write(out, scored.stream().map(Scored::result).toList()));
        return files;
    }

    private Path pages(List<Scored> results, ClassInfo info, Progress progress) throws IOException {
        int shown = (int) results.stream()
                .filter(each -> info.assigned().contains(each.result().exercise()))
                .count();
        AtomicInteger done = new AtomicInteger();
        List<Path> pages = ReportPages.write(
                request.out(),
                results,
                info,
                result -> {
                    progress.reached(done.getAndIncrement(), shown);
                    return attempts.stored(result);
                },
                known());
        Leftovers.remove(request.out().resolve(ReportPages.LEARNERS), pages.subList(1, pages.size()));
        return pages.get(0);
    }

    Optional<KnownMistakes> known() {
        Path answers = Places.ofThisUser().home().resolve("answers");
        Optional<KnownMistakes> own =
                request.book().course().flatMap(course -> known(course.root().resolve("answers")));
        return known(answers)
                .map(builtIn -> own.map(builtIn::and).orElse(builtIn))
                .or(() -> own);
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
