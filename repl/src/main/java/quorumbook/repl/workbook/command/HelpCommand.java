package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Lists the commands, or explains one. */
final class HelpCommand implements Command {
    /** The tools and the predefined Java. Each has a page among the resources. */
    static final List<String> TOPICS =
            List.of("zk", "kafka", "producer", "consumer", "admin", "given", "report", "connectString");

    @Override
    public String name() {
        return "help";
    }

    @Override
    public String usage() {
        return "/help [COMMAND]";
    }

    @Override
    public String about() {
        return "list the commands, or explain one: /help check";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty()
                ? Stream.concat(Commands.all().stream().map(Command::name), TOPICS.stream())
                        .toList()
                : List.of();
    }

    @Override
    public Reply run(Desk desk, Words words) {
        if (words.isEmpty()) {
            return Reply.done(everything());
        }
        String name = words.first().startsWith("/") ? words.first().substring(1) : words.first();
        String topic = name.replaceFirst("\\(.*", "")
                .replaceFirst("^kafka-.*", "kafka")
                .replaceFirst("^zkServer.*", "zk")
                .replace("bootstrapServers", "connectString");
        if (TOPICS.contains(topic)) {
            return Reply.done(topic(topic));
        }
        Optional<Command> command = Commands.find(name);
        return command.map(each -> Reply.done(page(each)))
                .orElseGet(() -> Reply.refused(Typos.unknown(words.first(), name)));
    }

    private static Page topic(String name) {
        try (InputStream text = Objects.requireNonNull(HelpCommand.class.getResourceAsStream("help/" + name + ".md"))) {
            return Page.markdown(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Page everything() {
        List<List<Span>> rows = new ArrayList<>();
        Commands.all().forEach(command -> rows.add(List.of(Span.code(command.usage()), Span.plain(command.about()))));
        return Page.writing()
                .table(List.of(), rows)
                .line(
                        Span.code("zk …"),
                        Span.plain(" is ZooKeeper's shell, "),
                        Span.code("kafka-…"),
                        Span.plain(
                                " are Kafka's tools, anything else is Java. You can shorten a command to any unique prefix."))
                .line(Span.plain("For examples, type "), Span.code("/help " + String.join(" | ", TOPICS)))
                .done();
    }

    static Page page(Command command) {
        Page page = Page.writing()
                .indented(2, Span.code(command.usage()), Span.plain("  " + command.about()))
                .done();
        return command.more().isEmpty() ? page : page.then(Page.markdown(command.more()));
    }
}
