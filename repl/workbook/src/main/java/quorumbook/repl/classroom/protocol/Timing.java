package quorumbook.repl.classroom.protocol;

import quorumbook.labs.text.Texts;

/** How the versions that a learner has handed in for one exercise relate to their due time. */
public enum Timing {
    PUNCTUAL(""),
    LATE(Texts.of("It is late.")),
    LATE_VERSION(Texts.of("The latest version is late, and counts only if it earns more after the late rule.")),
    DELAYED(Texts.of("It was sent in time, but arrived late. The teacher decides whether it counts as punctual.")),
    CLASS_WAS_OFF(
            Texts.of(
                    "It was sent in time, while the class was not running. The teacher decides whether it counts as punctual."));

    private final String explanation;

    Timing(String explanation) {
        this.explanation = explanation;
    }

    /** Sentences for both the learner and the teacher; empty for punctual work. */
    public String explanation() {
        return explanation;
    }
}
