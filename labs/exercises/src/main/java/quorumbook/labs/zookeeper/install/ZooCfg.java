package quorumbook.labs.zookeeper.install;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import quorumbook.labs.kit.Message;

/**
 * A zoo.cfg, parsed as Java properties like a server does. Missing settings have no default values here.
 *
 * @param rawSettings the untrimmed keys and values. A server trims most of them, but not the value of a server line.
 */
record ZooCfg(Map<String, String> rawSettings) {
    private static final String ADDRESS = "clientPortAddress";

    /** Parses the text; empty if a server could not parse it, which only a malformed escape can cause. */
    static Optional<ZooCfg> parse(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> rawSettings = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> rawSettings.put(key, properties.getProperty(key)));
        return Optional.of(new ZooCfg(rawSettings));
    }

    Optional<String> value(String key) {
        return rawSettings.entrySet().stream()
                .filter(line -> line.getKey().strip().equals(key))
                .map(line -> line.getValue().strip())
                .findFirst();
    }

    /** Explains why the client port listens on every interface. A server treats a non-ASCII space after a key as part of the key. */
    String whyOpenToAll() {
        return value(ADDRESS).isPresent()
                ? Message.of("a wide space after the name {0} makes it another name", ADDRESS)
                : Message.of("the file says no {0}", ADDRESS);
    }

    /** The value of each {@code server.N} line, by server number. */
    Map<Integer, String> serverLines() {
        Map<Integer, String> lines = new TreeMap<>();
        rawSettings.forEach((key, value) -> ServerLine.number(key).ifPresent(number -> lines.put(number, value)));
        return lines;
    }

    /**
     * The client address from this server's line, or else from {@code clientPort}. Without a host, the server listens on every interface.
     */
    Optional<ServerLine.ClientAddress> clientAddress(int server) {
        Optional<ServerLine.ClientAddress> inServerLine = Optional.ofNullable(
                        serverLines().get(server))
                .flatMap(ServerLine::parse)
                .flatMap(ServerLine::client);
        return inServerLine.or(() -> value("clientPort")
                .filter(port -> port.matches("\\d{1,5}"))
                .map(port -> new ServerLine.ClientAddress(
                        value(ADDRESS).filter(address -> rawSettings.containsKey(ADDRESS)), Integer.parseInt(port))));
    }
}
