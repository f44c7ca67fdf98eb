package quorumbook.answers;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.answers.LiveTest.Kind;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.history.History;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerRun;

/** Finds everything that runs on real servers and that CI does not run every time, with its estimated time. */
final class LiveTests {
    private static final Path SECONDS = Answers.FOLDER.resolve("src/test/resources/live-test-seconds.properties");
    private static final List<String> MODULES = List.of(
            "lessons",
            "labs/core",
            "labs/exercises",
            "repl/engine",
            "repl/workbook",
            "repl/grading",
            "repl/classroom",
            "repl/cli",
            "answers");

    /** The parts of these classes are listed one by one. */
    private static final Set<String> LISTED_IN_PARTS =
            Set.of("SmokeIT", "ProofIT", "AttackIT", "SandboxIT", "PointsIT");

    /** CI runs a class with one of these tags every time. */
    private static final Set<String> ALWAYS_RUN = Set.of("@Tag(\"smoke\")", "@Tag(\"ci\")");

    /** Answers run in two jobs. The estimates must not depend on the machine, or a choice could not be repeated. */
    private static final int JOBS = 2;

    private LiveTests() {}

    static List<LiveTest> all() throws IOException {
        Properties table = new Properties();
        try (Reader reader = Files.newBufferedReader(SECONDS)) {
            table.load(reader);
        }
        List<LiveTest> all = new ArrayList<>();
        for (Answer answer : Answers.all()) {
            if (!answer.failsOnlyExtended()) {
                Kind kind = answer.name().equals("answer") ? Kind.MODEL : Kind.ANSWER;
                all.add(answer(kind, Answers.withoutExtended(answer), table));
            }
            if (answer.isExtended()) {
                all.add(answer(Kind.EXTENDED, answer, table));
            }
        }
        for (Path source : platformTests()) {
            all.add(other(
                    Kind.PLATFORM, className(source), seconds(table, "platform", className(source)), relative(source)));
        }
        for (Hostile attack : Hostile.all()) {
            String file = relative(Hostile.FOLDER.resolve(attack.name() + ".jsh"));
            all.add(other(Kind.ATTACK, attack.name(), seconds(table, "attack", attack.name()), file));
        }
        for (Lab lab : Catalogue.labs()) {
            double seconds = SandboxIT.answers(lab).stream()
                    .map(Answers::withoutExtended)
                    .mapToDouble(LiveTests::recordedSeconds)
                    .sum();
            String name = lab.id().toString();
            all.add(other(Kind.SANDBOX, name, seconds + seconds(table, "sandbox", name), ""));
            if (PointsIT.covers(lab)) {
                all.add(other(Kind.POINTS, name, seconds(table, "points", name), ""));
            }
        }
        return all;
    }

    private static LiveTest answer(Kind kind, Answer answer, Properties table) {
        double seconds = (recordedSeconds(answer) + seconds(table, "answer", answer.name())) / JOBS;
        String file = relative(answer.folder().resolve(answer.name() + ".jsh"));
        return new LiveTest(
                kind, answer.id(), seconds, file, Optional.of(answer.exercise().toString()));
    }

    private static LiveTest other(Kind kind, String name, double seconds, String file) {
        return new LiveTest(kind, name, seconds, file, Optional.empty());
    }

    private static double seconds(Properties table, String kind, String name) {
        return Double.parseDouble(table.getProperty(kind + "." + name, table.getProperty(kind)));
    }

    /** An unreadable recording counts as nothing: {@link ReplayTest} fails for it, and says how to renew it. */
    private static double recordedSeconds(Answer answer) {
        try {
            AnswerRun run = Answers.recording(answer).run();
            Duration leftOut = run.history()
                    .withoutOutput()
                    .sinceLast(ExtendedCheck.BEGUN.name())
                    .filter(any -> !answer.isExtended())
                    .map(History::events)
                    .map(events -> Duration.between(
                            events.get(0).at(), events.get(events.size() - 1).at()))
                    .orElse(Duration.ZERO);
            return run.took().minus(leftOut).toMillis() / 1e3;
        } catch (IOException e) {
            return 0;
        }
    }

    private static List<Path> platformTests() throws IOException {
        List<Path> tests = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Answers.HOME.resolve(module).resolve("src/test/java"))) {
                for (Path source : files.filter(file -> file.toString().endsWith("IT.java"))
                        .sorted()
                        .toList()) {
                    boolean runsAlways = Files.readAllLines(source).stream().anyMatch(ALWAYS_RUN::contains);
                    if (!runsAlways && !LISTED_IN_PARTS.contains(className(source))) {
                        tests.add(source);
                    }
                }
            }
        }
        return tests;
    }

    private static String className(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }

    private static String relative(Path file) {
        return Answers.HOME.relativize(file).toString().replace('\\', '/');
    }
}
