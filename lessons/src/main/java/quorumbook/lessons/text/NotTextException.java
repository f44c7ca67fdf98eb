package quorumbook.lessons.text;

import java.nio.charset.CharacterCodingException;

/** A file is not plain text in a supported encoding and size. The message never quotes the file's content. */
public final class NotTextException extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    private final String problem;

    /** @param problem continues a sentence that begins with the file's name, such as "is a PDF document" */
    public NotTextException(String problem) {
        this.problem = problem;
    }

    /** The problem as a sentence about the named file. */
    public String about(String file) {
        return file + " " + problem + ".";
    }

    @Override
    public String getMessage() {
        return "it " + problem;
    }
}
