package quorumbook.labs.zookeeper.install;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;

/** Compares the {@code server.N=host:C:D} lines of one zoo.cfg with the lesson's lines. C is the quorum port, and D the election port. */
record ServerLineChecks(FileChecks file) {

    Optional<Verdict> mistake() {
        return missingOrExtra()
                .or(() -> firstMistake(this::unparsableLine))
                .or(this::duplicatePort)
                .or(() -> firstMistake(this::differenceFromPlan));
    }

    private static Optional<Verdict> firstMistake(Function<NodeId, Optional<Verdict>> mistake) {
        return InstallPlan.SERVERS.stream()
                .flatMap(server -> mistake.apply(server).stream())
                .findFirst();
    }

    private Optional<Verdict> missingOrExtra() {
        Set<Integer> numbers = file.config().serverLines().keySet();
        for (Map.Entry<String, String> line : file.config().rawSettings().entrySet()) {
            if (line.getKey().matches("server\\.(?![-+]?\\p{Nd}+$).*")) {
                return Optional.of(file.expected("a number after 'server.' in each server line of {0}", file.name())
                        .actual("the line {0}={1}, with which no server starts", line.getKey(), line.getValue()));
            }
        }
        if (numbers.isEmpty()) {
            return Optional.of(file.expected("server.1, server.2 and server.3 in {0}", file.name())
                    .actual("no server line: such a server knows of no other and is an ensemble of its own"));
        }
        return firstMistake(server -> numbers.contains(server.number())
                        ? Optional.empty()
                        : Optional.of(expected(server).actual("no line server.{0}", server.number())))
                .or(() -> numbers.stream()
                        .filter(number -> number < 1 || number > InstallPlan.SERVERS.size())
                        .findFirst()
                        .map(number -> file.expected("three servers in {0}", file.name())
                                .actual(
                                        "a line server.{0} too: a server that never comes still counts for the majority",
                                        number)));
    }

    private Optional<Verdict> unparsableLine(NodeId server) {
        if (ServerLine.parse(value(server)).isPresent()) {
            return Optional.empty();
        }
        return ServerLine.parse(value(server).stripTrailing()).isPresent()
                ? wrongLine(server, "{0}␣: a server takes the space after it for a part of the last port", "")
                : wrongLine(server, "{0}: not host:port:port, without spaces", "");
    }

    private Optional<Verdict> duplicatePort() {
        Map<Integer, String> uses = new HashMap<>();
        for (NodeId server : InstallPlan.SERVERS) {
            for (String letter : List.of("C", "D")) {
                int port = letter.equals("C")
                        ? line(server).quorumPort()
                        : line(server).electionPort();
                String use = Message.of("{0} of server.{1}", letter, server.number());
                String other = uses.putIfAbsent(port, use);
                if (other != null) {
                    return Optional.of(file.expected("six different ports in the server lines of {0}", file.name())
                            .actual(
                                    "{0} is there twice, as {1} and as {2}: only one of them could listen there",
                                    port, other, use));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Verdict> differenceFromPlan(NodeId server) {
        ServerLine line = line(server);
        HandInstalled.Doors ports = file.plan().ports(server);
        if (line.quorumPort() == ports.election() && line.electionPort() == ports.quorum()) {
            return wrongLine(
                    server, "{0}: C and D are swapped; followers come to the first port, votes to the second", "");
        }
        if (line.quorumPort() != ports.quorum() || line.electionPort() != ports.election()) {
            int port = line.quorumPort() != ports.quorum() ? line.quorumPort() : line.electionPort();
            return file.plan()
                    .purposeOf(port)
                    .flatMap(other -> wrongLine(server, "{0}: {1}", Message.of("{0} is {1}", port, other)))
                    .or(() -> wrongLine(server, "{0}", ""));
        }
        if (!InstallPlan.isLoopback(line.host())) {
            return wrongLine(server, "{0}: the others would look for it at {1}", line.host());
        }
        return line.client()
                .filter(address -> address.port() != ports.client())
                .flatMap(address -> wrongLine(server, "{0}: its client port must be {1}", ports.client()));
    }

    /** A failure about the server's line. In the template, {0} is the line as written, and {1} is {@code detail}. */
    private Optional<Verdict> wrongLine(NodeId server, String template, Object detail) {
        return Optional.of(expected(server)
                .actual(
                        template,
                        "server." + server.number() + "=" + value(server).stripTrailing(),
                        detail));
    }

    private Failure expected(NodeId server) {
        return file.expected("{0} in {1}", file.plan().serverLine(server), file.name());
    }

    private String value(NodeId server) {
        return file.config().serverLines().getOrDefault(server.number(), "");
    }

    private ServerLine line(NodeId server) {
        return ServerLine.parse(value(server)).orElseThrow();
    }
}
