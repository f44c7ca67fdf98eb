package quorumbook.labs.observe;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;

/**
 * The transactions that a ZooKeeper server has on its disk, whether it runs or not; what has been done is there before anybody
 * hears of it. The server log names the files, unless it has become too long to read. Each is read once: a container takes some 60 ms to give
 * one out.
 */
public final class Stored {
    private static final String FOLDER = "version-2/";
    private static final Pattern LOG_FILE = Pattern.compile("Creating new log file: (log\\.\\p{XDigit}+)$");
    private static final Pattern SNAPSHOT =
            Pattern.compile("Snapshotting: 0x\\p{XDigit}+ to \\S*(snapshot\\.\\p{XDigit}+)$");

    private final List<byte[]> logs;
    private final Optional<Zxid> lastZxid;

    private Stored(List<byte[]> logs, Optional<Zxid> lastZxid) {
        this.logs = logs;
        this.lastZxid = lastZxid;
    }

    /** As the files are now. */
    public static Stored on(Cluster cluster, NodeId server) {
        List<String> serverLog = cluster.serverLog(server);
        return namesAllFiles(serverLog)
                ? of(serverLog, file -> cluster.dataFile(server, FOLDER + file))
                : inFolder(cluster, server);
    }

    /** Only the end of a long server log can be read. A server's first file is the empty snapshot. */
    static boolean namesAllFiles(List<String> serverLog) {
        return serverLog.isEmpty() || names(serverLog, SNAPSHOT).anyMatch("snapshot.0"::equals);
    }

    /** Lists the data folder instead, which is slower, but also finds files that are older than the server log's first line. */
    public static Stored inFolder(Cluster cluster, NodeId server) {
        Set<String> files = cluster.dataFiles(server, "version-2").keySet();
        Function<String, Stream<String>> oldestFirst = kind -> files.stream()
                .filter(file -> file.matches(kind + "\\.\\p{XDigit}+"))
                .sorted(Comparator.comparing(Stored::named));
        return read(
                oldestFirst.apply("log"),
                oldestFirst.apply("snapshot"),
                file -> cluster.dataFile(server, FOLDER + file));
    }

    /** @param disk the content of a file by its name; empty if it is gone */
    static Stored of(List<String> serverLog, Function<String, Optional<byte[]>> disk) {
        return read(names(serverLog, LOG_FILE), names(serverLog, SNAPSHOT), disk);
    }

    private static Stored read(
            Stream<String> logFiles, Stream<String> snapshots, Function<String, Optional<byte[]>> disk) {
        List<byte[]> logs = logFiles.flatMap(file -> disk.apply(file).stream()).toList();
        Optional<Zxid> logged =
                logs.stream().flatMap(log -> TxnLog.last(log).stream()).max(Comparator.naturalOrder());
        Optional<Zxid> snapshot = snapshots
                .filter(file -> logged.isEmpty() || named(file).compareTo(logged.get()) > 0)
                .filter(file -> disk.apply(file).isPresent())
                .map(Stored::named)
                .max(Comparator.naturalOrder());
        return new Stored(logs, snapshot.or(() -> logged));
    }

    /** With that one the server would come to its next election. Empty if it has stored nothing yet. */
    public Optional<Zxid> lastZxid() {
        return lastZxid;
    }

    /**
     * Which transaction ended each session, oldest first. What clients see does not tell a closed session from znodes that were
     * deleted together.
     */
    public List<SessionEnd> sessionEnds() {
        return logs.stream().flatMap(log -> TxnLog.sessionEnds(log).stream()).toList();
    }

    /** The values that the znode was given after that transaction, oldest first. */
    public List<ValueWritten> valuesOf(String path, Zxid since) {
        return logs.stream()
                .flatMap(log -> TxnLog.valuesWritten(log).stream())
                .filter(write -> write.path().equals(path) && write.zxid().compareTo(since) > 0)
                .toList();
    }

    /** The creations and deletions of that znode after that transaction, oldest first. */
    public List<TreeChange> changesOf(String path, Zxid since) {
        return logs.stream()
                .flatMap(log -> TxnLog.treeChanges(log).stream())
                .filter(change -> change.path().equals(path) && change.zxid().compareTo(since) > 0)
                .toList();
    }

    /**
     * What each transaction since that time did to these znodes and their descendants, oldest first.
     *
     * @param clients the names of some sessions, whose ends are listed too
     */
    public List<List<Write>> transactionsBelow(Set<String> roots, Instant since, Map<Long, String> clients) {
        return ZnodeWrites.of(logs, since, roots, clients);
    }

    /** The znodes that servers have deleted by themselves, oldest first. */
    public List<Expiry> expiries() {
        return Expiry.in(logs.stream().flatMap(log -> TxnLog.operations(log)));
    }

    Stream<String> configurations() {
        return logs.stream().flatMap(TxnLog::configurations);
    }

    private static Stream<String> names(List<String> lines, Pattern pattern) {
        return lines.stream()
                .map(line -> pattern.matcher(line.strip()))
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1))
                .distinct();
    }

    /** The name of a snapshot is the last transaction that is in it for certain. */
    private static Zxid named(String snapshot) {
        return Zxid.parse(snapshot.substring(snapshot.indexOf('.') + 1));
    }
}
