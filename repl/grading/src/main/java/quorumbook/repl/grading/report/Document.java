package quorumbook.repl.grading.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.page.timeline.HtmlTimeline;
import quorumbook.repl.page.timeline.Markup;

/** Renders each page of the report as one self-contained HTML file, with inline CSS. */
public final class Document {
    private Document() {}

    /** Removes terminal control sequences from every inserted value, replaces its invisible characters, and escapes it. */
    static String render(String template, Object model) {
        return Templates.render(template, model, text -> Markup.escaped(UntrustedText.withoutEscapes(text)));
    }

    public static String style() {
        try (InputStream css = Document.class.getResourceAsStream("report.css")) {
            return HtmlTimeline.style() + new String(Objects.requireNonNull(css).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("report.css cannot be read", e);
        }
    }
}
