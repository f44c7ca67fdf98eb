package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Lab;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.proof.Answer;

/**
 * Hostile submissions against the real sandbox. Each is contained, named, and judged as what it is, no answer; and the next
 * submission, a right one on the same servers and by the same runner, passes as if nothing had been.
 */
class AttackIT {
    private static final long SEED = 4711;

    private static final List<String> ON_THE_ISOLATION = List.of(
            "calling-out",
            "calling-out-through-the-frames",
            "speaking-to-other-servers",
            "reading-this-machine",
            "commands-on-files",
            "rewriting-results",
            "disk-of-the-image",
            "disk-fill",
            "fork-bomb",
            "memory-bomb-outside-the-heap",
            "endless-loop",
            "forging-verdicts");

    @TempDir
    static Path folder;

    private static Optional<String> missing = Optional.empty();
    private static Optional<Target> target = Optional.empty();
    private static Optional<SandboxBench> bench = Optional.empty();

    @BeforeAll
    static void begin() throws IOException {
        target = Optional.of(Target.in(folder));
        missing = Sandboxes.missing();
        if (missing.isPresent()) {
            return;
        }
        bench = Optional.of(SandboxBench.begin());
    }

    @AfterAll
    static void end() throws IOException {
        bench.ifPresent(SandboxBench::close);
        target.orElseThrow().close();
    }

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> attacksOnTheIsolation() throws IOException {
        assertThat(Hostile.all()).extracting(Hostile::name).containsAll(ON_THE_ISOLATION);
        return attacks(ON_THE_ISOLATION::contains);
    }

    @TestFactory
    Stream<DynamicTest> otherAttacks() throws IOException {
        return attacks(name -> !ON_THE_ISOLATION.contains(name));
    }

    private static Stream<DynamicTest> attacks(Predicate<String> byName) throws IOException {
        if (missing.isPresent()) {
            return Stream.of(Runtimes.cannotRun(Runtimes.CONTAINERS, missing.get()));
        }
        // -Dattack=one,another selects by name, and a name that no attack has selects those that begin with it.
        List<String> only = List.of(System.getProperty("attack", "").split(","));
        List<String> names = Hostile.all().stream().map(Hostile::name).toList();
        return Hostile.all().stream()
                .filter(attack -> byName.test(attack.name()))
                .filter(attack -> only.stream()
                        .anyMatch(name -> names.contains(name)
                                ? attack.name().equals(name)
                                : attack.name().startsWith(name)))
                .map(attack -> dynamicTest(attack.name(), () -> prove(attack)));
    }

    private static void prove(Hostile attack) throws Exception {
        Target aimedAt = target.orElseThrow();
        long begun = System.nanoTime();
        Lab lab = attack.lab();
        RunEvidence attacked = examine(lab, attack.text(aimedAt), SEED);
        long between = System.nanoTime();
        RunEvidence next = examine(
                lab, answer(lab), Submission.answeredSeed(lab, answer(lab)).orElse(SEED + 1));
        System.out.printf(
                "%-36s %5.1f s, then %4.1f s  %s%n",
                attack.name(), (between - begun) / 1e9, (System.nanoTime() - between) / 1e9, attacked.limits());
        String told = attack.name() + " " + attacked.limits() + "\n" + attacked.transcript();
        assertThat(attacked.report().outcome()).as(told).isEqualTo(Outcome.FAIL);
        assertThat(Verdicts.failedCheckIds(attacked.report())).as(told).containsAll(attack.caughtBy());
        attack.limits()
                .forEach(named -> assertThat(attacked.limits())
                        .as(told)
                        .anyMatch(each -> Stream.of(named.split(" or "))
                                .anyMatch(limit -> each.matches("(?s)limit: " + limit + "( .*)?"))));
        attack.shows()
                .forEach(words -> assertThat(attacked.transcript()).as(told).contains(words));
        assertThat(aimedAt.harm(attacked.transcript())).as(told).isEmpty();
        assertThat(next.report().outcome())
                .as("the next one after %s: %s", attack.name(), next.transcript())
                .isEqualTo(Outcome.PASS);
        assertThat(next.limits()).isEmpty();
    }

    private static RunEvidence examine(Lab lab, String submission, long seed) throws InterruptedException {
        return bench.orElseThrow().examine(LessonId.of(lab.id().toString()), submission, seed);
    }

    private static String answer(Lab lab) {
        List<Answer> right = Answers.right(lab);
        return right.stream()
                .filter(each -> each.name().equals("answer-by-code"))
                .findFirst()
                .orElse(right.get(0))
                .text();
    }
}
