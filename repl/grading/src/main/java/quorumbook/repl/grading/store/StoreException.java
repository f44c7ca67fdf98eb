package quorumbook.repl.grading.store;

import java.io.IOException;

/** Thrown if the output folder or a receipt cannot be used. The message is a sentence for the user. */
public final class StoreException extends IOException {
    private static final long serialVersionUID = 1L;

    StoreException(String sentence) {
        super(sentence);
    }

    StoreException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
