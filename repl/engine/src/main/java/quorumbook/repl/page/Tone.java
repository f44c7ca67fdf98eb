package quorumbook.repl.page;

/** The semantic style of a {@link Span}. The terminal decides how each tone looks, with or without colours. */
public enum Tone {
    PLAIN,
    TITLE,
    STRONG,
    FAINT,
    GOOD,
    BAD,
    WARNING,
    /** Text that the user can type or that a program printed, such as a command, a name or a path. */
    CODE,
    /** A command that we suggest typing. It looks like code, and the live page copies it into its input at a click. */
    COMMAND;

    /** A single word in such a span is a name or a value, and is not translated. */
    public boolean isCode() {
        return this == CODE || this == COMMAND;
    }
}
