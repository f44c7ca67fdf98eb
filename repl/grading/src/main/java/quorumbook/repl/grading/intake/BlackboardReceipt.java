package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Entities;
import quorumbook.repl.file.SavedText;

/**
 * The text file that Blackboard adds for each attempt. Its labels are in the site's language, so it is read by its layout: a header whose
 * first line is "Name: Ana Example (aexample)" and whose date ends in a zone, and then the sections for typed text, comments and files.
 */
record BlackboardReceipt(String text) {
    private static final Pattern NAME = Pattern.compile("[^:：]{1,40}[:：]\\s*(.{1,200}) \\(([^()]{1,100})\\)");
    private static final Pattern DATE = Pattern.compile(
            ".*\\d{4}.*\\d\\D{1,2}\\d\\d\\D{1,2}\\d\\d.* (?![AP]M$)([A-Z]{2,5}|(?:GMT|UTC)?[+-][\\d:]{2,5})");
    private static final Pattern SECTION_LABEL = Pattern.compile("(?m)\\R\\h*\\R[\\p{L}\\h]{1,40}[:：]\\h*$");

    static Optional<BlackboardReceipt> read(Item file) {
        try {
            // Typed text comes as HTML, which is several times as long as the answer in it.
            return Optional.of(new BlackboardReceipt(SavedText.decode(file.bytes(8 * SubmittedText.MAX_BYTES))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Stream<Matcher> headerLines(Pattern pattern) {
        return text.lines()
                .takeWhile(line -> !line.isBlank())
                .filter(line -> line.length() < 400)
                .map(line -> pattern.matcher(line.strip()))
                .filter(Matcher::matches);
    }

    /** @param prefix the start of the file's name, {@code TITLE_USER} */
    Optional<Identity> author(String prefix) {
        return headerLines(NAME)
                .filter(line -> prefix.endsWith("_" + line.group(2)))
                .findFirst()
                .map(line -> new Identity(line.group(1), Identity.Site.BLACKBOARD, "", line.group(2)));
    }

    Optional<String> zone() {
        return headerLines(DATE).reduce((earlier, later) -> later).map(line -> line.group(1));
    }

    /** The typed text, as the page that the other sites export. Empty for a note, and for Blackboard's sentence that there is no text. */
    Optional<Item> typedText() {
        return Stream.of(SECTION_LABEL.split(text))
                .skip(1)
                .findFirst()
                .map(field -> field.matches("(?s).*<(p|br|pre|div)\\b.*")
                        ? field
                        : "<pre>" + Entities.escape(field) + "</pre>")
                .filter(OnlineText::mayHaveCode)
                .map(html -> new MemoryItem("text.html", html.getBytes(StandardCharsets.UTF_8)));
    }
}
