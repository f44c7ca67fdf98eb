package quorumbook.repl.grading.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.store.WriteFailures;

/** A result written by hand, a part after the other. */
public final class Handmade {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

    private final String learner;
    private final String exercise;
    private final List<CheckResult> checks = new ArrayList<>();
    private final List<String> limits = new ArrayList<>();
    private String title;
    private Optional<String> trouble = Optional.empty();
    private Blame blame = Blame.NOBODY;
    private String output = "";
    private String sandbox = "container";
    private String submitted = "5e3c0c9f21b7".repeat(5);
    private int missing;
    private long seed = 4711;
    private UUID attempt = new UUID(0, 1);

    public Handmade(String learner, String exercise) {
        this.learner = learner;
        this.exercise = exercise;
        this.title = "About " + exercise;
    }

    /** With the points of a course that has no rubric, whose checks are all of progress. */
    static List<Scored> scored(AttemptResult... results) {
        return Stream.of(results).map(Rubric.defaults(Map.of())::scored).toList();
    }

    Handmade titled(String words) {
        title = words;
        return this;
    }

    public Handmade pass(String id) {
        return check(id, Outcome.PASS, "it was seen", "", "", "", List.of());
    }

    public Handmade fail(String id, String expected, String actual, Integer... events) {
        return check(id, Outcome.FAIL, "", expected, actual, "zk ls /", List.of(events));
    }

    public Handmade unknown(String id, String why) {
        return check(id, Outcome.UNKNOWN, why, "", "", "/reset and try again", List.of());
    }

    Handmade skipped(String id, String why) {
        return check(id, Outcome.SKIPPED, why, "", "", "", List.of());
    }

    private Handmade check(
            String id, Outcome verdict, String why, String expected, String actual, String see, List<Integer> events) {
        checks.add(new CheckResult(
                id,
                id.replace('-', ' '),
                verdict,
                why,
                expected,
                actual,
                see,
                verdict == Outcome.FAIL ? Optional.of("look at\n`zk ls <b>` *again*") : Optional.empty(),
                Optional.empty(),
                events));
        return this;
    }

    public Handmade trouble(Blame whose, String words) {
        trouble = Optional.of(words);
        blame = whose;
        return this;
    }

    public Handmade submitted(String sha256) {
        submitted = sha256;
        return this;
    }

    public Handmade seed(long value) {
        seed = value;
        return this;
    }

    public Handmade attempt(UUID id) {
        attempt = id;
        return this;
    }

    public Handmade limit(String words) {
        limits.add(words);
        return this;
    }

    Handmade printed(String words) {
        output = words;
        return this;
    }

    Handmade sandbox(String words) {
        sandbox = words;
        return this;
    }

    public Handmade missing(int count) {
        missing = count;
        return this;
    }

    public AttemptResult done() {
        return done(0);
    }

    /** @param minutes after noon */
    AttemptResult done(int minutes) {
        return new AttemptResult(
                learner,
                exercise,
                title,
                attempt.toString(),
                seed,
                submitted,
                NOON.plus(Duration.ofMinutes(minutes)),
                Duration.ofMillis(1240),
                new Engine("0.1.0", "3.9.5", "4.3.1", "3.9.2", "processes", sandbox, "17.0.19"),
                trouble,
                blame,
                limits,
                checks.size() + missing,
                checks,
                output,
                false,
                false);
    }

    /** Marks the checks so far as those of an exercise with partial credit. */
    Handmade withShares() {
        checks.replaceAll(check -> check.withShares(Optional.of(1)));
        return this;
    }

    /** Every exercise has a column, learners are shown by their keys, and no code is shown. */
    public static List<Path> writePages(
            Path out,
            List<Scored> results,
            Function<AttemptResult, Optional<History>> histories,
            Optional<KnownMistakes> known)
            throws IOException {
        List<String> order =
                Catalogue.labs().stream().map(lab -> lab.id().toString()).toList();
        Set<String> all = results.stream().map(each -> each.result().exercise()).collect(Collectors.toSet());
        ClassInfo info = new ClassInfo(order, all, Map.of(), List.of(), List.of(), Map.of());
        return writePages(out, results, info, result -> new Stored(histories.apply(result), Optional.empty()), known);
    }

    static List<Path> writePages(
            Path out,
            List<Scored> results,
            ClassInfo info,
            Function<AttemptResult, Stored> stored,
            Optional<KnownMistakes> known) {
        WriteFailures failures = new WriteFailures();
        List<Path> files = new ReportPages(out, stored, known, failures).write(results, info, Progress.NONE);
        assertThat(failures.messages()).isEmpty();
        return files;
    }
}
