package quorumbook.repl.engine.tools;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.agent.UsualAddresses;

/** Replaces the addresses that tutorials use, in a tool's arguments, with those of the lab's servers. */
final class LabAddresses {
    private static final List<String> TAKE_BROKERS = List.of("--bootstrap-server", "--broker-list");
    private static final Pattern WITH_BROKERS =
            Pattern.compile("(--bootstrap-server=|--broker-list=|bootstrap\\.servers=)(.*)");

    private LabAddresses() {}

    /** A chroot path at the end stays. */
    static String inConnectString(String typed, String ensemble) {
        int path = typed.contains("/") ? typed.indexOf('/') : typed.length();
        return replace(typed.substring(0, path), UsualAddresses.ZOOKEEPER, ensemble) + typed.substring(path);
    }

    /** @param previous the argument before this one */
    static String inKafkaArgument(String previous, String argument, String brokers) {
        Matcher setting = WITH_BROKERS.matcher(argument);
        if (setting.matches()) {
            return setting.group(1) + replace(setting.group(2), UsualAddresses.KAFKA, brokers);
        }
        return TAKE_BROKERS.contains(previous) ? replace(argument, UsualAddresses.KAFKA, brokers) : argument;
    }

    /** A host name with a number means that server, and any other usual address means all of them. */
    private static String replace(String addresses, Pattern usual, String ofTheLab) {
        List<String> servers = List.of(ofTheLab.split(","));
        return Stream.of(addresses.split(",", -1))
                .flatMap(address -> {
                    Matcher found = usual.matcher(address);
                    if (!found.matches() || servers.contains(address)) {
                        return Stream.of(address);
                    }
                    int number = found.group(1) == null ? 0 : Integer.parseInt(found.group(1));
                    return number >= 1 && number <= servers.size()
                            ? Stream.of(servers.get(number - 1))
                            : servers.stream();
                })
                .distinct()
                .collect(Collectors.joining(","));
    }
}
