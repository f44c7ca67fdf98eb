package quorumbook.repl.cli;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import quorumbook.labs.kit.Message;
import quorumbook.labs.machine.Platform;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.DueTime;
import quorumbook.repl.grading.batch.GradeClass;
import quorumbook.repl.grading.batch.GradeRequest;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** The option {@code --term} of {@code grade}, which names the file of an academic term's assignments, and the related options. */
final class TermOption {
    @Option(
            names = "--term",
            paramLabel = "FILE",
            description =
                    "The assignments with their due times, late rules and extensions, as YAML. Those that were due and the next one are graded.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--assignment",
            paramLabel = "NAME",
            description = "Only the exercises of this assignment of --term.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--release",
            description = "Let the classroom's learners see their grades of --assignment with /feedback.")
    private boolean release;

    @Option(
            names = "--confirm-due-times",
            description = "Let --release go on although most work arrived months after it was due.")
    private boolean dueTimesConfirmed;

    private Optional<Path> termFile = Optional.empty();

    List<String> assignments() {
        return names;
    }

    Optional<Path> file() {
        return file;
    }

    /** Reads the term from {@code termFile}: the file given as an option, or the file that the grades folder remembers. */
    Term read(CourseContent content, Optional<Path> termFile) {
        this.termFile = termFile;
        if (termFile.isEmpty() && !names.isEmpty()) {
            throw new IllegalArgumentException("--assignment needs --term FILE, which lists the assignments.");
        }
        if (release && names.isEmpty()) {
            throw new IllegalArgumentException("Say what --release is for: add --term FILE --assignment NAME.");
        }
        return termFile.map(each -> Term.read(each, content.exerciseIds())).orElse(Term.NONE);
    }

    /** The exercises to grade: those given with {@code --exercise}, and those of the chosen assignments. Empty means the whole course. */
    List<String> exercises(Term term, List<String> givenExercises) {
        List<Assignment> assignments =
                asOf(givenExercises).map(term::pastAndCurrent).orElseGet(() -> named(term));
        return Stream.concat(givenExercises.stream(), assignments.stream().flatMap(each -> each.exercises().stream()))
                .toList();
    }

    /** The current time if the assignments are chosen by date, and empty if the command names assignments or exercises. */
    Optional<Instant> asOf(List<String> givenExercises) {
        return names.isEmpty() && givenExercises.isEmpty() ? Optional.of(Instant.now()) : Optional.empty();
    }

    /** Returns the exception's message with the commands to run instead, which repeat the other options of this command. */
    static String explain(GradeRequest.UnclearException unclear, ParseResult parsed, List<Path> submissions) {
        List<String> options = new ArrayList<>(parsed.originalArgs());
        options.remove("grade");
        for (int i = options.size() - 1; i >= 0; i--) {
            if (options.get(i).matches("(?s)--(assignment|exercise)(=.*)?")) {
                options.subList(i, options.get(i).contains("=") ? i + 1 : i + 2).clear();
            }
        }
        if (!submissions.isEmpty()) {
            parsed.matchedPositional(0).originalStringValues().forEach(options::remove);
        }
        StringBuilder text = new StringBuilder(
                unclear.getMessage() + "\nNothing is written. Check the name after --assignment, and run:");
        unclear.runs()
                .forEach((paths, assignment) -> text.append(Stream.of(
                                paths.stream().filter(submissions::contains).map(Path::toString),
                                Stream.of("--assignment", assignment.name()),
                                options.stream())
                        .flatMap(words -> words)
                        .map(ShellWord::of)
                        .collect(Collectors.joining(" ", "\n  " + Platform.LAUNCHER + " grade ", ""))));
        return text.toString();
    }

    List<Assignment> toRelease(Term term) {
        return release ? named(term) : List.of();
    }

    /**
     * Returns a warning for each assignment whose due time is probably left over from an earlier academic term, unless
     * {@code --confirm-due-times} was given.
     */
    List<String> monthsLateWarnings(List<Assignment> assignments, GradeClass gradeClass) {
        return assignments.stream()
                .filter(each -> !dueTimesConfirmed && each.isMonthsLate(gradeClass.firstArrivals(each)))
                .map(each -> Message.of(
                        "--term: Most work for {0} arrived months after it was due, at {1}. Check the year and month in {2}.",
                        each.name(), DueTime.format(each.due()), termFile.orElseThrow()))
                .toList();
    }

    /** Stops {@code --release} before it publishes grades that depend on a due time which {@link #monthsLateWarnings} reports. */
    void requireLikelyDueTimes(Term term, GradeClass gradeClass) {
        List<String> warnings = monthsLateWarnings(toRelease(term), gradeClass);
        if (!warnings.isEmpty()) {
            throw new GradeRequest.InvalidException(
                    warnings.get(0) + " Nothing is released. If the time is right, add --confirm-due-times.");
        }
    }

    /** Returns a table of the parsed due times. Extensions are listed for the assignments that have an exercise of {@code graded}. */
    static Page dueTimes(Term term, List<String> graded) {
        List<List<Span>> rows = new ArrayList<>();
        for (Assignment each : term.assignments()) {
            String lateRuleText = each.late().text();
            rows.add(
                    List.of(Span.plain(each.name()), Span.plain(DueTime.format(each.due())), Span.plain(lateRuleText)));
            if (!Collections.disjoint(each.exercises(), graded)) {
                each.extensions()
                        .forEach(extension -> rows.add(List.of(
                                Span.faint("for " + extension.student()),
                                Span.faint(DueTime.format(extension.due())),
                                Span.faint(lateRuleText))));
            }
        }
        return rows.isEmpty()
                ? Page.empty()
                : Page.builder()
                        .table(List.of("assignment", "due", "late work loses"), rows)
                        .gap()
                        .build();
    }

    private List<Assignment> named(Term term) {
        return names.stream()
                .map(name -> named(name, term, termFile.orElseThrow()))
                .toList();
    }

    /** Finds the assignment by name. {@code file} is the term's file, for the error message. */
    static Assignment named(String name, Term term, Path file) {
        return term.assignments().stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(Message.of(
                        "{0} has no assignment '{1}'. It has {2}.",
                        file,
                        name,
                        term.assignments().stream().map(Assignment::name).toList())));
    }
}
