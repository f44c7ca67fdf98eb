package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.ServerStateText;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Status;

/** Builds the status line: the lesson, the number of running jobs, and the name and role of each server. */
final class StatusLine {
    private StatusLine() {}

    static Status of(String name, AttemptSession session) {
        List<Span> servers = new ArrayList<>();
        // The jobs come before the servers, because a narrow terminal truncates the line.
        int jobs = session.interpreters().tools().jobs().runningCommands().size();
        if (jobs > 0) {
            servers.add(Span.strong(jobs == 1 ? Texts.of("1 job") : Texts.of("{0} jobs", jobs)));
        }
        Optional<String> preparing = session.preparationPhase();
        preparing.ifPresent(phase -> servers.add(Span.warning(phase)));
        if (session.hasLab() && preparing.isEmpty()) {
            session.observation().ifPresent(seen -> seen.servers().forEach(server -> servers.add(span(server))));
        }
        return new Status(name, servers);
    }

    private static Span span(ServerSight server) {
        return new Span(ServerStateText.role(server).tone(), Texts.of("{0} {1}", server.node(), word(server)));
    }

    /** The label of the server's role. It is short, so that five servers fit in 80 columns. */
    private static String word(ServerSight server) {
        return switch (server.role()) {
            case ACTIVE_CONTROLLER ->
                server.node().kind() == NodeId.Kind.CONTROLLER ? Texts.of("active") : "controller";
            case CONTROLLER -> Texts.of("standby");
            default -> ServerStateText.word(server.role());
        };
    }
}
