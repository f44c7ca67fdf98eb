package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backends;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.testing.Required;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.ProgressSummary;

/** The workbook itself in a real terminal, where a server is killed in the middle of an exercise, or the workbook. */
class KilledPromptIT {
    /** Real servers start meanwhile, on a machine that may be busy. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final String EXERCISE = "zookeeper/tree";
    private static final String SERVER = "-Dquorumbook.run=";

    @TempDir
    Path folder;

    /** What the workbook had started. */
    private List<ProcessHandle> left = List.of();

    @AfterEach
    void endWhatIsLeft() {
        left.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void aServerKilledByHandIsShownAsDownBesideALeaderAndComesBack() throws Exception {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed: no server was killed in a terminal");
        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES)) {
            see(tmux, "first-steps> ");
            see(tmux.enter("/goto first-start"), "first-start> ");
            seeStatus(tmux, "zk1 down", "zk5 down");
            // Without zk2 there are still three of five, a majority.
            see(tmux.enter("/start zk1 zk2 zk3 zk4"), "Continue?");
            seeStatus(tmux.enter("y"), "zk2 follower", " leader");

            see(tmux.enter("/kill zk2"), "zk2 killed  process ");
            seeStatus(tmux, "zk2 down", " leader");
            seeStatus(tmux.enter("/start zk2"), "zk2 follower", " leader");

            left = tmux.process().descendants().toList();
            assertThat(left).as("the servers").anyMatch(KilledPromptIT::isServer);
            tmux.enter("/exit");
            assertThat(Eventually.holds(PATIENCE, tmux::hasEnded)).isTrue();
            assertThat(Eventually.holds(PATIENCE, () -> living(left).isEmpty()))
                    .as("nothing lives on")
                    .isTrue();
        }
    }

    @Test
    void theNextStartSweepsWhatIsLeftAndGoesOnWhereTheKilledOneWas() throws Exception {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed: no prompt was killed in a terminal");
        ProgressSummary.Lesson before;
        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES)) {
            ProcessHandle workbook = tmux.process();
            see(tmux, "first-steps> ");
            see(tmux.enter("/goto tree"), "tree> ");
            tmux.enter("/next").enter("/check");
            assertThat(Eventually.holds(PATIENCE, () -> standing().status() == ProgressSummary.LessonStatus.TRIED))
                    .isTrue();
            see(tmux.enter("int kept = 40 + 2"), "kept ==> 42");
            // A server that stands still cannot notice that its workbook is gone.
            see(tmux.enter("/pause zk1"), "zk1 paused");
            left = workbook.descendants().toList();
            assertThat(left).as("the server").anyMatch(KilledPromptIT::isServer);
            assertThat(left).as("the learner's JVM").anyMatch(process -> !isServer(process));
            before = standing();
            assertThat(before.position()).isNotEqualTo("0");

            workbook.destroyForcibly();
            assertThat(Eventually.holds(PATIENCE, tmux::hasEnded)).isTrue();
        }

        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES)) {
            see(tmux, "Welcome back.");
            // The paused server may have been ended before this start, but its data is always left.
            see(tmux, "Removed the server data");
            assertThat(Eventually.holds(PATIENCE, () -> living(left).isEmpty()))
                    .as("nothing of the killed one lives")
                    .isTrue();
            see(tmux.enter("zk ls /zookeeper"), "quota");
            assertThat(standing()).isEqualTo(before);
            tmux.enter("/exit");
            assertThat(Eventually.holds(PATIENCE, tmux::hasEnded)).isTrue();
        }
    }

    @Test
    void aStartWithProcessesAndWithoutALabRemovesTheContainersOfAKilledOne() throws Exception {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed: no prompt was killed in a terminal");
        assumeTrue(Required.is("containers") || containersRunHere(), "no containers run here: none was left behind");
        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.CONTAINERS)) {
            ProcessHandle workbook = tmux.process();
            see(tmux, "first-steps> ");
            see(tmux.enter("/goto tree"), "tree> ");
            see(tmux.enter("zk ls /zookeeper"), "quota");
            see(tmux.enter("/goto java-lambdas"), "java-lambdas> ");
            workbook.destroyForcibly();
            assertThat(Eventually.holds(PATIENCE, tmux::hasEnded)).isTrue();
        }

        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES)) {
            see(tmux, "Removed the container");
            tmux.enter("/exit");
            assertThat(Eventually.holds(PATIENCE, tmux::hasEnded)).isTrue();
        }
    }

    private static boolean containersRunHere() {
        return Backends.named("containers").orElseThrow().availabilityOffline() instanceof Availability.Available;
    }

    private static boolean isServer(ProcessHandle process) {
        return process.info()
                .commandLine()
                .filter(line -> line.contains(SERVER))
                .isPresent();
    }

    private static List<ProcessHandle> living(List<ProcessHandle> processes) {
        return processes.stream().filter(ProcessHandle::isAlive).toList();
    }

    private ProgressSummary.Lesson standing() throws IOException {
        ProgressSummary progressSummary = ProgressSummary.of(
                Journal.at(folder.resolve("data").resolve("progress.journal")).read());
        assertThat(progressSummary.latestLesson()).hasValue(EXERCISE);
        return progressSummary.lesson(EXERCISE).orElseThrow();
    }

    private static void see(Tmux tmux, String words) throws InterruptedException {
        see(tmux, words, screen -> screen.stream().anyMatch(row -> row.contains(words)));
    }

    /** Waits until the row at the bottom says all of that. */
    private static void seeStatus(Tmux tmux, String... servers) throws InterruptedException {
        List<String> wanted = List.of(servers);
        see(
                tmux,
                wanted + " in the last row",
                screen -> wanted.stream().allMatch(screen.get(screen.size() - 1)::contains));
    }

    private static void see(Tmux tmux, String what, Predicate<List<String>> wanted) throws InterruptedException {
        Eventually.Sight<List<String>> sight = Eventually.look(PATIENCE, tmux::screen, wanted);
        assertThat(sight.satisfied())
                .as(() -> what + " on the screen\n" + String.join("\n", tmux.screen()))
                .isTrue();
    }
}
