package quorumbook.labs.zookeeper.install;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.Role;

/** Judges the servers that were started from the learner's files. */
record RunChecks(Evidence evidence) {

    static RunChecks of(Evidence evidence) {
        evidence.get(InstalledFiles.INSPECTED);
        if (!evidence.has(InstallRun.STARTED) && !evidence.has(InstallRun.INFRASTRUCTURE_FAILURE)) {
            throw stopWith(skipped("the servers cannot be started from these files yet"));
        }
        return new RunChecks(evidence);
    }

    private Optional<NodeId> firstExitedServer() {
        return InstallPlan.SERVERS.stream()
                .filter(server -> evidence.has(InstallRun.EXIT_REASON.of(server)))
                .findFirst();
    }

    private RuntimeException stopForMissingData(String why, Object... arguments) {
        return stopWith(firstExitedServer()
                .map(server -> skipped("{0} must be running first", server))
                .orElseGet(() -> unknownThen(
                        "/check again; see /logs zk1 100",
                        "{0}",
                        evidence.find(InstallRun.INFRASTRUCTURE_FAILURE).orElse(Message.of(why, arguments)))));
    }

    private <T> T get(Note<T> note, NodeId server) {
        return evidence.find(note.of(server)).orElseThrow(() -> stopForMissingData("{0} was not asked", server));
    }

    Verdict oneLeadsAndTwoFollow() {
        if (firstExitedServer().isPresent()) {
            NodeId server = firstExitedServer().orElseThrow();
            Note<String> end = InstallRun.EXIT_REASON.of(server);
            return evidence.expected("one leader and two followers")
                    .see("/logs {0} 100", server)
                    .at(end)
                    .actual("{0} ended by itself: {1}", server, evidence.get(end));
        }
        List<String> first = requireEnsemble(1, "one leader and two followers");
        List<String> second = requireEnsemble(2, "one leader and two followers after a restart");
        if (!evidence.has(InstallRun.WRITTEN) || !evidence.has(InstallRun.READ_AGAIN)) {
            throw stopForMissingData("what was written before the restart was not read again");
        }
        return evidence.get(InstallRun.WRITTEN).equals(evidence.get(InstallRun.READ_AGAIN))
                ? pass("first {0}; after the restart {1}", first, second)
                : evidence.expected("what was written before the restart is there after it")
                        .see("/logs zk1 100")
                        .at(InstallRun.READ_AGAIN)
                        .actual("it is not");
    }

    private List<String> requireEnsemble(int start, String expected) {
        List<Role> roles = new ArrayList<>();
        List<String> roleDescriptions = new ArrayList<>();
        for (NodeId server : InstallPlan.SERVERS) {
            evidence.find(InstallRun.role(server, start)).ifPresent(role -> {
                roles.add(role);
                roleDescriptions.add(server + " " + role.name().toLowerCase(Locale.ROOT));
            });
        }
        if (roles.size() < InstallPlan.SERVERS.size() || roles.contains(Role.LOOKING)) {
            throw stopForMissingData(
                    "the servers had not agreed on a leader a minute after start {0}; answers: {1}",
                    start, roleDescriptions);
        }
        if (roles.contains(Role.LEADER) && Collections.frequency(roles, Role.FOLLOWER) == 2) {
            return roleDescriptions;
        }
        Failure failure = evidence.expected(expected)
                .see("/start zk1 zk2 zk3, then /cluster")
                .at(InstallRun.role(NodeId.zk(1), start));
        throw stopWith(
                Collections.frequency(roles, Role.STANDALONE) == 3
                        ? failure.actual(
                                "{0}: each server runs alone, and shares no data with the others", roleDescriptions)
                        : failure.actual("{0}", roleDescriptions));
    }

    /** Compares the settings that the running servers reported with the required values. Skips a server that was not queried. */
    static void requireSettings(Evidence evidence, Map<String, Integer> table) {
        for (NodeId server : InstallPlan.SERVERS) {
            Note<List<String>> note = InstallRun.SETTINGS.of(server);
            evidence.find(note)
                    .ifPresent(lines -> table.forEach((key, value) -> {
                        String reported = require(
                                lines.stream()
                                        .filter(line -> line.startsWith(key + "="))
                                        .reduce((earlier, later) -> later),
                                "{0} did not say with which {1} it runs",
                                server,
                                key);
                        if (!reported.equals(key + "=" + value)) {
                            throw stopWith(evidence.expected("{0} runs with {1}={2}", server, key, value)
                                    .see("{0}/zoo.cfg", server)
                                    .at(note)
                                    .actual(
                                            "it says {0}: what it has read is not what its file seems to say",
                                            reported));
                        }
                    }));
        }
    }

    Verdict logAndSnapshotsAreApart() {
        for (NodeId server : InstallPlan.SERVERS) {
            List<String> logs = files(server, "log.");
            List<String> snapshots = files(server, "snapshot.");
            require(!logs.isEmpty(), "{0} has written no transaction log", server);
            require(!snapshots.isEmpty(), "{0} has written no snapshot", server);
            Optional<String> misplacedFile = Stream.concat(
                            logs.stream().filter(file -> !file.startsWith("log/")),
                            snapshots.stream().filter(file -> !file.startsWith("data/")))
                    .findFirst();
            if (misplacedFile.isPresent()) {
                return evidence.expected("log.… of {0} in {0}/log, snapshot.… in {0}/data", server)
                        .see("{0}/zoo.cfg", server)
                        .at(InstallRun.DATA_FILES.of(server))
                        .actual(
                                "{0} has written {0}/{1}.…: without a dataLogDir everything goes to dataDir",
                                server,
                                misplacedFile
                                        .get()
                                        .substring(0, misplacedFile.get().lastIndexOf('.')));
            }
        }
        return pass("each server has log.… in its log folder and snapshot.… in its data folder");
    }

    private List<String> files(NodeId server, String prefix) {
        return get(InstallRun.DATA_FILES, server).stream()
                .filter(file -> file.startsWith(prefix, file.lastIndexOf('/') + 1))
                .toList();
    }

    Verdict hasThreeVoters() {
        for (NodeId server : InstallPlan.SERVERS) {
            ZooCfg config = ZooCfg.parse(get(InstallRun.MEMBERS, server)).orElse(new ZooCfg(Map.of()));
            List<String> voters = new ArrayList<>();
            List<String> nonVoters = new ArrayList<>();
            config.serverLines().forEach((number, line) -> {
                if (ServerLine.parse(line)
                        .filter(parsed -> !parsed.isObserver())
                        .isEmpty()) {
                    nonVoters.add(Message.of("server.{0} as observer", number));
                } else if (config.value("weight." + number).equals(Optional.of("0"))) {
                    nonVoters.add(Message.of("server.{0} with weight 0", number));
                } else {
                    voters.add("server." + number);
                }
            });
            if (voters.size() != InstallPlan.SERVERS.size() || !nonVoters.isEmpty()) {
                return evidence.expected("server.1, server.2 and server.3 as participants in /zookeeper/config")
                        .see("/start zk1 zk2 zk3, then zk get /zookeeper/config")
                        .at(InstallRun.MEMBERS.of(server))
                        .actual("{0} knows these voters: {1}; without a vote: {2}", server, voters, nonVoters);
            }
        }
        return pass("/zookeeper/config of each server lists three participants");
    }
}
