package quorumbook.repl.engine.jvm;

import quorumbook.labs.text.Texts;

/** Thrown to who waits for an answer of a JVM that ended instead. */
@SuppressWarnings("serial")
public final class JvmEnded extends Exception {
    private final transient Ending ending;

    JvmEnded(Ending ending) {
        super(Texts.of("the JVM {0}", ending.inWords()));
        this.ending = ending;
    }

    public Ending ending() {
        return ending;
    }
}
