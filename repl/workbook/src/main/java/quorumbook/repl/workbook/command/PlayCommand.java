package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.SideBySide;
import quorumbook.labs.cluster.StandardPort;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Playground;
import quorumbook.repl.workbook.Workbook;

/** Opens the playground, and shows how to connect to it. */
final class PlayCommand implements CommandHandler<Workbook> {
    private static final String ZOOKEEPER_CLIENT = """
            var client = new ZooKeeper(
                "%s", 10_000, event -> {});
            """;
    private static final String KAFKA_CLIENT = """
            var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", "%s"),
                new StringSerializer(), new StringSerializer());
            """;

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        List<String> choices = new ArrayList<>(before.isEmpty() ? PlayOptions.KINDS : List.of());
        choices.addAll(List.of(PlayOptions.SERVERS, PlayOptions.BROKERS));
        choices.removeAll(before.all());
        return choices;
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws InterruptedException {
        if (workbook.playground().isEmpty() || !arguments.isEmpty()) {
            workbook.startPlayground(PlayOptions.parse(arguments).cluster());
        }
        Cluster cluster = workbook.session().attempt().cluster();
        Page.Builder page = Page.builder()
                .line(
                        Span.strong("Playground: "),
                        Span.plain(Texts.of("{0}, as {1}.", cluster.spec().describe(), Texts.of(cluster.runtime()))));
        if (cluster.spec() instanceof SideBySide) {
            page.line(Span.faint("Kafka runs in KRaft mode and does not use these ZooKeeper servers."));
        }
        return Reply.done(page.page(addresses(cluster))
                .gap()
                .line(Span.plain("To connect from your IDE:"))
                .verbatim(Tone.CODE, snippet(cluster))
                .gap()
                .line(Span.plain("There is no exercise, and nothing is saved. /help lists the commands."))
                .line(Span.plain("/back ends these servers and goes to your lesson. /exit leaves."))
                .build());
    }

    static Page addresses(Cluster cluster) {
        Page.Builder page = Page.builder();
        if (!cluster.connectString().isEmpty()) {
            page.verbatim(Tone.CODE, "ZooKeeper  " + cluster.connectString());
        }
        if (!cluster.bootstrapServers().isEmpty()) {
            page.verbatim(Tone.CODE, "Kafka      " + cluster.bootstrapServers());
        }
        for (StandardPort port : Playground.standardPorts(cluster.spec())) {
            int actual = cluster.client(port.node()).port();
            if (actual != port.number()) {
                page.line(Span.warning(Texts.of(
                        "Port {0} is in use by another program, so {1} listens on port {2}.",
                        port.number(), port.node(), actual)));
            }
        }
        return page.build();
    }

    private static String snippet(Cluster cluster) {
        String zooKeeper = cluster.connectString();
        String kafka = cluster.bootstrapServers();
        return ((zooKeeper.isEmpty() ? "" : ZOOKEEPER_CLIENT.formatted(zooKeeper))
                        + (kafka.isEmpty() ? "" : KAFKA_CLIENT.formatted(kafka)))
                .strip();
    }
}
