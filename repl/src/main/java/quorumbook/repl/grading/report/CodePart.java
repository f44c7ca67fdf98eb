package quorumbook.repl.grading.report;

import quorumbook.repl.file.AnswerNote;

/** The text that was judged, and what it says about {@code /answer}. */
final class CodePart {
    private static final int MOST = 40_000;

    private CodePart() {}

    static void write(Html html, String submission) {
        html.open("div", "class", "submitted").element("h3", "Submitted code");
        html.element(
                "pre",
                Plain.cut(submission, MOST).stripTrailing(),
                "tabindex",
                "0",
                "role",
                "region",
                "aria-label",
                "Submitted code");
        AnswerNote note = AnswerNote.in(submission);
        html.element("p", sentence(note), "class", note == AnswerNote.OPENED ? "remark" : "about");
        html.close().line();
    }

    private static String sentence(AnswerNote note) {
        return switch (note) {
            case OPENED -> "/answer was opened (self-reported: the learner can edit the file).";
            case NOT_OPENED -> "/answer was not opened (self-reported: the learner can edit the file).";
            case NOT_RECORDED -> "The file does not say whether /answer was opened.";
        };
    }
}
