package quorumbook.repl.grading.report;

import java.util.Locale;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;

/** A learner's status in one exercise. Each status has a symbol and a word, so that its colour is never the only indication. */
public enum Standing {
    PASS("✓", Texts.of("pass"), "all claims hold"),
    FAIL("✗", Texts.of("fail"), "a claim does not hold"),
    UNKNOWN("?", "unknown", "we could not tell: for a person to look at, never charged to the learner"),
    SKIPPED("–", "skipped", "not judged: nothing that could be run was handed in"),
    MISSING("–", Texts.of("missing"), AttemptResult.NOTHING_HANDED_IN),
    ABSENT("·", "none", "no result");

    private final String sign;
    private final String word;
    private final String meaning;

    Standing(String sign, String word, String meaning) {
        this.sign = sign;
        this.word = word;
        this.meaning = meaning;
    }

    static Standing of(AttemptResult result) {
        return result.nothingHandedIn() ? MISSING : of(result.verdict());
    }

    public static Standing of(Outcome outcome) {
        return switch (outcome) {
            case PASS -> PASS;
            case FAIL -> FAIL;
            case UNKNOWN -> UNKNOWN;
            case SKIPPED -> SKIPPED;
        };
    }

    public String word() {
        return word;
    }

    public String meaning() {
        return meaning;
    }

    public String cssClass() {
        return (this == MISSING ? SKIPPED : this).name().toLowerCase(Locale.ROOT);
    }

    public String sign() {
        return sign;
    }
}
