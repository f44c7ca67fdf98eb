package quorumbook.repl.attempt.command;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.repl.attempt.AttemptSession;

/** Lets a lesson say {@code /kill leader}, because its author cannot know which ZooKeeper server will be elected. */
final class LeaderWord {
    static final String LEADER = "leader";
    private static final String FOLLOWER = "follower";

    private LeaderWord() {}

    /** The words with a server's name in place of {@code leader} or {@code follower}. Waits for an election that is under way. */
    static List<String> replaceIn(List<String> words, AttemptSession session) throws InterruptedException {
        Cluster cluster = session.attempt().cluster();
        boolean namesRole = words.contains(LEADER) || words.contains(FOLLOWER);
        if (!namesRole || cluster.connectString().isEmpty()) {
            return words;
        }
        // Refuse role names in an exercise, because finding the leader is part of several tasks.
        if (session.hasExercise()) {
            throw new ClusterException(
                    Message.of("In an exercise, use the server's name. /cluster shows which server leads."));
        }
        Optional<Observation> observation = AwaitCommand.awaitSettled(session, Members.of(cluster), Instant.now())
                .last();
        return words.stream()
                .map(word -> switch (word) {
                    case LEADER ->
                        name(
                                observation.flatMap(Observation::leader),
                                Message.of("No server is the leader now. /cluster shows the servers."));
                    case FOLLOWER ->
                        name(
                                observation.flatMap(LeaderWord::follower),
                                Message.of("No server is a follower now. /cluster shows the servers."));
                    default -> word;
                })
                .toList();
    }

    private static Optional<NodeId> follower(Observation observation) {
        return observation.servers().stream()
                .filter(server -> server.role() == Role.FOLLOWER)
                .map(ServerSight::node)
                .findFirst();
    }

    private static String name(Optional<NodeId> server, String messageIfMissing) {
        return server.orElseThrow(() -> new ClusterException(messageIfMissing)).toString();
    }
}
