package quorumbook.repl.classroom.view;

import java.util.Locale;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;

/** A learner's state in one exercise. Each state has a symbol, so that the teacher's page does not depend on colour. */
public enum CellState {
    PASSED("✓", Texts.of("passed")),
    FAILED("✗", Texts.of("failing")),
    UNKNOWN("?", Texts.of("unknown")),
    WORKING("●", Texts.of("working")),
    OPENED("○", Texts.of("opened")),
    NOT_OPENED("", "not opened");

    private final String symbol;
    private final String label;

    CellState(String symbol, String label) {
        this.symbol = symbol;
        this.label = label;
    }

    static CellState of(ExerciseProgress progress) {
        if (progress.passed()) {
            return PASSED;
        }
        return progress.lastCheck()
                .map(check -> check.result() == CheckSummary.Result.FAIL ? FAILED : UNKNOWN)
                .orElse(progress.started() ? WORKING : OPENED);
    }

    boolean isStarted() {
        return this != OPENED && this != NOT_OPENED;
    }

    public String symbol() {
        return symbol;
    }

    public String label() {
        return label;
    }

    public String cssClass() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
