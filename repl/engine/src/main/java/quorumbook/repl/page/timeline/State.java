package quorumbook.repl.page.timeline;

import quorumbook.labs.text.Texts;

/** The state of a lane's participant between two marks. */
public enum State {
    LEADS(Texts.of("leads")),
    SERVES(Texts.of("serves")),
    LOOKS("looks for a leader"),
    /** The server is running, and its role has not been observed yet. */
    RUNS(Texts.of("runs")),
    SILENT("does not answer"),
    PAUSED("is paused"),
    ISOLATED("is cut off"),
    DOWN("is down"),
    WAITS(Texts.of("waits")),
    HOLDS(Texts.of("holds")),
    IS_THERE("is there"),
    GONE("is gone");

    private final String words;

    State(String words) {
        this.words = words;
    }

    public String words() {
        return words;
    }
}
