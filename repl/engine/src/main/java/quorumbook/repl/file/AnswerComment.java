package quorumbook.repl.file;

/** The comment at the top of a wrong answer. */
public final class AnswerComment {
    private AnswerComment() {}

    /** Its first sentence, which describes the mistake; empty if it has none. */
    public static String description(String answer) {
        StringBuilder why = new StringBuilder();
        for (String line :
                answer.lines().takeWhile(each -> each.startsWith("//")).toList()) {
            String words = line.substring(2).strip();
            // What follows the first sentence may be anything, such as commands that were commented out.
            if (!words.matches("(caught by|time limit|needs fault):.*")
                    && !why.toString().endsWith(".")) {
                why.append(why.isEmpty() ? "" : " ").append(words);
            }
        }
        return why.toString();
    }
}
