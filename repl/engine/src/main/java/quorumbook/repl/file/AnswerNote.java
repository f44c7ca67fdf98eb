package quorumbook.repl.file;

/**
 * What a saved submission says about {@code /answer}. It is a comment below the header, so every release reads the file as before. A
 * learner can edit it: it is shown to the teacher, and never affects a verdict.
 */
public enum AnswerNote {
    OPENED("// /answer opened: yes\n"),
    NOT_OPENED("// /answer opened: no\n"),
    NOT_RECORDED("");

    public static final MarkerLine MARKER = new MarkerLine("/answer opened ?: ?(yes|no)");

    private final String line;

    AnswerNote(String line) {
        this.line = line;
    }

    /** With its line break. */
    public String line() {
        return line;
    }

    public static String removedFrom(String submission) {
        return MARKER.replaceIn(submission, "");
    }

    public static AnswerNote in(String submission) {
        return MARKER.in(submission)
                .map(found -> found.group(1).equalsIgnoreCase("yes") ? OPENED : NOT_OPENED)
                .sorted()
                .findFirst()
                .orElse(NOT_RECORDED);
    }
}
