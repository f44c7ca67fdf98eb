package quorumbook.repl.workbook.handin;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.repl.attempt.Fact;
import quorumbook.repl.attempt.RecordedInput;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.RequiredConstants;

/**
 * Replaces the addresses and the session id of one cluster by forms that work on any cluster. A tool's line gets an address such as
 * {@code zk2:2181}, which {@code LabAddresses} resolves again, and Java gets a part of {@code connectString()}.
 */
record ServerNames(Map<NodeId, Endpoint> addresses) {
    // Only the arguments that these patterns match are rewritten. Anywhere else in a tool's command, an address is
    // data.
    private static final Pattern ZK_ADDRESSES = Pattern.compile("^zk\\s+(?:connect|-server)\\s+\\S+");
    private static final Pattern FOUR_LETTER_WORD = Pattern.compile("^zk\\s+[a-z]{4}\\s+[^/-].*");
    private static final Pattern KAFKA_ADDRESSES =
            Pattern.compile("(?:\\s--?b[a-z-]*|\\s-C|bootstrap\\.(?:servers|controllers))[\\s=]+\\S+");

    RecordedInput rewrite(RecordedInput line) {
        String text = line.text();
        return line.withText(
                switch (Language.of(text)) {
                    case ZK -> {
                        String named = replace(text, ZK_ADDRESSES, true, server -> server + ":2181");
                        yield replace(named, FOUR_LETTER_WORD, true, NodeId::toString);
                    }
                    case KAFKA -> replace(text, KAFKA_ADDRESSES, false, server -> server + ":9092");
                    case JAVA -> rewriteJava(line);
                    case COMMAND, ZK_SERVER, SHELL -> text;
                });
    }

    private String replace(String line, Pattern argument, boolean isForZooKeeper, Function<NodeId, String> name) {
        return argument.matcher(line).replaceAll(found -> {
            String text = found.group();
            for (Map.Entry<NodeId, Endpoint> server : addresses.entrySet()) {
                if ((server.getKey().kind() == NodeId.Kind.ZK) == isForZooKeeper) {
                    String spellings =
                            spellings(server.getValue()).map(Pattern::quote).collect(Collectors.joining("|"));
                    text = text.replaceAll("(?:" + spellings + ")(?!\\d)", name.apply(server.getKey()));
                }
            }
            return Matcher.quoteReplacement(text);
        });
    }

    private static Stream<String> spellings(Endpoint address) {
        return Stream.of(address.host(), "127.0.0.1", "localhost", "0.0.0.0").map(host -> host + ":" + address.port());
    }

    private String rewriteJava(RecordedInput line) {
        Map<String, String> texts = new HashMap<>();
        Map<String, String> numbers = new HashMap<>();
        Map.of(NodeId.Kind.ZK, "connectString()", NodeId.Kind.KAFKA, "bootstrapServers()")
                .forEach((kind, addressListCall) -> {
                    List<Endpoint> servers = addresses.entrySet().stream()
                            .filter(server -> server.getKey().kind() == kind)
                            .sorted(Map.Entry.comparingByKey())
                            .map(Map.Entry::getValue)
                            .toList();
                    for (int index = 0; index < servers.size(); index++) {
                        String address = servers.size() == 1
                                ? addressListCall
                                : addressListCall + ".split(\",\")[" + index + "]";
                        String port = addressListCall + ".split(\"[:,]\")[" + (2 * index + 1) + "]";
                        spellings(servers.get(index)).forEach(each -> texts.put(each, address));
                        texts.put(Integer.toString(servers.get(index).port()), port);
                        numbers.put(Integer.toString(servers.get(index).port()), "Integer.parseInt(" + port + ")");
                    }
                });
        line.facts(Fact.InSession.class)
                .flatMap(session -> Stream.of(session.id() + "l", "0x" + Long.toHexString(session.id()) + "l"))
                .forEach(id -> numbers.put(id, "zk.getSessionId()"));
        return new JavaLiterals(texts, numbers).rewrite(line.text(), RequiredConstants.of(List.of(line.text())));
    }
}
