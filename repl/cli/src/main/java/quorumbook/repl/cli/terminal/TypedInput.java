package quorumbook.repl.cli.terminal;

/** Reads one line of user input. */
interface TypedInput {
    /** Passes keys that were typed before the prompt appeared. The next read treats them as input. */
    void typeAhead(String keys);

    /**
     * Returns the input without its line break.
     *
     * @throws org.jline.reader.UserInterruptException on Ctrl-C
     * @throws org.jline.reader.EndOfFileException on Ctrl-D, or if the terminal is closed
     */
    String read(String prompt);
}
