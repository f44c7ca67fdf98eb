package quorumbook.repl.attempt.command;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.input.Pipeline;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;

/** Shows the log of a server, a drill's application or a worker, or sends it through filters such as {@code grep}. */
final class LogsCommand implements CommandHandler<AttemptSession> {
    /** {@code /logs tool} shows the last stack trace of a Kafka tool. */
    private static final String TOOL = "tool";

    private static final int USUAL = 20;
    private static final int SEARCHED = 20_000;

    /** Enough lines to find the beginning of a long stack trace. */
    private static final int CONTEXT = 400;

    @Override
    public List<String> choices(AttemptSession session, Words before) {
        return before.isEmpty()
                ? Stream.concat(
                                ApplicationControl.namesWithServers(session).stream(),
                                WorkerOutput.names(session).stream())
                        .toList()
                : List.of();
    }

    @Override
    public Reply run(AttemptSession session, Words typed) throws Exception {
        Pipeline line = Pipeline.parse("/logs " + typed.text(), UnaryOperator.identity());
        Words words = WorkerOutput.withJoinedName(session, new Words(new Words(line.command()).rest()));
        if (!words.rest().matches("[1-9]\\d{0,5}|")) {
            return Reply.refused(Message.of(
                    "'{0}' is not a number of lines; /logs {1} 100 shows the last 100.", words.rest(), words.first()));
        }
        List<String> logs = choices(session, new Words(""));
        if (!WorkerOutput.names(session).isEmpty()
                && !logs.contains(words.first())
                && stackTrace(session, words).isEmpty()
                && NodeId.parse(words.first()).isEmpty()) {
            return Reply.refused(Message.of("Which log? There are: {0}.", logs));
        }
        if (words.isEmpty()) {
            return Reply.refused(Message.of(
                    "Which server? /logs {0} shows its last lines.",
                    session.attempt().cluster().spec().nodes().get(0).id()));
        }
        if (line.filters().isEmpty() && line.outputFile().isEmpty()) {
            return NodeId.parse(words.first()).isPresent()
                    ? ofServer(session.attempt().cluster(), words)
                    : shown(words.first(), read(session, words, USUAL));
        }
        session.interpreters().tools().print(line, () -> read(session, words, SEARCHED));
        return Reply.done(Page.empty());
    }

    private static Reply ofServer(Cluster cluster, Words words) {
        NodeId server = Nodes.named(cluster, words.first());
        if (!words.rest().isEmpty()) {
            int lines = Integer.parseInt(words.rest());
            return shown(words.first(), LogExcerpt.last(cluster.serverLog(server, lines + CONTEXT), lines));
        }
        List<String> log = LogExcerpt.withoutFrames(cluster.serverLog(server, CONTEXT));
        Page page = shown(
                        words.first(),
                        cluster.condition(server) == Condition.DIED
                                ? LogExcerpt.fromLastErrors(log, USUAL)
                                : LogExcerpt.last(log, USUAL))
                .page();
        return Reply.done(
                log.size() <= USUAL
                        ? page
                        : page.then(Page.of(Span.faint(
                                Message.of("/logs {0} 100 shows more lines, with whole stack traces.", server)))));
    }

    private static List<String> read(AttemptSession session, Words words, int defaultLines)
            throws InterruptedException {
        int lines = words.rest().isEmpty() ? defaultLines : Integer.parseInt(words.rest());
        Optional<List<String>> output =
                WorkerOutput.lines(session, words.first()).or(() -> stackTrace(session, words));
        if (output.isPresent()) {
            int size = output.get().size();
            return output.get().subList(words.rest().isEmpty() ? 0 : Math.max(0, size - lines), size);
        }
        Cluster cluster = session.attempt().cluster();
        return ApplicationControl.named(session, words.first())
                .map(application -> application.log().last(lines))
                .orElseGet(() -> cluster.serverLog(Nodes.named(cluster, words.first()), lines));
    }

    private static Optional<List<String>> stackTrace(AttemptSession session, Words words) {
        return words.first().equals(TOOL)
                ? Optional.of(session.interpreters().lastStackTrace()).filter(lines -> !lines.isEmpty())
                : Optional.empty();
    }

    private static Reply shown(String name, List<String> log) {
        return Reply.done(
                log.isEmpty()
                        ? Page.of(Span.faint(Message.of("{0} has not written anything yet.", name)))
                        : Page.writing()
                                .verbatim(Tone.PLAIN, Texts.join("\n", log))
                                .done());
    }
}
