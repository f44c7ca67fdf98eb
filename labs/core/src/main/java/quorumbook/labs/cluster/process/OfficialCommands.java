package quorumbook.labs.cluster.process;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.cluster.config.JvmFlags;
import quorumbook.labs.cluster.config.NodeFiles;
import quorumbook.labs.cluster.process.guard.Guard;
import quorumbook.labs.machine.FixedLocale;

/**
 * A benchmark baseline: starts servers with the flags of {@code zkServer.sh} and {@code kafka-server-start.sh}, after
 * {@code kafka-storage.sh format} where Kafka needs it. The jars, the configuration and the main class ({@link Guard}) are the same as for
 * an exercise, so a benchmark measures only the difference in how the servers are started.
 */
final class OfficialCommands implements ServerCommands {
    /** The flags that {@code kafka-run-class.sh} passes to every JVM. */
    private static final List<String> KAFKA_FLAGS = List.of(
            "-server",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-Djava.awt.headless=true",
            "-Dcom.sun.management.jmxremote=true",
            "-Dcom.sun.management.jmxremote.authenticate=false",
            "-Dcom.sun.management.jmxremote.ssl=false");

    private static final List<String> KAFKA_SERVER_HEAP = List.of("-Xmx1G", "-Xms1G");
    private static final List<String> KAFKA_TOOL_HEAP = List.of("-Xmx256M");
    private static final List<String> ZOOKEEPER_FLAGS = List.of(
            "-Xmx1000m",
            "-XX:+HeapDumpOnOutOfMemoryError",
            "-Dcom.sun.management.jmxremote",
            "-Dcom.sun.management.jmxremote.local.only=false");

    private final String runId;
    private final GuardedClassPath classPath;
    private final String clusterId = Uuid.randomUuid().toString();

    OfficialCommands(String runId, GuardedClassPath classPath) {
        this.runId = runId;
        this.classPath = classPath;
    }

    @Override
    public boolean formatsStorage() {
        return true;
    }

    @Override
    public List<String> start(NodeSpec node, NodeFiles files) {
        List<String> server = javaCommand(
                node,
                files,
                flags(node.software()),
                List.of(Guard.class.getName(), JvmFlags.mainClass(node.software()), "./" + files.configName()));
        return CtrlCProtection.forThisSystem()
                .command(node.software() == Software.KAFKA ? formatThenStart(node, files, server) : server);
    }

    private List<String> formatThenStart(NodeSpec node, NodeFiles files, List<String> server) {
        List<String> format = javaCommand(
                node,
                files,
                joined(KAFKA_TOOL_HEAP, KAFKA_FLAGS),
                List.of("kafka.tools.StorageTool", "format", "-t", clusterId, "-c", "./" + files.configName()));
        return List.of("sh", "-c", quotedForShell(format) + " && exec " + quotedForShell(server));
    }

    private List<String> javaCommand(NodeSpec node, NodeFiles files, List<String> flags, List<String> main) {
        List<String> java = new ArrayList<>(
                List.of(ServerProcess.javaExecutable(), PidFiles.marker(runId), "-Dquorumbook.node=" + node.id()));
        java.addAll(flags);
        java.addAll(FixedLocale.OPTIONS);
        java.addAll(JvmFlags.properties(node.software(), "./" + files.logConfigName()));
        java.addAll(List.of("-cp", classPath.text(node.software())));
        java.addAll(main);
        return java;
    }

    private static List<String> flags(Software software) {
        return software == Software.ZOOKEEPER ? ZOOKEEPER_FLAGS : joined(KAFKA_SERVER_HEAP, KAFKA_FLAGS);
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static String quotedForShell(List<String> command) {
        return command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
