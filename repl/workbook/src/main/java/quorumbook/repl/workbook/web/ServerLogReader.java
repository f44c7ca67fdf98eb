package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.history.Event;
import quorumbook.labs.observe.ElectionLog;
import quorumbook.labs.observe.StoredTree;

/** Follows the log of one ZooKeeper server, for its votes and the names of its data files. Not thread-safe. */
final class ServerLogReader {
    private static final int TAIL_LINES = 100;
    private static final int MAX_SET_SIZE = 400;

    private final Cluster cluster;
    private final NodeSpec server;
    private final List<String> electionMarks;
    private final Set<String> electionLines = new LinkedHashSet<>();
    private final Set<String> dataFiles = new LinkedHashSet<>();
    private List<String> lastTail = List.of();
    private List<Event.Voted> reportedVotes = List.of();

    ServerLogReader(Cluster cluster, NodeSpec server) {
        this.cluster = cluster;
        this.server = server;
        // These texts identify the log lines that ElectionLog needs to find a server's own votes.
        electionMarks = List.of(
                "n.sid:" + server.serverId() + ", n.state:LOOKING",
                "Starting quorum peer",
                "Have quorum of supporters",
                "Sent NEWLEADER ack");
    }

    /** Reads what the server has logged since the last call, and returns the new votes. */
    List<Event.Voted> read() {
        List<String> tail = cluster.serverLog(server.id(), TAIL_LINES);
        if (tail.equals(lastTail)) {
            return List.of();
        }
        boolean hasGap = tail.size() == TAIL_LINES && !lastTail.contains(tail.get(0));
        lastTail = tail;
        if (hasGap) {
            electionLines.clear();
        }
        for (String line : hasGap ? cluster.serverLog(server.id()) : tail) {
            if (electionMarks.stream().anyMatch(line::contains)) {
                addBounded(electionLines, line);
            } else if (line.contains("log.") || line.contains("snapshot.")) {
                StoredTree.fileNamedIn(line).ifPresent(file -> addBounded(dataFiles, file));
            }
        }
        return newVotes();
    }

    private List<Event.Voted> newVotes() {
        List<String> lines = List.copyOf(electionLines);
        List<Event.Voted> knownVotes = reportedVotes;
        reportedVotes = ElectionLog.of(server.serverId(), lines, Instant.now()).ballots().stream()
                .map(ballot -> new Event.Voted(
                        ballot.at(), server.id(), ballot.round(), ballot.leader(), ballot.zxid(), ballot.epoch()))
                .toList();
        Instant last = knownVotes.isEmpty()
                ? Instant.MIN
                : knownVotes.get(knownVotes.size() - 1).at();
        // Skip votes that are older than the last known vote. When old lines are dropped, a resent vote appears with a
        // later time.
        return reportedVotes.stream()
                .filter(vote -> !knownVotes.contains(vote) && !vote.at().isBefore(last))
                .toList();
    }

    private static void addBounded(Set<String> values, String value) {
        if (values.add(value) && values.size() > MAX_SET_SIZE) {
            values.remove(values.iterator().next());
        }
    }

    Set<String> dataFiles() {
        return dataFiles;
    }
}
