package quorumbook.labs.fault;

import java.util.regex.Pattern;

/**
 * The kinds of fault that checks look for in a history. Version 1 of the history file format stores a fault only as its description, so
 * this enum is the one place that parses descriptions.
 */
public enum FaultKind {
    CUT_OFF(".* cut off"),
    SESSION_EXPIRED("session of .* expired"),
    REPLY_LOST("reply of .* lost"),
    WRITE_LOST("request to .* for (set data|multi) lost");

    private final Pattern description;

    FaultKind(String description) {
        this.description = Pattern.compile(description);
    }

    /** @param fault the fault's description, as {@link Fault#words()} returns it */
    public boolean matches(String fault) {
        return description.matcher(fault).matches();
    }
}
