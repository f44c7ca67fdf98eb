package quorumbook.repl.engine.jvm;

import quorumbook.labs.text.Texts;

/** Thrown when a JVM exits instead of replying to a command. */
@SuppressWarnings("serial")
public final class JvmExitedException extends Exception {
    private final transient JvmExit ending;

    JvmExitedException(JvmExit ending) {
        super(Texts.of("the JVM {0}", ending.inWords()));
        this.ending = ending;
    }

    public JvmExit ending() {
        return ending;
    }
}
