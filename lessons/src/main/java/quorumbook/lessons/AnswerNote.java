package quorumbook.lessons;

/**
 * The sentence that tells when to choose one of an exercise's right answers. It is in the lesson, because a comment in the answer would
 * be part of the recording's digest.
 *
 * @param answer the name of the answer's file, without {@code .jsh}
 * @param text Markdown
 * @param line where its block begins in the lesson's file
 */
public record AnswerNote(String answer, String text, int line) {}
