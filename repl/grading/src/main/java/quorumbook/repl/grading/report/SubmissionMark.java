package quorumbook.repl.grading.report;

import quorumbook.labs.text.Texts;

/** A label that the class's table shows for a submitted text. It never changes points, and does not appear on a learner's page. */
public enum SubmissionMark {
    SAME_AS_ANOTHER("same code", "another learner has the same program"),
    PUBLISHED(Texts.of("published"), "it has the code or a comment of a published answer"),
    ANSWER_OPENED(
            "/answer",
            "the file says that /answer was opened; a learner can edit that, and a bare program does not say"),
    INCOMPLETE("bare file", "it was not written by /submit, and lacks predictions or helpers"),
    LOST_PASS("passed at prompt", "the file says that it passed /check at the prompt, and it fails here"),
    OTHER_VERDICT("differs from prompt", "the file says that some checks had another verdict at the prompt"),
    NO_DRAW(
            "other values",
            "it lacks the first line that /submit writes, and was judged with other names and values than the learner saw"),
    NEWER_JAVA("newer Java", "it has failed, and uses newer Java than the grader allows"),
    UNEQUAL_POINTS("unequal points", "another learner has the same work, but got different points"),
    NOT_COMPILED("compile error", "the program is written, but the grader cannot compile or call a part of it"),
    LEFT_OUT("code left out", "the check has not run code that changes a variable of the program"),

    ONE_CAUSE("one cause", "its checks all fail for the same reason, so one slip may have cost them all"),
    FEW_POINTS("few points", "it has the learner's own work, but earned less than a third of the points");

    private final String label;
    private final String meaning;

    SubmissionMark(String label, String meaning) {
        this.label = label;
        this.meaning = meaning;
    }

    public String label() {
        return label;
    }

    public String meaning() {
        return meaning;
    }

    /** Whether a teacher who reads the submission may well change its points. */
    public boolean callsForReview() {
        return switch (this) {
            case LOST_PASS, OTHER_VERDICT, UNEQUAL_POINTS, NOT_COMPILED, LEFT_OUT, ONE_CAUSE, FEW_POINTS -> true;
            case SAME_AS_ANOTHER, PUBLISHED, ANSWER_OPENED, INCOMPLETE, NO_DRAW, NEWER_JAVA -> false;
        };
    }
}
