package quorumbook.repl.attempt.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;

/** Shows the end of a server log, or the output of a worker. */
final class LogsCommand implements CommandHandler<AttemptSession> {

    private static final int USUAL = 20;

    @Override
    public List<String> choices(AttemptSession session, Words before) {
        return before.isEmpty()
                ? Stream.concat(Nodes.names(session).stream(), WorkerOutput.names(session).stream())
                        .toList()
                : List.of();
    }

    @Override
    public Reply run(AttemptSession session, Words typed) throws Exception {
        Words words = WorkerOutput.withJoinedName(session, typed);
        if (!words.rest().matches("[1-9]\\d{0,5}|")) {
            return Reply.refused(Message.of(
                    "'{0}' is not a number of lines; /logs {1} 100 shows the last 100.", words.rest(), words.first()));
        }
        Optional<List<String>> output = WorkerOutput.lines(session, words.first());
        if (output.isPresent()) {
            int size = output.get().size();
            return shown(
                    words.first(),
                    output.get()
                            .subList(
                                    words.rest().isEmpty() ? 0 : Math.max(0, size - Integer.parseInt(words.rest())),
                                    size));
        }
        Cluster cluster = session.attempt().cluster();
        if (!WorkerOutput.names(session).isEmpty()
                && NodeId.parse(words.first()).isEmpty()) {
            return Reply.refused(Message.of("Which log? There are: {0}.", choices(session, new Words(""))));
        }
        if (words.isEmpty()) {
            return Reply.refused(Message.of(
                    "Which server? /logs {0} shows its last lines.",
                    cluster.spec().nodes().get(0).id()));
        }
        NodeId node = Nodes.named(cluster, words.first());
        int lines = words.rest().isEmpty() ? USUAL : Integer.parseInt(words.rest());
        return shown(node.toString(), cluster.serverLog(node, lines));
    }

    private static Reply shown(String name, List<String> log) {
        return Reply.done(
                log.isEmpty()
                        ? Page.of(Span.faint(Message.of("{0} has not written anything yet.", name)))
                        : Page.writing()
                                .verbatim(Tone.PLAIN, String.join("\n", log))
                                .done());
    }
}
