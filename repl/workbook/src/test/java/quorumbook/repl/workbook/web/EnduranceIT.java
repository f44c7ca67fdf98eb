package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.workbook.program.ProgramFile;

/**
 * Edits and calls programs round after round, in the page and at the prompt, and counts what is retained. {@code -Drounds=1000} and
 * {@code -Dseed=N} make the long run, which changes the exercise every 100 rounds, or as {@code -Drounds-per-exercise} says (11 or more).
 * It writes its measurements to {@code target/endurance.txt}.
 */
@Isolated("It counts the objects of the whole JVM.")
class EnduranceIT extends WorkbookWithPage {
    private static final int ROUNDS = Integer.getInteger("rounds", 20);
    private static final int ROUNDS_PER_EXERCISE = Integer.getInteger("rounds-per-exercise", 100);
    private static final int WARM_UP = 10;
    private static final String AS_SNIPPETS = "zookeeper/java-client";
    private static final List<String> EXERCISES = List.of(
            "zookeeper/lock",
            AS_SNIPPETS,
            "kafka/first-client",
            "zookeeper/one-shot-watches",
            "kafka/offset-commits",
            "zookeeper/scheduler-fencing",
            AS_SNIPPETS,
            "kafka/first-client",
            "zookeeper/discovery");

    /** Each version has a megabyte, a thread, a client, and in ZooKeeper's track a watcher. */
    private static final String EDITION = """

            final byte[] ballast = new byte[1 << 20];
            final ExecutorService background = Executors.newSingleThreadExecutor();
            void block() throws Exception { report("blocks", %1$d); new CountDownLatch(1).await(); }
            int edition() throws Exception {
                background.submit(() -> { while (true) Thread.sleep(ballast.length); });
                %2$s
                return %1$d;
            }
            """;

    private static final String WITH_ZOOKEEPER =
            "zk.exists(\"/never\", event -> ballast[0]++); new ZooKeeper(connectString(), 30000, event -> {}).exists(\"/\", false);";

    private final Random random = new Random(Integer.getInteger("seed", 1));
    private final List<Long> millis = new ArrayList<>();
    private final List<Long> cpuMillis = new ArrayList<>();
    private final List<String> report = new ArrayList<>();

    private record Usage(long heapKb, long classes, long threads, long files) {}

    private record Sample(Usage workbook, Usage learner, long compilers, long sessions) {}

    @Test
    void anEditRetainsNothingOfTheVersionBefore() throws Exception {
        List<Sample> samples = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            String exercise = EXERCISES.get((round - 1) / ROUNDS_PER_EXERCISE % EXERCISES.size());
            if (round % ROUNDS_PER_EXERCISE == 1) {
                workbook.navigator().open(LessonId.of(exercise));
                openPage();
            }
            editAndCall(exercise, round);
            if (round % ROUNDS_PER_EXERCISE == WARM_UP || round % ROUNDS_PER_EXERCISE == 0 || round == ROUNDS) {
                samples.add(sample(exercise, round));
            } else {
                sometimesDoMore(round);
            }
        }

        Sample first = samples.get(0);
        Sample last = samples.get(samples.size() - 1);
        // One version has about twenty compilers, one for each member and shell.
        assertThat(last.compilers()).as("%s", report).isLessThan(first.compilers() + 60);
        // The other track's compiler and a spare one each open about 33 jars, once.
        assertThat(last.workbook().files())
                .as("%s", report)
                .isLessThan(first.workbook().files() + 100);
        assertThat(last.sessions()).as("%s", report).isLessThanOrEqualTo(first.sessions() + 2);
        assertThat(last.learner().threads())
                .as("%s", report)
                .isLessThan(first.learner().threads() + 8);
        assertThat(last.learner().heapKb())
                .as("%s", report)
                .isLessThan(first.learner().heapKb() + 5000);
    }

    private void editAndCall(String exercise, int round) throws Exception {
        String text = Files.readString(HOME.resolve("answers/" + exercise + "/answer.jsh"))
                + EDITION.formatted(round, exercise.startsWith("kafka") ? "producer();" : WITH_ZOOKEEPER)
                + (exercise.equals(AS_SNIPPETS) ? "final int calls = 0;\nvoid count() { calls++; }\n" : "");
        if (random.nextInt(10) == 0) {
            save(exercise, text.replace("ballast.length", "balast.length"), round);
            assertThat(shown("edition()")).contains("balast");
        }
        long begun = System.nanoTime();
        Duration cpuBefore = cpu();
        save(exercise, text, round);
        assertThat(shown(round % 2 == 0 ? typedInPage("edition()", round) : "edition()"))
                .contains("==> " + round);
        millis.add(Duration.ofNanos(System.nanoTime() - begun).toMillis());
        cpuMillis.add(cpu().minus(cpuBefore).toMillis());
    }

    /** It depends less on the machine's load than the elapsed time does. */
    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static long medianOfLatest(List<Long> values) {
        return values.stream().skip(values.size() - WARM_UP).sorted().toList().get(WARM_UP / 2);
    }

    /** Every second round uses the page's editor. */
    private void save(String exercise, String text, int round) throws Exception {
        ProgramFile file = workbook.openProgram().orElseThrow().file();
        if (round % 2 == 0) {
            assertThat(post("errors?lesson=" + exercise, text).get().statusCode())
                    .isEqualTo(200);
            assertThat(post(
                                    "program?lesson=" + exercise + "&version="
                                            + file.read().version(),
                                    text)
                            .get()
                            .statusCode())
                    .isEqualTo(200);
        } else {
            AtomicFiles.write(file.path(), text);
        }
    }

    private String typedInPage(String text, int turn) throws Exception {
        var reply = post("input?kind=typed&turn=" + turn + "&place=" + LessonView.place(workbook), text);
        String taken = takeClick();
        assertThat(reply.get().statusCode()).isEqualTo(200);
        return taken;
    }

    private void sometimesDoMore(int round) throws Exception {
        int chance = random.nextInt(100);
        if (round % ROUNDS_PER_EXERCISE == ROUNDS_PER_EXERCISE / 2) {
            assertThat(shown("/check")).contains("Checking");
            report.add(
                    "check: " + workbook.session().latestReport().orElseThrow().outcome());
        } else if (chance < 10) {
            assertThat(shown("editon()")).contains("cannot find symbol");
        } else if (chance < 15) {
            CompletableFuture<String> blocked = CompletableFuture.supplyAsync(() -> shown("block()"));
            assertThat(Eventually.holds(PATIENCE, () -> screen.text().contains("blocks " + round)))
                    .isTrue();
            dialogue.interrupt();
            assertThat(blocked.get()).contains("Stopped");
        } else if (chance == 15) {
            type("/reset");
        }
    }

    private String shown(String input) {
        int before = screen.text().length();
        dialogue.submitAll(input);
        return screen.text().substring(before);
    }

    private Sample sample(String exercise, int round) throws Exception {
        // The histogram begins with a full collection.
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {null},
                        new String[] {String[].class.getName()});
        Files.writeString(Path.of("target/endurance-histogram-" + round + ".txt"), histogram);
        Usage own = new Usage(
                liveHeapKb(() -> {
                    System.gc();
                    return ManagementFactory.getMemoryMXBean()
                            .getHeapMemoryUsage()
                            .getUsed();
                }),
                ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
                ManagementFactory.getThreadMXBean().getThreadCount(),
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        ? unix.getOpenFileDescriptorCount()
                        : 0);

        String beans = ManagementFactory.class.getName();
        Usage learner = new Usage(
                liveHeapKb(() -> value("System.gc(); " + beans + ".getMemoryMXBean().getHeapMemoryUsage().getUsed()")),
                value(beans + ".getClassLoadingMXBean().getLoadedClassCount()"),
                value(beans + ".getThreadMXBean().getThreadCount()"),
                value("Objects.requireNonNullElse(new File(\"/dev/fd\").list(), new String[0]).length"));
        long sessions = exercise.startsWith("kafka")
                ? 0
                : Pattern.compile("sid=").matcher(shown("zk cons")).results().count();
        Sample sample = new Sample(
                own, learner, number(histogram, "(\\d+) +\\d+ +com.sun.tools.javac.api.JavacTaskImpl "), sessions);

        report.add("round %d in %s: %d ms, %d ms of CPU, %s"
                .formatted(round, exercise, medianOfLatest(millis), medianOfLatest(cpuMillis), sample));
        Files.write(Path.of("target/endurance.txt"), report);
        return sample;
    }

    /** The serial collector compacts the whole heap only in every fourth collection. */
    private static long liveHeapKb(LongSupplier usedAfterCollection) {
        return LongStream.generate(usedAfterCollection).limit(4).min().orElseThrow() / 1024;
    }

    private long value(String java) {
        return number(shown(java), "==> (\\d+)");
    }

    private static long number(String text, String pattern) {
        return Long.parseLong(Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1));
    }
}
