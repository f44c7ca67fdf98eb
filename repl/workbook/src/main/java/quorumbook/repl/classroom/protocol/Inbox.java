package quorumbook.repl.classroom.protocol;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Messages of the teacher, the oldest first. */
public record Inbox(List<Message> messages) {
    public Inbox {
        messages = List.copyOf(messages);
    }

    /**
     * One message. The constructor sanitises its text, so that it is safe to display. Ids increase from 1.
     *
     * @param handRaised present if the teacher wrote nothing, but has lowered the learner's hand or has undone that
     */
    public record Message(int id, Instant sent, String text, Optional<Boolean> handRaised) {
        public Message {
            text = SafeText.line(text, Limits.MESSAGE_LENGTH);
        }
    }
}
