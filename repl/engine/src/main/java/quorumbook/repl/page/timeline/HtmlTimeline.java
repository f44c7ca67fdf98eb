package quorumbook.repl.page.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import quorumbook.labs.text.Texts;

/** The model of the templates in {@code jte/timeline}. A page may show one timeline or several. */
public record HtmlTimeline(Timeline timeline, TimelineIds naming, Drawing drawing) {
    /**
     * @param prefix makes this timeline's HTML ids unique on the page; may be empty
     * @param accessibleName the name of the timeline for screen readers, such as "The attempt"
     */
    public HtmlTimeline(Timeline timeline, String prefix, String accessibleName) {
        this(timeline, new TimelineIds(prefix, accessibleName), new Drawing(timeline));
    }

    /** The CSS for timelines, to be included once per page. The rest of the page also uses the colours that it defines. */
    public static String style() {
        return resource("picture.css");
    }

    public static String resource(String name) {
        try (InputStream css = HtmlTimeline.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(css).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("{0} cannot be read", name), e);
        }
    }

    /** The timeline's introduction, which gives the number of entries ({@link Moment}s), the duration and the start time. */
    public String introduction() {
        int count = timeline.moments().size();
        String length = count == 0
                ? "0 s"
                : LanePage.seconds(timeline.elapsedUntil(timeline.moments().get(count - 1)));
        return Texts.of(
                count == 1
                        ? "{0} moment in {1}, from {2}. The picture has the key moments, and the list below it has all."
                        : "{0} moments in {1}, from {2}. The picture has the key moments, and the list below it has all.",
                count,
                length,
                timeline.startTime().truncatedTo(ChronoUnit.SECONDS));
    }

    public String time(int number) {
        return LanePage.seconds(timeline.elapsedUntil(timeline.moments().get(number - 1)));
    }

    public String laneNames(Moment moment) {
        return moment.marks().stream()
                .map(mark -> mark.lane().name())
                .distinct()
                .collect(Texts.joining(", "));
    }
}
