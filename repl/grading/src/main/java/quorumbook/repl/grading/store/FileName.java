package quorumbook.repl.grading.store;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Encodes any text as a file name that is valid on every system. Special characters are percent-encoded, as in a URL. */
final class FileName {
    private FileName() {}

    /** The reverse of {@link #of}; empty if the name is not validly encoded. */
    static Optional<String> decode(String name) {
        return name.matches("(?:[^%]|%[0-9A-F]{2})++")
                ? Optional.of(URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** Encodes the text. Different texts give different names, and no result is a special name such as {@code ..}. */
    static String of(String text) {
        StringBuilder name = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            boolean isAlphanumeric =
                    each >= 'a' && each <= 'z' || each >= 'A' && each <= 'Z' || each >= '0' && each <= '9';
            boolean isSafePunctuation = "-_@+".indexOf(each) >= 0 || each == '.' && !name.isEmpty();
            if (isAlphanumeric || isSafePunctuation) {
                name.append((char) each);
            } else {
                name.append(String.format("%%%02X", each & 0xff));
            }
        }
        return name.isEmpty() ? "%" : name.toString();
    }
}
