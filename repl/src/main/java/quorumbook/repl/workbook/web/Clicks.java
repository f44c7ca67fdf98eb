package quorumbook.repl.workbook.web;

import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.RemoteCommands;

/** Turns a click on the page into a command at the prompt. */
record Clicks(WorkbookMonitor monitor, RemoteCommands commands) {
    private static final Duration HANDOVER = Duration.ofSeconds(2);
    private static final int MAX_INPUT = 40;

    /** @param message a sentence for the page */
    record Result(HttpStatus status, String message) {}

    /** Why a click would be refused now. */
    Optional<String> obstacle() {
        if (!monitor.workbook().screen().isAttended()) {
            return Optional.of("The workbook is reading a script, so clicks are off.");
        }
        return commands.running()
                .map(input -> Texts.of(
                        "The prompt is busy with {0}. Clicks are off until it ends.",
                        DisplayText.of(input, MAX_INPUT)));
    }

    /** The command is built from our own verb and node name, never from the request's text. */
    Result run(@Nullable String attemptId, @Nullable String verb, @Nullable String server) {
        Optional<AttemptMonitor> attempt =
                monitor.attempt().filter(each -> Long.toString(each.id()).equals(attemptId));
        if (attempt.isEmpty()) {
            return new Result(HttpStatus.CONFLICT, "Nothing was run: the page showed an earlier attempt.");
        }
        Optional<ServerAction> action = ServerAction.named(verb);
        Optional<NodeId> node = attempt.get().cluster().spec().nodes().stream()
                .map(NodeSpec::id)
                .filter(id -> id.toString().equals(server))
                .findFirst();
        if (action.isEmpty() || node.isEmpty()) {
            return new Result(HttpStatus.BAD_REQUEST, "Nothing was run: there is no such action or server.");
        }
        String command = "/" + action.get().verb() + " " + node.get();
        if (obstacle().isEmpty() && commands.send(command, HANDOVER)) {
            return new Result(HttpStatus.OK, Texts.of("Sent {0} to the prompt.", command));
        }
        return new Result(
                HttpStatus.CONFLICT,
                Texts.of(
                        "{0} was not run. {1}",
                        command, obstacle().orElse("Close the menu or search at the prompt, and click again.")));
    }
}
