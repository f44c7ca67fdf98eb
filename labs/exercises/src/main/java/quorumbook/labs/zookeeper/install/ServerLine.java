package quorumbook.labs.zookeeper.install;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code server.N=host:quorumPort:electionPort} line of a zoo.cfg, with the optional role (participant or observer) and client address.
 *
 * @param client the client address after the semicolon, if there is one
 */
record ServerLine(String host, int quorumPort, int electionPort, boolean isObserver, Optional<ClientAddress> client) {
    private static final Pattern SYNTAX = Pattern.compile(
            "(\\[[^]]+]|[^:;|\\s]+):(\\d{1,5}):(\\d{1,5})(?::(participant|observer))?(?:;(?:(\\[[^]]+]|[^:;\\s]+):)?(\\d{1,5}))?",
            Pattern.CASE_INSENSITIVE);

    /** Either {@code address:port}, or only a port, which means that the server listens on every interface. */
    record ClientAddress(Optional<String> host, int port) {}

    /** Parses the text after the equals sign; empty if a server could not parse it. */
    static Optional<ServerLine> parse(String value) {
        Matcher matcher = SYNTAX.matcher(value);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Optional<ClientAddress> client = Optional.ofNullable(matcher.group(6))
                .map(port -> new ClientAddress(Optional.ofNullable(matcher.group(5)), Integer.parseInt(port)));
        return Optional.of(new ServerLine(
                matcher.group(1),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)),
                "observer".equalsIgnoreCase(matcher.group(4)),
                client));
    }

    /** The number of a key such as {@code server.1}; empty for any other key. */
    static OptionalInt number(String key) {
        Matcher matcher = Pattern.compile("server\\.(\\d{1,9})").matcher(key);
        return matcher.matches() ? OptionalInt.of(Integer.parseInt(matcher.group(1))) : OptionalInt.empty();
    }
}
