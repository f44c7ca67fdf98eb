package quorumbook.labs.zookeeper.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import quorumbook.labs.cluster.NodeId;

/**
 * Validates an untrusted zoo.cfg before a server on this machine is started from it. A server turns each unknown key into a system
 * property, and some system properties specify classes, files and ports. So only settings that are known to be harmless are allowed. The
 * file is parsed as a server parses it: each byte is one character, and whitespace is removed as by {@link String#trim}.
 *
 * @param originalText the file's text, with one character for each byte
 * @param settings the settings by their untrimmed keys, because a server processes two keys separately even if they differ only in whitespace
 */
record UntrustedConfig(InstallPlan plan, NodeId server, String originalText, Map<String, String> settings) {
    /** These settings are allowed with any value, because the worst that a bad value can do is make the server exit. */
    private static final Set<String> ALLOWED_WITH_ANY_VALUE = Set.of(
            "initLimit",
            "syncLimit",
            "connectToLearnerMasterLimit",
            "electionAlg",
            "peerType",
            "standaloneEnabled",
            // Harmless, because only a super user may change the list of servers, and there is no super user.
            "reconfigEnabled",
            "syncEnabled",
            "leaderServes",
            "forceSync",
            "maxClientCnxns",
            "clientPortListenBacklog",
            "minSessionTimeout",
            "maxSessionTimeout",
            "autopurge.snapRetainCount",
            "4lw.commands.whitelist",
            // Harmless, because nothing listens on this port while the admin server is off, and the file may not turn
            // it on.
            "admin.serverPort");

    private static final int MIN_TICK_MILLIS = 100;

    private static final Set<String> ALLOWED_IF_FALSE =
            Set.of("admin.enableServer", "quorumListenOnAllIPs", "sslQuorum");

    private static final List<String> RECOGNIZED_PREFIXES = List.of("server.", "group", "weight", "metricsProvider.");

    /** Binds the client port to loopback. The empty line is needed because the file may end in a backslash, which continues the line. */
    private static final String LOOPBACK_ADDRESS_LINE = "\n\nclientPortAddress=" + InstallPlan.HOST + "\n";

    static UntrustedConfig read(InstallPlan plan, NodeId server, byte[] text) {
        String originalText = new String(text, ISO_8859_1);
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(originalText));
        } catch (IllegalArgumentException e) {
            // A malformed escape. A server cannot parse the file either, so none of its keys takes effect.
            return new UntrustedConfig(plan, server, originalText, Map.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> settings = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> settings.put(key, properties.getProperty(key).trim()));
        return new UntrustedConfig(plan, server, originalText, settings);
    }

    /** The first key whose setting could do more than this exercise needs; empty if the file is safe. */
    Optional<String> firstForbiddenKey() {
        return settings.entrySet().stream()
                .filter(line -> !isHarmless(line.getKey().trim(), line.getValue()))
                .map(line -> printableAscii(line.getKey()))
                .findFirst();
    }

    private boolean isHarmless(String key, String value) {
        return switch (key) {
            case "dataDir" -> isExpectedFolder(value, plan.dataDir(server));
            case "dataLogDir" -> isExpectedFolder(value, plan.dataLogDir(server));
            case "clientPort" ->
                !isNumberMatching(value, port -> port != plan.ports(server).client());
            // A very short tickTime or purge interval would keep a processor busy.
            case "tickTime" -> !isNumberMatching(value, tick -> tick < MIN_TICK_MILLIS);
            case "autopurge.purgeInterval" -> value.matches("\\d+");
            case "clientPortAddress" -> InstallPlan.isLoopback(value);
            case "server.1", "server.2", "server.3" ->
                ServerLine.parse(value)
                        .filter(this::usesOnlyPlannedLoopbackPorts)
                        .isPresent();
            default ->
                ALLOWED_WITH_ANY_VALUE.contains(key)
                        || ALLOWED_IF_FALSE.contains(key) && value.equalsIgnoreCase("false")
                        || isIgnoredByZooKeeper(key);
        };
    }

    /** No ZooKeeper setting has a space or a non-ASCII character in its name, so such a key is ignored unless its prefix is recognized. */
    private static boolean isIgnoredByZooKeeper(String key) {
        return !key.equals(printableAscii(key)) && RECOGNIZED_PREFIXES.stream().noneMatch(key::startsWith);
    }

    private static boolean isExpectedFolder(String value, String expected) {
        try {
            // Reject "..", because a server would also create the folders that normalization removes from the path.
            return !value.contains("..") && Path.of(value).normalize().equals(Path.of(expected));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Whether the value is a number that meets the condition. A value that is not a number is harmless, because the server exits. */
    private static boolean isNumberMatching(String value, IntPredicate condition) {
        try {
            return condition.test(Integer.parseInt(value));
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private boolean usesOnlyPlannedLoopbackPorts(ServerLine line) {
        return InstallPlan.isLoopback(line.host())
                && plan.purposeOf(line.quorumPort()).isPresent()
                && plan.purposeOf(line.electionPort()).isPresent()
                && line.client()
                        .filter(address ->
                                !address.host().map(InstallPlan::isLoopback).orElse(false)
                                        || plan.purposeOf(address.port()).isEmpty())
                        .isEmpty();
    }

    /**
     * The text that the server may read. If it sets a client port without an address, as the lesson's first example does, the loopback
     * address is appended. Otherwise the whole network could connect to the server.
     */
    byte[] text() {
        boolean isOpenToAll = has("clientPort") && !has("clientPortAddress");
        return isOpenToAll
                ? (originalText + LOOPBACK_ADDRESS_LINE).getBytes(ISO_8859_1)
                : originalText.getBytes(ISO_8859_1);
    }

    private boolean has(String key) {
        return settings.keySet().stream().anyMatch(each -> each.trim().equals(key));
    }

    private static String printableAscii(String key) {
        return key.replaceAll("[^!-~]", "");
    }
}
