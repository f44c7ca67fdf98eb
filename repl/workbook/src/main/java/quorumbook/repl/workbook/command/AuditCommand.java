package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import quorumbook.labs.Attempt;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.TopicDeletion;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Playground;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.audit.Audit;
import quorumbook.repl.workbook.audit.CannotTell;
import quorumbook.repl.workbook.audit.Sends;
import quorumbook.repl.workbook.audit.StoredRecords;

/** Handles {@code /audit}: compares what the playground's producers have sent to a topic with what the topic has. */
final class AuditCommand implements CommandHandler<Workbook> {
    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty() ? Topics.of(workbook.session()) : List.of();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws IOException, InterruptedException {
        if (workbook.playground().isEmpty()) {
            return Reply.refused("Only the playground records what producers send. /play opens it.");
        }
        Attempt attempt = workbook.session().attempt();
        if (arguments.isEmpty() || attempt.cluster().bootstrapServers().isEmpty()) {
            return Reply.refused("Name a topic of a Kafka cluster, as in /audit orders");
        }
        String topic = arguments.first();
        workbook.session().recordInPlayground("/audit " + topic);
        workbook.screen().busy(Message.of("reading the topic {0}", topic));
        Playground playground = workbook.playground().get();
        Instant from = TopicDeletion.last(attempt.cluster(), topic)
                .filter(playground.began()::isBefore)
                .orElse(playground.began());
        // Outcomes count only up to now, and sends also during the read, so that a running producer causes no false
        // result.
        Instant until = Instant.now();
        try {
            StoredRecords stored = StoredRecords.read(attempt, topic);
            return Reply.done(new Audit(Sends.read(playground.sendLogs(), topic, from, until), stored).page());
        } catch (CannotTell e) {
            return Reply.failed(
                    Page.of(Span.warning(Message.of("The audit cannot tell. {0}", String.valueOf(e.getMessage())))));
        }
    }
}
