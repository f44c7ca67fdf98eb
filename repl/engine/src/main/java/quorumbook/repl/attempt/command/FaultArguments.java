package quorumbook.repl.attempt.command;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.ClientEvents;

/**
 * The arguments of a command such as {@code /pause}.
 *
 * @param servers each is a name, or a role such as {@code leader} or {@code follower orders}
 * @param duration the time after {@code for}
 */
public record FaultArguments(
        List<String> servers, List<Integer> jobs, boolean hasOutside, Optional<Duration> duration) {
    private static final String JOB = "job";
    private static final String FOR = "for";

    /** @throws IllegalArgumentException with a message for the learner */
    public static FaultArguments parse(Command command, CommandArguments arguments, ClusterSpec cluster) {
        List<String> words = arguments.all();
        Optional<Duration> duration = Optional.empty();
        if (words.contains(FOR)) {
            if (!NodeCommand.HEALS.containsKey(command)) {
                throw new IllegalArgumentException("Only /pause, /isolate, /kill and /stop take a time.");
            }
            duration = Optional.of(
                    TypedDuration.parse(String.join(" ", words.subList(words.indexOf(FOR) + 1, words.size()))));
            words = words.subList(0, words.indexOf(FOR));
        }
        List<String> servers = new ArrayList<>();
        List<Integer> jobs = new ArrayList<>();
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            String next = Objects.requireNonNullElse(rest.peek(), "");
            if (word.equals(JOB)) {
                if (!next.matches("\\d{1,9}")) {
                    throw new IllegalArgumentException(Message.of(
                            "Name the job's number, as in /{0} job 1. /jobs lists the jobs.", command.word()));
                }
                jobs.add(Integer.parseInt(rest.remove()));
            } else if (RoleWords.isRole(word) && cluster.software().contains(Software.KAFKA) && isTopic(next)) {
                servers.add(word + " " + rest.remove());
            } else if (!word.equals(ClientEvents.OUTSIDE)) {
                servers.add(word);
            }
        }
        return new FaultArguments(
                servers, jobs.stream().distinct().toList(), words.contains(ClientEvents.OUTSIDE), duration);
    }

    private static boolean isTopic(String word) {
        return !List.of("", JOB, ClientEvents.OUTSIDE).contains(word)
                && !RoleWords.isRole(word)
                && NodeId.parse(word).isEmpty();
    }

    /** @throws ClusterException if the cluster has no server with one of the names */
    public void requireServersOf(ClusterSpec cluster) {
        servers.stream().filter(server -> !RoleWords.isRole(server)).forEach(name -> Nodes.named(cluster, name));
    }

    boolean hasClients() {
        return hasOutside || !jobs.isEmpty();
    }

    /** The arguments as they are typed. */
    String text() {
        List<String> words = new ArrayList<>(servers);
        jobs.forEach(job -> words.add(JOB + " " + job));
        if (hasOutside) {
            words.add(ClientEvents.OUTSIDE);
        }
        duration.ifPresent(time -> words.add(FOR + " " + TypedDuration.write(time)));
        return String.join(" ", words);
    }
}
