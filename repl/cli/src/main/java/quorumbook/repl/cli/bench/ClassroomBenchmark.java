package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Folders;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;

/** Measures the teacher's process, as the launcher starts it, under the load of a large simulated class on loopback. */
final class ClassroomBenchmark implements SpeedBenchmark {
    private static final int LEARNERS = 300;
    private static final Figure JOINING =
            new Figure("classroom-join", "all learners join, one after the other", Unit.SECONDS);
    private static final Figure UPDATE =
            new Figure("classroom-update", "a check to the page, 99th percentile", Unit.SECONDS);
    private static final Figure MESSAGE =
            new Figure("classroom-message", "a message to the last learner", Unit.SECONDS);
    private static final Figure MEMORY =
            new Figure("classroom-memory", "the teacher's process, peak RSS", Unit.MEGABYTES);
    private static final Pattern ADDRESSES = Pattern.compile("/join (\\S+) NAME.*?(http://\\S+)\\s", Pattern.DOTALL);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Places places;
    private final CourseContent content;

    ClassroomBenchmark(Places places, CourseContent content) {
        this.places = places;
        this.content = content;
    }

    @Override
    public List<Figure> figures() {
        return List.of(JOINING, UPDATE, MESSAGE, MEMORY);
    }

    @Override
    public String legend() {
        return LEARNERS
                + " simulated learners in the longest chapter, over TLS on loopback. Each reports a check every "
                + SimulatedClass.INTERVAL.toSeconds() + " s, " + SimulatedClass.ROUNDS
                + " times. The time ends when the"
                + " page's event stream has delivered the check; a browser then still has to draw it.";
    }

    @Override
    public Optional<String> skipReason() {
        return Memory.isSupported() && Files.isExecutable(StartUpBenchmark.launcher(places))
                ? Optional.empty()
                : Optional.of("needs Linux, and the launcher " + StartUpBenchmark.launcher(places));
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        Path folder = Files.createTempDirectory("quorumbook-bench");
        try {
            return measure(folder);
        } finally {
            Folders.delete(folder);
        }
    }

    private Map<String, Double> measure(Path folder) throws Exception {
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(
                        StartUpBenchmark.launcher(places).toString(), "classroom", "--port", "0")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("QUORUMBOOK_STATE", folder.resolve("state").toString());
        builder.environment().put("QUORUMBOOK_TRAINING", "off");
        Process teacher = builder.start();
        // A signal stops this JVM without running finally blocks, and the teacher's process never exits by itself.
        Thread onSignal = new Thread(teacher::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            Eventually.holds(
                    TIMEOUT,
                    () -> !teacher.isAlive()
                            || ADDRESSES.matcher(Files.readString(output)).find());
            Matcher addresses = ADDRESSES.matcher(Files.readString(output));
            if (!addresses.find()) {
                throw new IOException("the class did not start: " + Files.readString(output));
            }
            try (SimulatedClass learners = new SimulatedClass(
                    Invitation.parse(addresses.group(1)), URI.create(addresses.group(2)), Curriculum.of(content))) {
                long start = System.nanoTime();
                learners.join(LEARNERS);
                double joining = Unit.SECONDS.of(System.nanoTime() - start);
                double update = Unit.SECONDS.of(learners.updateNanos());
                double message = Unit.SECONDS.of(learners.messageNanos());
                return Map.of(
                        JOINING.name(),
                        joining,
                        UPDATE.name(),
                        update,
                        MESSAGE.name(),
                        message,
                        MEMORY.name(),
                        Memory.peakOf(teacher.pid()));
            }
        } finally {
            teacher.destroyForcibly().waitFor();
            Runtime.getRuntime().removeShutdownHook(onSignal);
        }
    }
}
