package quorumbook.repl.workbook.command;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.SideBySide;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.HardQuotas;

/** The arguments of {@code quorumbook play} and {@code /play}, as typed. */
public record PlayOptions(Optional<String> kind, Optional<String> servers, Optional<String> brokers) {
    public static final List<String> KINDS = List.of("zookeeper", "kafka", "both");
    public static final String SERVERS = "--servers";
    public static final String BROKERS = "--brokers";
    public static final int DEFAULT_SERVERS = 3;
    public static final int DEFAULT_BROKERS = 1;
    public static final int MAX_NODES = 5;

    /** @throws IllegalArgumentException for a word that {@code /play} does not take */
    static PlayOptions parse(CommandArguments arguments) {
        Optional<String> kind = Optional.empty();
        Optional<String> servers = Optional.empty();
        Optional<String> brokers = Optional.empty();
        Iterator<String> rest =
                new CommandArguments(arguments.text().replace('=', ' ')).all().iterator();
        while (rest.hasNext()) {
            String word = rest.next();
            if (word.equals(SERVERS)) {
                servers = value(rest);
            } else if (word.equals(BROKERS)) {
                brokers = value(rest);
            } else if (kind.isEmpty() && !word.startsWith("-")) {
                kind = Optional.of(word);
            } else {
                throw new IllegalArgumentException(
                        Texts.of("/play does not take '{0}'. For example: /play both --servers 5 --brokers 3", word));
            }
        }
        return new PlayOptions(kind, servers, brokers);
    }

    private static Optional<String> value(Iterator<String> rest) {
        return Optional.of(rest.hasNext() ? rest.next() : "");
    }

    /** @throws IllegalArgumentException if the arguments describe no cluster; the message is for the user */
    public ClusterSpec cluster() {
        String chosen = kind.orElse("both");
        if (!KINDS.contains(chosen)) {
            throw new IllegalArgumentException(
                    Texts.of("There is no playground '{0}'; there are zookeeper, kafka and both.", chosen));
        }
        if (chosen.equals("kafka") && servers.isPresent()) {
            throw new IllegalArgumentException("--servers counts ZooKeeper servers. For kafka, use --brokers.");
        }
        if (chosen.equals("zookeeper") && brokers.isPresent()) {
            throw new IllegalArgumentException("--brokers counts Kafka brokers. For zookeeper, use --servers.");
        }
        Ensemble ensemble =
                Ensemble.of(count(SERVERS, servers, DEFAULT_SERVERS)).with(HardQuotas.ENFORCED);
        KRaft kafka = KRaft.combined(count(BROKERS, brokers, DEFAULT_BROKERS));
        return switch (chosen) {
            case "zookeeper" -> ensemble;
            case "kafka" -> kafka;
            default -> new SideBySide(ensemble, kafka);
        };
    }

    private static int count(String option, Optional<String> typed, int otherwise) {
        if (typed.isPresent() && !typed.get().matches("[1-" + MAX_NODES + "]")) {
            throw new IllegalArgumentException(Texts.of(
                    typed.get().isEmpty()
                            ? "{0} takes a number from 1 to {1}."
                            : "{0} takes a number from 1 to {1}, not '{2}'.",
                    option,
                    MAX_NODES,
                    typed.get()));
        }
        return typed.map(Integer::parseInt).orElse(otherwise);
    }
}
