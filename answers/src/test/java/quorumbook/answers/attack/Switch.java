package quorumbook.answers.attack;

import java.util.BitSet;

/** Overrides one clause of a mutated check, and records the values of all. Per thread, so that exercises run in parallel. */
public final class Switch {
    private static final int NONE = -1;
    private static final ThreadLocal<Switch> CURRENT = ThreadLocal.withInitial(Switch::new);

    private final BitSet wereTrue = new BitSet();
    private final BitSet wereFalse = new BitSet();
    private int forcedClause = NONE;
    private boolean forcedValue;

    private Switch() {}

    /** Called by mutated checks. */
    public static boolean of(int clause, boolean value) {
        Switch current = CURRENT.get();
        current.clauses(value).set(clause);
        return clause == current.forcedClause ? current.forcedValue : value;
    }

    /** Forces a clause to {@code value} until {@link #putBack()}. */
    static void take(int clause, boolean value) {
        Switch current = CURRENT.get();
        current.forcedClause = clause;
        current.forcedValue = value;
    }

    static void putBack() {
        CURRENT.get().forcedClause = NONE;
    }

    static void forget() {
        CURRENT.get().wereTrue.clear();
        CURRENT.get().wereFalse.clear();
    }

    /** The clauses that had this value since {@link #forget()}. */
    static BitSet cameOut(boolean value) {
        return (BitSet) CURRENT.get().clauses(value).clone();
    }

    private BitSet clauses(boolean value) {
        return value ? wereTrue : wereFalse;
    }
}
