package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.format.VerdictTable;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.gradebook.MoodleFeedback;
import quorumbook.repl.grading.report.ClassInfo;
import quorumbook.repl.grading.report.KnownMistakes;
import quorumbook.repl.grading.report.ReportPages;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.store.WriteFailures;
import quorumbook.repl.i18n.Translator;

/**
 * Keeps the pages, tables and exports of a grades folder up to date with the points. Each output has its own lock, so that a download does
 * not wait for other files. The points are fetched while that lock is held, so that older points never replace newer points.
 */
public final class GradeOutputs {
    private final Path out;
    private final StoredAttempts attempts;
    private final WriteFailures failures = new WriteFailures();
    private final ReportPages pages;
    private final Map<String, Output> outputs = new ConcurrentHashMap<>();
    /** The files written for course sites, by the name of the format. */
    private final Map<String, List<SiteFiles.SiteFile>> siteFiles = new ConcurrentSkipListMap<>();

    private volatile List<String> feedbackWarnings = List.of();

    /**
     * The result of writing all outputs.
     *
     * @param files the files of the formats that are not for a course site
     * @param steps instructions on which files to import into a course site
     * @param warnings what the teacher has to do about the files
     * @param isComplete false if a file could not be written
     */
    public record WriteResult(List<Path> files, List<String> steps, List<String> warnings, boolean isComplete) {}

    record Download(String name, byte[] content) {}

    private interface Writer {
        Optional<Path> write(ClassScores scores) throws IOException;
    }

    /** A file or folder that is written again when the points have changed, or when the teacher has moved it away. */
    private final class Output {
        private final Path path;
        private Optional<ClassScores> written = Optional.empty();
        private Optional<Path> file = Optional.empty();

        Output(String name) {
            path = out.resolve(name);
        }

        synchronized Optional<Path> writeIfOutdated(Supplier<ClassScores> currentScores, Writer writer) {
            ClassScores scores = currentScores.get();
            if (!written.equals(Optional.of(scores))
                    || file.filter(Files::notExists).isPresent()) {

                file = Optional.empty();
                written = failures.attempt(path, () -> file = writer.write(scores))
                        ? Optional.of(scores)
                        : Optional.empty();
            }
            return file;
        }
    }

    GradeOutputs(Path out, StoredAttempts attempts) {
        this.out = out;
        this.attempts = attempts;
        pages = new ReportPages(out, attempts::details, knownMistakes(attempts.content()), failures);
    }

    WriteResult write(Supplier<ClassScores> currentScores, GradeListener.Step step) {
        List<Path> exported = new ArrayList<>();
        // The exports are written first, so that the class report can warn of a failed export.
        for (String format : exports(currentScores.get()).wantedFormats()) {
            step.next(Message.of("writing the format {0}", format));
            export(format, currentScores)
                    .filter(any -> !siteFiles.containsKey(format))
                    .ifPresent(exported::add);
        }
        step.next("writing the tables");
        output(MoodleFeedback.FILE).writeIfOutdated(currentScores, this::writeMoodleFeedback);
        output(VerdictTable.FILE)
                .writeIfOutdated(
                        currentScores,
                        scores -> Optional.of(VerdictTable.write(
                                out,
                                scores.grades().results().stream()
                                        .map(Scored::result)
                                        .toList())));
        output(Remarks.FILE).writeIfOutdated(currentScores, this::writeRemarks);
        writePages(currentScores, step.next("writing the pages"));
        ClassScores scores = currentScores.get();
        return new WriteResult(
                exported,
                fromAdvice(scores, SiteAdvice::steps),
                Stream.concat(warnings(scores).stream(), siteWarnings(scores).stream())
                        .toList(),
                failures.messages().isEmpty());
    }

    private Optional<Path> writeRemarks(ClassScores scores) throws IOException {
        String text = Stream.of(scores.allRemarks(), siteWarnings(scores), fromAdvice(scores, SiteAdvice::allWarnings))
                .flatMap(List::stream)
                .distinct()
                .collect(Collectors.joining("\n", "", "\n"));
        return Optional.of(AtomicFiles.write(out.resolve(Remarks.FILE), text));
    }

    private <T> List<T> fromAdvice(ClassScores scores, Function<SiteAdvice, List<T>> part) {
        return siteFiles.values().stream()
                .filter(any -> !scores.changes().hasPendingLosses())
                .flatMap(files -> part.apply(new SiteAdvice(scores, files)).stream())
                .distinct()
                .toList();
    }

    private List<String> siteWarnings(ClassScores scores) {
        return Stream.concat(fromAdvice(scores, SiteAdvice::warnings).stream(), feedbackWarnings.stream())
                .toList();
    }

    List<String> describeChangedExports(ClassScores scores) {
        return fromAdvice(scores, each -> each.describeChanges(scores.changes().exercises()));
    }

    /** The files of the assignments whose points have changed, each as {@code FORMAT/NAME}. */
    List<String> changedFiles(ClassScores scores) {
        return fromAdvice(scores, SiteAdvice::changedFiles).stream()
                .map(file -> out.relativize(file).toString().replace('\\', '/'))
                .toList();
    }

    private Output output(String name) {
        return outputs.computeIfAbsent(name, Output::new);
    }

    private Optional<Path> export(String format, Supplier<ClassScores> currentScores) {
        return output(format).writeIfOutdated(currentScores, scores -> {
            if (!exports(scores).canWrite(format)) {
                siteFiles.remove(format);
                return Optional.empty();
            }
            Exports.Export export = exports(scores).write(format, out);
            if (export.siteFiles().isEmpty()) {
                siteFiles.remove(format);
            } else {
                siteFiles.put(format, export.siteFiles());
            }
            return Optional.of(export.path());
        });
    }

    private Optional<Path> writeMoodleFeedback(ClassScores scores) throws IOException {
        if (scores.changes().hasPendingLosses()) {
            return Optional.empty();
        }
        List<String> warnings = new ArrayList<>();
        try (Translator.Scope ignored = attempts.content().translator().selectForThread()) {
            return new FeedbackZips(scores, info(scores), attempts).write(out, warnings::add);
        } finally {
            feedbackWarnings = warnings;
        }
    }

    private synchronized void writePages(Supplier<ClassScores> currentScores, Progress progress) {
        ClassScores scores = currentScores.get();
        Path folder = out.resolve(ReportPages.LEARNERS);
        try (Translator.Scope ignored = attempts.content().translator().selectForThread()) {
            List<Path> files = pages.write(scores.shownResults(), info(scores), progress);
            failures.attempt(folder, () -> Leftovers.remove(folder, files.subList(1, files.size())));
        }
    }

    /** @throws IllegalArgumentException if that page cannot be rewritten with the current points */
    void rewritePage(Path page, Supplier<ClassScores> currentScores) {
        writePages(currentScores, Progress.NONE);
        failures.of(page).ifPresent(message -> {
            throw new IllegalArgumentException(message);
        });
    }

    /**
     * Creates the file in a temporary folder, because the teacher may have edited the copy in the grades folder, or have it open.
     *
     * @param name a format, or one of the {@link #changedFiles}
     */
    Download download(String name, Supplier<ClassScores> currentScores) throws IOException {
        String format = name.replaceFirst("/.*", "");
        export(format, currentScores);
        Path folder = Files.createTempDirectory("quorumbook-download");
        try {
            Path main = exports(currentScores.get()).write(format, folder).path();
            Path written = name.equals(format) ? main : folder.resolve(name);
            Path file = Files.isDirectory(written) ? written.resolve("gradebook.csv") : written;
            return new Download(format + "-" + file.getFileName(), Files.readAllBytes(file));
        } finally {
            Folders.delete(folder);
        }
    }

    ReportPages pages() {
        return pages;
    }

    Exports exports(ClassScores scores) {
        return new Exports(scores.request(), scores, attempts);
    }

    ClassInfo info(ClassScores scores) {
        GradebookFormat.Exercises exercises = scores.exercises();
        return new ClassInfo(
                exercises.assigned(),
                Set.copyOf(exercises.assigned()),
                scores.grades().names(),
                scores.remarks(),
                exercises.assignments(),
                scores.marks(),
                Stream.of(
                                scores.changes().sentences(),
                                warnings(scores),
                                fromAdvice(scores, SiteAdvice::describeOtherChangedAssignments))
                        .flatMap(List::stream)
                        .toList(),
                new ImportList(scores.gradeClass()).all());
    }

    /** Returns a warning for each file that does not have the current points. */
    List<String> warnings(ClassScores scores) {
        return Stream.concat(exports(scores).outdatedFileWarnings().stream(), failures.messages().stream())
                .toList();
    }

    /** Returns the instructions and warnings that the teacher should read before importing a file into a course site. */
    List<String> notes(ClassScores scores) {
        return Stream.of(
                        fromAdvice(scores, SiteAdvice::steps),
                        siteWarnings(scores),
                        fromAdvice(scores, SiteAdvice::allWarnings))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    private static Optional<KnownMistakes> knownMistakes(CourseContent courseContent) {
        Path answers = Places.ofThisUser().home().resolve("answers");
        Optional<KnownMistakes> own = courseContent
                .customFolder()
                .flatMap(course -> knownMistakes(course.root().resolve("answers")));
        return knownMistakes(answers)
                .map(builtIn -> own.map(builtIn::and).orElse(builtIn))
                .or(() -> own);
    }

    /** Loads the known wrong answers, with which reports identify a learner's mistake. Empty if that folder has no usable answers. */
    static Optional<KnownMistakes> knownMistakes(Path answers) {
        try {
            return Files.isDirectory(answers) ? Optional.of(KnownMistakes.in(answers)) : Optional.empty();
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // Continue without known mistakes: after hours of grading, pages that name no mistakes are better than no
            // pages.
            return Optional.empty();
        }
    }
}
