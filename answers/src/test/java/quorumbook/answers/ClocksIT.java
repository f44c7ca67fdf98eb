package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Report;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.proof.Answer;

/** Runs answers with a shifted wall clock, and expects the verdicts of their recordings. The machine's own clock stays as it is. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the clock is shifted through LD_PRELOAD")
class ClocksIT {
    private static final Path COMPILER = Path.of("/usr/bin/cc");
    private static final Duration NIGHT = Duration.ofHours(14);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final String SLEEP = "new java.io.File(System.getenv(\"SHIFT_AFTER\")).createNewFile();";

    // Parts of a command line.
    private static final String ALL_PROCESSES = "";
    private static final String SERVERS = "-Dquorumbook.node=";

    private static final List<String> ELECTIONS = List.of(
            "zookeeper/first-start/answer-sealed-at-first",
            "zookeeper/first-start/fourth-with-the-third",
            "zookeeper/rolling-restart/answer",
            "zookeeper/rolling-restart/does-not-wait",
            "zookeeper/missing-server/answer-with-a-rolling-restart",
            "zookeeper/missing-server/restarts-a-healthy-server-first",
            "zookeeper/later-election/answer",
            "zookeeper/epoch-beats-zxid/answer",
            "zookeeper/split-brain/answer",
            "zookeeper/zab/answer",
            "kafka/controller-election/answer",
            "kafka/kraft-quorum/answer",
            "kafka/unclean-election/answer");

    @TempDir
    static Path temp;

    @BeforeAll
    static void compileTheLibrary() throws Exception {
        assumeTrue(Files.isExecutable(COMPILER), "shifting the clock needs a C compiler");
        Path source = Answers.FOLDER.resolve("src/test/resources/shifted-clock.c");
        Process compiler = new ProcessBuilder(
                        COMPILER.toString(), "-shared", "-fPIC", "-o", "shifted-clock.so", source.toString(), "-ldl")
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
        assertThat(compiler.waitFor()).as(output).isZero();
    }

    @Test
    @Tag("ci")
    void aFirstStartPassesAfterTheMachineHasSlept() throws Exception {
        sleepInTheMiddle(answer("zookeeper/first-start/answer-sealed-at-first"));
    }

    @Test
    @Tag("ci")
    void aRollingRestartPassesOnServersWhoseClockIsBehind() throws Exception {
        shiftServers(answer("zookeeper/rolling-restart/answer"), MINUTE.negated());
    }

    @Test
    @Tag("ci")
    void aRepairPassesOnServersWhoseClockIsAhead() throws Exception {
        shiftServers(answer("zookeeper/missing-server/answer-with-a-rolling-restart"), MINUTE);
    }

    @Test
    void clicksThatExpireDuringAWeekendAreNotCharged() throws Exception {
        Answer answer = answer("kafka/retention/answer");

        assertThat(check(answer, withSleep(answer), ALL_PROCESSES, Duration.ofDays(2))
                        .verdicts())
                .contains("old-clicks-expire=unknown");
    }

    @TestFactory
    @Tag("proof")
    Stream<DynamicTest> everyTypedModelAnswerPassesAfterTheMachineHasSlept() {
        return Answers.selectedLabs().stream()
                .filter(lab -> lab.programs() == 0)
                .map(lab -> answer(lab.id() + "/answer"))
                .map(answer -> dynamicTest(answer.id(), () -> sleepInTheMiddle(answer)));
    }

    @TestFactory
    @Tag("proof")
    Stream<DynamicTest> noVerdictOnAnElectionDependsOnTheServersClock() {
        return Answers.withIds(ELECTIONS).stream()
                .filter(answer -> Answers.selectedLabs().contains(answer.lab()))
                .flatMap(answer -> Stream.of(MINUTE, MINUTE.negated())
                        .map(shift -> dynamicTest(answer.id() + " " + shift, () -> shiftServers(answer, shift))));
    }

    private static Answer answer(String id) {
        return Answers.withIds(List.of(id)).get(0);
    }

    private static void sleepInTheMiddle(Answer answer) throws Exception {
        assertAsRecorded(answer, withSleep(answer), ALL_PROCESSES, NIGHT);
    }

    private static void shiftServers(Answer answer, Duration shift) throws Exception {
        assertAsRecorded(answer, answer.text(), SERVERS, shift);
    }

    private static String withSleep(Answer answer) {
        List<InputReader.Input> inputs = InputReader.WITHOUT_JSHELL.numbered(answer.text());
        List<String> lines = new ArrayList<>(answer.text().lines().toList());
        lines.add(inputs.get(inputs.size() / 2).line(), SLEEP);
        return String.join("\n", lines);
    }

    /** An unknown verdict is repeated once. */
    private static void assertAsRecorded(Answer answer, String text, String processes, Duration shift)
            throws Exception {
        Run run = check(answer, text, processes, shift);
        if (run.verdicts().stream().anyMatch(verdict -> verdict.endsWith("=unknown"))) {
            System.out.printf("%s is repeated after:%n%s%n", answer.id(), run.output());
            run = check(answer, text, processes, shift);
        }
        assertThat(run.verdicts())
                .as(run.output())
                .isEqualTo(
                        Report.of(answer.lab(), Answers.recording(answer).run().history()).judged().stream()
                                .map(each ->
                                        each.check().id() + "=" + each.verdict().word())
                                .toList());
    }

    private record Run(List<String> verdicts, String output) {}

    /** The servers' clock is shifted from their start, and that of all processes once the text has created the file. */
    private static Run check(Answer answer, String text, String processes, Duration shift) throws Exception {
        Path folder = Files.createTempDirectory(temp, "run");
        Path submission = Files.writeString(folder.resolve("my.jsh"), text);
        Path trigger = processes.equals(SERVERS) ? submission : folder.resolve("woken");
        Path proof = folder.resolve("shifted");
        Map<String, String> environment = Map.of(
                // A path in LD_PRELOAD cannot contain a space.
                "LD_LIBRARY_PATH", temp.toString(),
                "LD_PRELOAD", "shifted-clock.so",
                "SHIFT_IN", processes,
                "SHIFT_SECONDS", Long.toString(shift.toSeconds()),
                "SHIFT_AFTER", trigger.toString(),
                "SHIFT_PROOF", proof.toString());
        String output = CommandProcess.run(
                folder,
                environment,
                List.of(0, 1, 2),
                "check",
                answer.lab().id().toString(),
                "my.jsh",
                "--seed=" + answer.seed(),
                "--results=results");
        assertThat(proof).as(output).exists();
        Properties results = new Properties();
        try (Reader reader = Files.newBufferedReader(folder.resolve("results"))) {
            results.load(reader);
        }
        return new Run(
                answer.lab().checks().stream()
                        .map(check -> check.id() + "=" + results.getProperty(check.id() + ".verdict"))
                        .toList(),
                output);
    }
}
