package quorumbook.repl.attempt.command;

import java.util.List;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;

/** Shows the end of a server log. */
final class LogsCommand implements CommandHandler<AttemptSession> {

    private static final int USUAL = 20;

    @Override
    public List<String> choices(AttemptSession session, Words before) {
        return before.isEmpty() ? Nodes.names(session) : List.of();
    }

    @Override
    public Reply run(AttemptSession session, Words words) throws Exception {
        if (!words.rest().matches("[1-9]\\d{0,5}|")) {
            return Reply.refused(Message.of(
                    "'{0}' is not a number of lines; /logs {1} 100 shows the last 100.", words.rest(), words.first()));
        }
        Cluster cluster = session.attempt().cluster();
        if (words.isEmpty()) {
            return Reply.refused(Message.of(
                    "Which server? /logs {0} shows its last lines.",
                    cluster.spec().nodes().get(0).id()));
        }
        NodeId node = Nodes.named(cluster, words.first());
        int lines = words.rest().isEmpty() ? USUAL : Integer.parseInt(words.rest());
        List<String> log = cluster.serverLog(node, lines);
        return Reply.done(
                log.isEmpty()
                        ? Page.of(Span.faint(Message.of("{0} has not written anything yet.", node)))
                        : Page.writing()
                                .verbatim(Tone.PLAIN, String.join("\n", log))
                                .done());
    }
}
