package quorumbook.lessons;

/**
 * A sentence that says when to choose one of an exercise's right answers. The sentence is stored in the lesson, because a comment in the
 * answer's file would change the digest that is stored with the answer's recorded history.
 *
 * @param answer the name of the answer's file, without {@code .jsh}
 * @param text Markdown
 * @param line the line of the lesson's file at which the note begins
 */
public record AnswerNote(String answer, String text, int line) {}
