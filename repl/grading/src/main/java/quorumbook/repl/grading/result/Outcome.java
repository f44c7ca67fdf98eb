package quorumbook.repl.grading.result;

/** The verdict of a check or of a whole exercise. Result files have these names in lower case. */
public enum Outcome {
    PASS,
    FAIL,
    UNKNOWN,
    SKIPPED
}
