package quorumbook.lessons.text;

import java.nio.charset.CharacterCodingException;
import java.text.MessageFormat;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A file is not plain text in a supported encoding and size. The message never quotes the file's content. */
public final class NotTextException extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    private final String template;
    private final String[] details;

    /** In the template, a sentence without its full stop, {@code {0}} is the file, and the following arguments are the details. */
    public NotTextException(String template, Object... details) {
        this.template = template;
        this.details = Stream.of(details).map(String::valueOf).toArray(String[]::new);
    }

    /** The problem as a sentence about the named file. */
    public String messageAbout(String file) {
        return problem(file, MessageFormat::format) + ".";
    }

    /** Returns the message about {@code subject}, without a full stop. The prompt passes a formatter whose result can be translated. */
    public String problem(String subject, BiFunction<String, Object[], String> formatter) {
        return formatter.apply(
                template, Stream.concat(Stream.of(subject), Stream.of(details)).toArray());
    }

    @Override
    public String getMessage() {
        return problem("it", MessageFormat::format);
    }
}
