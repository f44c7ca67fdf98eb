package quorumbook.labs.zookeeper.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Cause;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.Srvr;

/**
 * Starts the three servers from the learner's files twice, the first time with empty data, and records their state. The learner's files are
 * not changed, and afterwards no server is running.
 */
final class InstallRun {
    static final Note<String> STARTED = Note.text("servers were started from");
    static final Note<String> INFRASTRUCTURE_FAILURE = Note.text("hindered");
    static final Note<String> WRITTEN = Note.text("written");
    static final Note<String> READ_AGAIN = Note.text("read after the restart");

    // Notes for each server: why it exited unexpectedly, its /zookeeper/config, its settings, and the files that it
    // wrote.
    static final Note<String> EXIT_REASON = Note.text("end of ");
    static final Note<String> MEMBERS = Note.text("members by ");
    static final Note<List<String>> SETTINGS = Note.words("settings of ", "\n");
    static final Note<List<String>> DATA_FILES = Note.words("disk of ", "\n");

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final int LOG_LINES = 400;
    private static final String PATH = "/installed";

    private static final Pattern SETTING =
            Pattern.compile("(?:^| - )(tickTime|initLimit|syncLimit)(?:=| set to )(\\d+)$");

    private final Bench bench;
    private final Cluster cluster;
    private final InstallPlan plan;
    private final List<Event> events = new ArrayList<>();
    private Map<NodeId, Role> roles = Map.of();

    private InstallRun(Bench bench) {
        this.bench = bench;
        this.cluster = bench.cluster();
        this.plan = new InstallPlan(bench.given());
    }

    /** Runs the servers, and returns the observations. An infrastructure failure is recorded as a note, and is not the learner's fault. */
    static List<Event> on(Bench bench) throws InterruptedException {
        InstallRun run = new InstallRun(bench);
        try {
            run.killAll();
            UntrustedFiles.of(bench).ifPresent(files -> InstallPlan.SERVERS.forEach(files::writeFilesOf));
            InstallPlan.SERVERS.forEach(run.cluster::wipe);
            run.startAndRestart();
        } catch (ClusterException | KeeperException | IOException e) {
            run.note(INFRASTRUCTURE_FAILURE, String.valueOf(e.getMessage()));
        } finally {
            run.killAll();
        }
        return List.copyOf(run.events);
    }

    /** Kills each of the three servers that is running or paused. */
    static void killServers(Bench bench) {
        new InstallRun(bench).killAll();
    }

    /** The note for the role that the server's {@code srvr} command reported after start 1 or start 2. */
    static Note<Role> role(NodeId server, int start) {
        return new Note<>(Message.of("role of {0} after start {1}", server, start), Role::valueOf, Role::name);
    }

    private void startAndRestart() throws InterruptedException, KeeperException, IOException {
        note(STARTED, plan.folder());
        if (!startAll(1)) {
            return;
        }
        recordMembers();
        if (isEnsemble()) {
            recordSettings();
        }
        String written = "written at " + bench.clock().instant();
        try (ZooKeeper client = connect(cluster.connectString())) {
            client.create(PATH, written.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            note(WRITTEN, written);
        }
        cluster.stop(InstallPlan.SERVERS);
        recordDataFiles();
        // Skip the restart if the servers did not form an ensemble, because they would not form one the second time
        // either.
        if (isEnsemble() && startAll(2)) {
            try (ZooKeeper client = connect(cluster.connectString())) {
                note(READ_AGAIN, new String(client.getData(PATH, false, new Stat()), UTF_8));
            }
        }
    }

    /** Starts all three servers, and returns whether each has settled on a role. Their roles, and any exit, are recorded either way. */
    private boolean startAll(int startNumber) throws InterruptedException {
        InstallPlan.SERVERS.forEach(cluster::start);
        roles = Eventually.look(
                        ELECTION_TIMEOUT,
                        this::queryRoles,
                        now -> InstallPlan.SERVERS.stream().allMatch(server -> isSettled(now.get(server)))
                                || (firstExitedServer().isPresent() && haveAllAnsweredOrExited(now)))
                .last()
                .orElse(Map.of());
        roles.forEach((server, role) -> note(role(server, startNumber), role));
        firstExitedServer().ifPresent(server -> note(EXIT_REASON.of(server), exitReason(server)));
        return InstallPlan.SERVERS.stream().allMatch(server -> isSettled(roles.get(server)));
    }

    /**
     * Whether each server has either answered or exited. One mistake often stops several servers, and the verdict must name the server with
     * the lowest number, not the server that exits first. A server that answers has read its zoo.cfg, and keeps running.
     */
    private boolean haveAllAnsweredOrExited(Map<NodeId, Role> now) {
        return InstallPlan.SERVERS.stream().allMatch(server -> now.containsKey(server) || hasDied(server));
    }

    private Map<NodeId, Role> queryRoles() {
        Map<NodeId, Role> reportedRoles = new TreeMap<>();
        FourLetterWords.ask("srvr", clientEndpoints(), REPLY_TIMEOUT)
                .forEach((server, answer) ->
                        reportedRoles.put(server, Srvr.parse(answer).role()));
        return reportedRoles;
    }

    private boolean isEnsemble() {
        return roles.containsValue(Role.LEADER)
                && roles.values().stream().filter(Role.FOLLOWER::equals).count() == InstallPlan.SERVERS.size() - 1;
    }

    private static boolean isSettled(@org.jspecify.annotations.Nullable Role role) {
        return role != null && role != Role.LOOKING && role != Role.SILENT && role != Role.DOWN;
    }

    private Optional<NodeId> firstExitedServer() {
        return InstallPlan.SERVERS.stream().filter(this::hasDied).findFirst();
    }

    private boolean hasDied(NodeId server) {
        return cluster.condition(server) == Condition.DIED;
    }

    /** The message of the last exception in the server's log, or else the log's last line. */
    private String exitReason(NodeId server) {
        List<String> log = cluster.serverLog(server, LOG_LINES);
        return log.stream()
                .filter(line -> line.contains("Exception: ") && !line.contains("\tat "))
                .reduce((earlier, later) -> later)
                .map(line -> line.substring(line.lastIndexOf("Exception: ") + "Exception: ".length()))
                .orElse(log.isEmpty() ? "it said nothing" : log.get(log.size() - 1));
    }

    /** Records each server's /zookeeper/config, as they may differ. The queries run in parallel, since closing a client takes 100 ms. */
    private void recordMembers() throws InterruptedException {
        ExecutorService executor = Executors.newCachedThreadPool();
        try {
            Map<NodeId, Future<String>> answers = new TreeMap<>();
            InstallPlan.SERVERS.forEach(server -> answers.put(server, executor.submit(() -> members(server))));
            for (Map.Entry<NodeId, Future<String>> answer : answers.entrySet()) {
                note(MEMBERS.of(answer.getKey()), answer.getValue().get());
            }
        } catch (ExecutionException e) {
            throw new ClusterException(String.valueOf(Cause.of(e).getMessage()), e);
        } finally {
            executor.shutdownNow();
        }
    }

    private String members(NodeId server) throws InterruptedException, KeeperException, IOException {
        try (ZooKeeper client = connect(cluster.client(server).toString())) {
            byte[] config = client.getConfig(false, new Stat());
            return config == null ? "" : new String(config, UTF_8);
        }
    }

    /**
     * Records the settings that the servers really use: a file may have changed since it was checked, or a server may parse it differently.
     * The learner may leave {@code conf} out of {@code 4lw.commands.whitelist}, in which case the settings come from the server log.
     */
    private void recordSettings() {
        Map<NodeId, String> answers = FourLetterWords.ask("conf", clientEndpoints(), CONNECT_TIMEOUT);
        for (NodeId server : InstallPlan.SERVERS) {
            List<String> reported = settings(answers.getOrDefault(server, "").lines());
            note(SETTINGS.of(server), reported.isEmpty() ? settings(cluster.serverLog(server).stream()) : reported);
        }
    }

    private static List<String> settings(Stream<String> lines) {
        return lines.map(SETTING::matcher)
                .filter(Matcher::find)
                .map(setting -> setting.group(1) + "=" + setting.group(2))
                .toList();
    }

    private static ZooKeeper connect(String servers) throws IOException, InterruptedException {
        ZooKeeper client = new ZooKeeper(servers, (int) CONNECT_TIMEOUT.toMillis(), event -> {});
        boolean connected = false;
        try {
            connected =
                    Eventually.holds(CONNECT_TIMEOUT, () -> client.getState().isConnected());
        } finally {
            if (!connected) {
                client.close();
            }
        }
        if (!connected) {
            throw new ClusterException(Message.of(
                    "No server of {0} let a client in within {1} s, although it said that it serves.",
                    servers, CONNECT_TIMEOUT.toSeconds()));
        }
        return client;
    }

    private void recordDataFiles() throws IOException {
        for (NodeId server : InstallPlan.SERVERS) {
            List<String> files = new ArrayList<>();
            for (Path folder : List.of(Path.of(plan.dataDir(server)), Path.of(plan.dataLogDir(server)))) {
                Path written = folder.resolve("version-2");
                if (Files.isDirectory(written)) {
                    try (Stream<Path> all = Files.list(written)) {
                        all.map(file -> folder.getFileName() + "/version-2/" + file.getFileName())
                                .sorted()
                                .forEach(files::add);
                    }
                }
            }
            note(DATA_FILES.of(server), files);
        }
    }

    private Map<NodeId, Endpoint> clientEndpoints() {
        Map<NodeId, Endpoint> endpoints = new HashMap<>();
        InstallPlan.SERVERS.forEach(server -> endpoints.put(server, cluster.client(server)));
        return endpoints;
    }

    /** Kills all three servers, even if the learner started them, because the trial's servers need the same ports. */
    private void killAll() {
        Optional<ClusterException> firstFailure = Optional.empty();
        for (NodeId server : InstallPlan.SERVERS) {
            Condition condition = cluster.condition(server);
            if (condition == Condition.RUNNING || condition == Condition.PAUSED) {
                try {
                    cluster.kill(server);
                } catch (ClusterException e) {
                    // Remember the first failure, and still kill the other servers.
                    firstFailure = firstFailure.isPresent() ? firstFailure : Optional.of(e);
                }
            }
        }
        if (firstFailure.isPresent()) {
            throw firstFailure.get();
        }
    }

    private <T> void note(Note<T> note, T value) {
        events.add(note.event(bench.clock().instant(), value));
    }
}
