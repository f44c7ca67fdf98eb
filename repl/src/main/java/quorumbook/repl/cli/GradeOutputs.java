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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import quorumbook.labs.Report;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.gradebook.Assigned;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.gradebook.MoodleFeedback;
import quorumbook.repl.grading.report.ClassInfo;
import quorumbook.repl.grading.report.KnownMistakes;
import quorumbook.repl.grading.report.ReportPages;
import quorumbook.repl.grading.report.Stored;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.run.LimitNotes;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.VerdictTable;
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.i18n.Translator;

/** What is written beside the receipts once a run is over: the table of verdicts, the pages, the formats asked for. */
record GradeOutputs(Path out, Store store, Book book, FormatOption.Chosen formats, Rubric rubric, GradeClass group) {
    /**
     * @param files those that a person would open, the page of the class first
     * @param notes what to know before a file is imported
     * @param wantsAPerson whether a submission is unmatched or any points are open, also those of an earlier run
     * @param findings the remarks that follow from the grades
     */
    record Written(
            ClassGrades grades,
            GradebookFormat.Exercises exercises,
            List<Path> files,
            List<String> notes,
            List<String> findings,
            boolean wantsAPerson) {}

    /** Is told the name of each step that begins, and returns what counts its progress. */
    @FunctionalInterface
    interface Steps {
        Progress begin(String step);
    }

    Written write(List<AttemptResult> stored, List<String> remarks, Steps steps) throws IOException {
        List<String> notes = new ArrayList<>();
        List<AttemptResult> results = group.term().equals(Term.NONE) ? stored : namedOnly(stored, notes);
        ClassGrades grades = ClassGrades.of(results, group.people(), group.scoring(rubric, store));
        GradebookFormat.Exercises exercises = exercises(results);
        List<String> changed = new GradeNotes(grades).changedSinceOverride();
        List<String> findings = new ArrayList<>(changed);
        steps.begin("comparing the programs");
        findings.addAll(new GradeNotes(grades).samePrograms(book, store));
        group.overrides().exercises().stream()
                .filter(id -> !exercises.assigned().contains(id))
                .forEach(
                        id -> findings.add(Message.of("The overrides of {0} count once that exercise is graded.", id)));
        ClassInfo info = new ClassInfo(
                exercises.assigned(),
                Set.copyOf(exercises.assigned()),
                grades.names(),
                Stream.concat(findings.stream(), remarks.stream()).toList(),
                exercises.assignments());
        List<Path> files = files(grades, exercises, info, notes, steps);
        long open = grades.open();
        if (open > 0) {
            notes.add("Points are open in %d of the results; %s says why. You can set them in %s."
                    .formatted(open, files.get(0), out.resolve(Overrides.FILE)));
        }
        return new Written(
                grades, exercises, files, notes, findings, group.hasUnmatched() || open > 0 || !changed.isEmpty());
    }

    /** With a term, what a run without it has graded besides the assignments changes no total. */
    private List<AttemptResult> namedOnly(List<AttemptResult> stored, List<String> notes) throws IOException {
        List<String> named = NamedExercises.in(out);
        List<String> others = stored.stream()
                .filter(each ->
                        !named.contains(each.exercise()) && !each.submitted().isEmpty())
                .map(AttemptResult::exercise)
                .distinct()
                .sorted()
                .toList();
        if (!others.isEmpty()) {
            notes.add(Message.of(
                    "A run without --term has also graded {0}. To include that work, name it with --assignment or --exercise.",
                    GradeNotes.some(others)));
        }
        return stored.stream().filter(each -> named.contains(each.exercise())).toList();
    }

    private List<Path> files(
            ClassGrades grades, GradebookFormat.Exercises exercises, ClassInfo info, List<String> notes, Steps steps)
            throws IOException {
        List<Scored> scored = grades.results();
        List<Path> files = new ArrayList<>();
        try (Translator.Scope ignored = book.translator().selectForThread()) {
            files.add(pages(scored, info, steps.begin("writing the pages")));
            steps.begin("writing the tables");
            MoodleFeedback.write(
                            out,
                            grades,
                            exercises.current(),
                            entry -> ReportPages.handOut(
                                    entry.of(exercises.current()).toList(), info, this::stored))
                    .ifPresent(files::add);
        }
        files.add(VerdictTable.write(out, scored.stream().map(Scored::result).toList()));
        for (Format format : formats.results()) {
            steps.begin(Message.of("writing the format {0}", format.name()));
            // A file for each attempt would fill the screen.
            Path folder = out.resolve(format.name());
            List<Path> written = format.write(folder, scored, exercises.totals());
            Leftovers.remove(folder, written);
            files.add(written.size() == 1 ? written.get(0) : folder);
        }
        for (GradebookFormat format : formats.gradebooks()) {
            steps.begin(Message.of("writing the format {0}", format.name()));
            Path folder = out.resolve(format.name());
            GradebookFormat.Written written = format.write(folder, grades, exercises);
            Leftovers.remove(folder, List.of(written.file()));
            files.add(written.file());
            written.notes().forEach(note -> notes.add(format.name() + ": " + note));
        }
        return files;
    }

    private GradebookFormat.Exercises exercises(List<AttemptResult> results) throws IOException {
        Set<String> named = new HashSet<>(NamedExercises.in(out));
        named.addAll(rubric.listed());
        named.addAll(group.overrides().exercises());
        Set<String> shown = Assigned.among(
                results.stream()
                        .filter(each -> group.people().owner(each.learner()).isPresent())
                        .toList(),
                named);
        List<String> assigned = Stream.concat(Exercises.ids(Exercises.all(book)).stream(), shown.stream())
                .filter(shown::contains)
                .distinct()
                .toList();
        return new GradebookFormat.Exercises(
                assigned,
                group.exercises().isEmpty()
                        ? assigned
                        : assigned.stream().filter(group.exercises()::contains).toList(),
                group.term().assignments().stream()
                        .filter(each -> shown.containsAll(each.exercises()))
                        .map(Assignment::total)
                        .toList());
    }

    private Path pages(List<Scored> results, ClassInfo info, Progress progress) throws IOException {
        int shown = (int) results.stream()
                .filter(each -> info.assigned().contains(each.result().exercise()))
                .count();
        AtomicInteger done = new AtomicInteger();
        Path answers = Places.ofThisUser().home().resolve("answers");
        Optional<KnownMistakes> own =
                book.course().flatMap(course -> known(course.root().resolve("answers")));
        List<Path> pages = ReportPages.write(
                out,
                results,
                info,
                result -> {
                    progress.reached(done.getAndIncrement(), shown);
                    return stored(result);
                },
                known(answers)
                        .map(builtIn -> own.map(builtIn::and).orElse(builtIn))
                        .or(() -> own));
        Leftovers.remove(out.resolve(ReportPages.LEARNERS), pages.subList(1, pages.size()));
        return pages.get(0);
    }

    Stored stored(AttemptResult result) {
        if (result.submitted().isEmpty()) {
            return Stored.NOTHING;
        }
        try {
            return store.receipt(result.attempt())
                    .map(receipt -> stored(result, receipt))
                    .orElse(Stored.NOTHING);
        } catch (IOException e) {
            // The verdict can be shown without the receipt.
            return Stored.NOTHING;
        }
    }

    private Stored stored(AttemptResult result, Receipt receipt) {
        Optional<History> history = receipt.history().flatMap(GradeOutputs::history);
        return new Stored(
                history,
                receipt.submission(),
                history.filter(any -> !book.translator().isEnglish())
                        .map(each -> Results.translatable(book, LessonId.of(result.exercise()), each))
                        .orElse(Map.of()),
                note -> LimitNotes.translatable(note, receipt.submission().orElse(""), ReplayCli.limits(receipt)),
                history.filter(any -> result.verdict() != Outcome.PASS)
                        .flatMap(
                                each -> book.lab(LessonId.of(result.exercise())).map(lab -> Report.of(lab, each))));
    }

    /** The result's checks, with templates where its history still gives the same texts. */
    List<CheckResult> translatableChecks(AttemptResult result) {
        Map<CheckResult, CheckResult> translatable = stored(result)
                .history()
                .map(history -> Results.translatable(book, LessonId.of(result.exercise()), history))
                .orElse(Map.of());
        return result.checks().stream()
                .map(check -> Stored.withTemplates(check, translatable))
                .toList();
    }

    List<String> translatableLimits(AttemptResult result) {
        return result.limits().isEmpty()
                ? List.of()
                : result.limits().stream()
                        .map(stored(result).translatableLimit())
                        .toList();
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
