package quorumbook.repl.grading.term;

import quorumbook.repl.file.Sha256;

/** What a line of the overrides says about one submission. Both parts may be empty. */
public record Mark(String points, String comment) {
    public static final Mark NONE = new Mark("", "");

    /** A page sends this back to say which mark it has shown. */
    public String version() {
        return equals(NONE) ? "" : Sha256.of(points + "\n" + comment);
    }
}
