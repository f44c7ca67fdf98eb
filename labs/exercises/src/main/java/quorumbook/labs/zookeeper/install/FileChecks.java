package quorumbook.labs.zookeeper.install;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Typos;

/**
 * Judges the learner's zoo.cfg and myid files before a server is started from them. An instance represents one server's zoo.cfg. "The
 * table" is the lesson's table of required folders, ports and settings.
 */
record FileChecks(Evidence evidence, InstallPlan plan, NodeId server, String name, String text) {

    /**
     * Whether servers may be started from the files. The folders, client ports and myid files must match the table. If no file has
     * {@code server.N} lines, each server starts standalone, and the learner should see that result. Otherwise these lines, tickTime,
     * initLimit and syncLimit must match the table too, or the servers could wait for each other for hours.
     */
    static boolean mayBeStarted(History history) {
        Evidence evidence = Evidence.of(history);
        Predicate<Judge> passes = judge -> judge.verdict(evidence) instanceof Verdict.Pass;
        return passes.test(FileChecks::foldersAndClientPorts)
                && passes.test(FileChecks::myid)
                && (InstallPlan.SERVERS.stream()
                                .allMatch(server -> of(evidence, server)
                                        .config()
                                        .serverLines()
                                        .isEmpty())
                        || (passes.test(FileChecks::serverLines) && passes.test(FileChecks::settings)));
    }

    private static FileChecks of(Evidence evidence, NodeId server) {
        String name = server + "/" + InstalledFiles.CONFIGURATION;
        return new FileChecks(
                evidence,
                new InstallPlan(evidence.given()),
                server,
                name,
                evidence.find(InstalledFiles.FILE.of(name)).orElse(""));
    }

    ZooCfg config() {
        return ZooCfg.parse(text).orElse(new ZooCfg(Map.of()));
    }

    Failure expected(String template, Object... arguments) {
        return expectedIn(evidence, name, template, arguments);
    }

    private static Failure expectedIn(Evidence evidence, String file, String template, Object... arguments) {
        Note<String> content = InstalledFiles.FILE.of(file);
        return evidence.expected(template, arguments)
                .see("{0}", file)
                .at(evidence.has(content) ? content : InstalledFiles.INSPECTED);
    }

    /** Ends the check at the first file with a mistake, and adds the mistake's cause if that is invisible in an editor. */
    private static void requireNoMistakeInAnyFile(Evidence evidence, Function<FileChecks, Optional<Verdict>> mistake) {
        evidence.get(InstalledFiles.INSPECTED);
        for (NodeId server : InstallPlan.SERVERS) {
            FileChecks file = of(evidence, server);
            mistake.apply(file).ifPresent(verdict -> {
                throw stopWith(FileMistakes.withExplanation(verdict, file.text()));
            });
        }
    }

    private static void requireNoLink(Evidence evidence, String name) {
        evidence.get(InstalledFiles.INSPECTED);
        for (NodeId server : InstallPlan.SERVERS) {
            String file = server + "/" + name;
            if (evidence.has(InstalledFiles.LINK_TO_OUTSIDE.of(file))) {
                throw stopWith(
                        evidence.expected("{0} is in the folder of the table", file)
                                .see("{0}", file)
                                .at(InstalledFiles.LINK_TO_OUTSIDE.of(file))
                                .actual(
                                        "a link leads out of that folder, and is not followed: use a file or a folder, not a link"));
            }
        }
    }

    private Stream<String> filesOfTheServer() {
        return evidence.all(Event.Noted.class).stream()
                .flatMap(noted -> InstalledFiles.FILE.subjectOf(noted).stream())
                .filter(file -> file.startsWith(server + "/"));
    }

    static Verdict foldersAndClientPorts(Evidence evidence) {
        requireNoLink(evidence, InstalledFiles.CONFIGURATION);
        List<FileChecks> missing = InstallPlan.SERVERS.stream()
                .map(server -> of(evidence, server))
                .filter(file -> !evidence.has(InstalledFiles.FILE.of(file.name())))
                .toList();
        if (!missing.isEmpty()) {
            List<String> names = missing.stream().map(FileChecks::name).toList();
            List<String> others = missing.stream()
                    .flatMap(FileChecks::filesOfTheServer)
                    .filter(file -> !file.endsWith("/myid"))
                    .toList();
            Failure failure = missing.get(0)
                    .expected("zk1/zoo.cfg, zk2/zoo.cfg and zk3/zoo.cfg below the folder of the table")
                    .see("/start {0}", missing.get(0).server());
            return others.isEmpty()
                    ? failure.actual("not there: {0}", names)
                    : failure.actual("not there: {0}; there is {1}", names, others);
        }
        requireNoMistakeInAnyFile(evidence, FileChecks::wrongFolderOrPort);
        return pass("three files, each with its own folders and client port");
    }

    private Optional<Verdict> wrongFolderOrPort() {
        if (ZooCfg.parse(text).isEmpty()) {
            return Optional.of(expected("{0} can be read as Java properties", name)
                    .actual("it has a broken \\u escape: a backslash does not stand for itself here, use / in paths"));
        }
        return config().value("dynamicConfigFile")
                .map(other -> expected("the list of servers is in {0} itself", name)
                        .actual("dynamicConfigFile={0}: the list would be read from there", other))
                .or(() -> wrongFolder("dataDir", plan.dataDir(server)))
                .or(() ->
                        config().value("dataLogDir").flatMap(any -> wrongFolder("dataLogDir", plan.dataLogDir(server))))
                .or(this::wrongClientPort);
    }

    private Optional<Verdict> wrongFolder(String key, String wanted) {
        String written = config().value(key).orElse("");
        Failure failure = expected("{0} of {1} is {2}", key, name, shortened(wanted));
        try {
            Path path = Path.of(written);
            if (path.normalize().equals(Path.of(wanted).normalize())) {
                return Optional.empty();
            }
            if (written.isEmpty()) {
                return Optional.of(failure.actual("the file does not say {0}", key));
            }
            if (written.matches("[$~].*")) {
                return Optional.of(failure.actual(
                        "{0}={1}: a server does not expand {2}, and reads the value literally",
                        key, written, written.charAt(0)));
            }
            return Optional.of(
                    path.isAbsolute()
                            ? failure.actual("{0}={1}", key, shortened(written))
                            : failure.actual(
                                    "{0}={1}: a relative path depends on where the server is started", key, written));
        } catch (InvalidPathException e) {
            return Optional.of(failure.actual("{0}={1} is no path", key, written));
        }
    }

    private String shortened(String path) {
        return path.startsWith(plan.folder() + "/")
                ? "…" + path.substring(plan.folder().length())
                : path;
    }

    private Optional<Verdict> wrongClientPort() {
        int wanted = plan.ports(server).client();
        Failure failure = expected("{0} listens for clients at {1}, port {2}", server, InstallPlan.HOST, wanted);
        Optional<ServerLine.ClientAddress> address = config().clientAddress(server.number());
        if (address.isEmpty()) {
            return config().value("clientPort")
                    .map(port -> failure.actual("clientPort={0} is no port", port))
                    .or(() -> Optional.of(failure.actual("the file says no clientPort")));
        }
        int port = address.get().port();
        if (port != wanted) {
            return plan.purposeOf(port)
                    .map(other -> failure.actual("port {0}, which is {1}", port, other))
                    .or(() -> Optional.of(failure.actual("port {0}", port)));
        }
        Optional<String> host = address.get().host();
        return host.isEmpty()
                ? Optional.of(failure.actual("at every address of this machine: {0}", config().whyOpenToAll()))
                : host.filter(each -> !InstallPlan.isLoopback(each))
                        .map(each -> failure.actual("at {0}, port {1}", each, wanted));
    }

    static Verdict serverLines(Evidence evidence) {
        requireNoMistakeInAnyFile(evidence, file -> new ServerLineChecks(file).mistake());
        return pass("server.1, server.2 and server.3 in each of the three files");
    }

    static Verdict myid(Evidence evidence) {
        requireNoLink(evidence, InstalledFiles.MYID);
        for (NodeId server : InstallPlan.SERVERS) {
            String file = server + "/" + InstalledFiles.MYID;
            Failure failure = expectedIn(evidence, file, "{0} holds {1}", file, server.number());
            Optional<String> content = evidence.find(InstalledFiles.FILE.of(file));
            if (content.isEmpty()) {
                List<String> elsewhere = of(evidence, server)
                        .filesOfTheServer()
                        .filter(other -> other.toLowerCase(Locale.ROOT).contains("myid"))
                        .toList();
                return elsewhere.isEmpty()
                        ? failure.actual(
                                "there is no such file: {0} would not know which server line is its own", server)
                        : failure.actual(
                                "there is no such file; there is {0}, but a server looks for myid in its dataDir",
                                elsewhere);
            }
            String line = content.get().lines().findFirst().orElse("");
            if (!isReadAs(line, server.number())) {
                return FileMistakes.encodingMistake(content.get())
                        .map(why -> failure.actual("it holds {0}: {1}", Typos.visible(line), why))
                        .orElseGet(() -> wrongNumber(failure, line, server));
            }
        }
        return pass("1, 2 and 3 in the data folders of zk1, zk2 and zk3");
    }

    private static Verdict wrongNumber(Failure failure, String line, NodeId server) {
        if (isReadAs(line.strip(), server.number())) {
            return failure.actual(
                    "it holds {0}: the first line is read as it is, with its spaces", Typos.visible(line));
        }
        return line.matches("[1-3]")
                ? failure.actual(
                        "it holds {0}: {1} would take itself for server {2}, and listen at that one's ports",
                        Typos.visible(line), server, line)
                : failure.actual("it holds {0}", Typos.visible(line));
    }

    static Verdict settings(Evidence evidence) {
        InstallPlan plan = new InstallPlan(evidence.given());
        Map<String, Integer> table = new LinkedHashMap<>();
        table.put("tickTime", plan.tick());
        table.put("initLimit", plan.initLimit());
        table.put("syncLimit", plan.syncLimit());
        requireNoMistakeInAnyFile(
                evidence,
                file -> table.entrySet().stream()
                        .flatMap(setting -> file.wrongSetting(setting.getKey(), setting.getValue()).stream())
                        .findFirst());
        RunChecks.requireSettings(evidence, table);
        return pass("in all three files: {0}", table);
    }

    private Optional<Verdict> wrongSetting(String key, int wanted) {
        Failure failure = expected("{0}={1} in {2}", key, wanted, name);
        Optional<String> value = config().value(key);
        long millis = (long) wanted * plan.tick();
        return value.isEmpty()
                ? Optional.of(failure.actual("the file does not say {0}", key))
                : value.filter(written -> !isReadAs(written, wanted))
                        .map(written -> key.endsWith("Limit") && written.equals(Long.toString(millis))
                                ? failure.actual(
                                        "it says {0}={1}, which are ticks, not milliseconds: {1} ticks of {2} ms are {3} minutes",
                                        key, written, plan.tick(), millis * plan.tick() / 60_000)
                                : failure.actual("it says {0}={1}", key, written));
    }

    /** Whether ZooKeeper's QuorumPeerConfig would parse the text as this number: 01 is 1, and a space is not allowed. */
    private static boolean isReadAs(String text, int number) {
        try {
            return Long.parseLong(text) == number;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
