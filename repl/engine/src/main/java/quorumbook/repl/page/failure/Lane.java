package quorumbook.repl.page.failure;

import quorumbook.labs.text.Texts;
import quorumbook.labs.text.WorkerNames;

/** A participant of a sequence diagram. */
public record Lane(Role role, String name) {
    static final Lane LAB = new Lane(Role.LAB, Texts.of("other clients"));

    /** The roles in the order of their lanes, from left to right. {@code LAB} is the lane of the exercise's own clients. */
    public enum Role {
        PROGRAM,
        SERVER,
        LAB
    }

    static Lane program(String name) {
        return new Lane(Role.PROGRAM, WorkerNames.translatable(name));
    }
}
