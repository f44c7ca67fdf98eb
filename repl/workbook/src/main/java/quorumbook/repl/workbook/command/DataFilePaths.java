package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.Nodes;
import quorumbook.repl.page.Suggestion;

/** Completes a path in a server's data folder, such as {@code zk1/version-2/log.1}, one name at a time. */
final class DataFilePaths {
    private DataFilePaths() {}

    /** @param from where the path begins in the input */
    static List<Suggestion> of(AttemptSession session, String prefix, int from) {
        return Nodes.names(session).stream()
                .flatMap(server -> prefix.startsWith(server + "/") ? files(session, server) : Stream.of(server + "/"))
                .filter(path -> path.startsWith(prefix))
                .map(path -> prefix + path.substring(prefix.length()).replaceFirst("/.*", "/"))
                .distinct()
                .sorted()
                .map(path -> new Suggestion(from, path, !path.endsWith("/"), "", ""))
                .toList();
    }

    private static Stream<String> files(AttemptSession session, String server) {
        try {
            return session
                    .attemptIfReady()
                    .map(attempt ->
                            attempt.cluster().dataFiles(NodeId.parse(server).orElseThrow(), ""))
                    .stream()
                    .flatMap(sizes -> sizes.keySet().stream())
                    .map(file -> server + "/" + file);
        } catch (ClusterException e) {
            // The command itself will say why the files cannot be read.
            return Stream.empty();
        }
    }
}
