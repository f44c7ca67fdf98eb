package quorumbook.repl.page.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.repl.page.timeline.Markup.escaped;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A timeline as pieces of HTML, without headings, for a page of its own or one that holds several. Whoever wrote the texts in
 * it, they are shown and never obeyed. Each piece is well-formed XML as well.
 */
public final class HtmlTimeline {
    private final Timeline timeline;
    private final Naming naming;
    private final Drawing drawing;

    /**
     * @param prefix what the ids in it begin with, so that no other timeline on the page has the same; may be empty
     * @param what is shown, for whoever does not see it: {@code The attempt}
     */
    public HtmlTimeline(Timeline timeline, String prefix, String what) {
        this.timeline = timeline;
        this.naming = new Naming(prefix, what);
        this.drawing = new Drawing(timeline, naming);
    }

    /** What its pieces need of CSS, once on a page; the colours it defines are for the page around it too. */
    public static String style() {
        return resource("picture.css");
    }

    static String resource(String name) {
        try (InputStream css = HtmlTimeline.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(css).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be read", e);
        }
    }

    /** A sentence: how many moments, in how long, since when. */
    public String about() {
        int count = timeline.moments().size();
        String length = count == 0
                ? "0 s"
                : LanePage.seconds(timeline.since(timeline.moments().get(count - 1)));
        return count + (count == 1 ? " moment" : " moments") + " in " + length + ", from "
                + timeline.begin().truncatedTo(ChronoUnit.SECONDS)
                + ". The picture has the key moments, and the list below it has all.";
    }

    /** The key moments in their lanes, each with its label. */
    public String picture() {
        return drawing.html();
    }

    /** What the signs and lines in the picture mean. */
    public String legend() {
        Set<Sign> signs = EnumSet.noneOf(Sign.class);
        drawing.rows().forEach(row -> row.marks().forEach(mark -> signs.add(mark.sign())));
        StringBuilder html = new StringBuilder("<ul class=\"legend\">\n");
        for (Sign sign : signs) {
            html.append("<li><b aria-hidden=\"true\">")
                    .append(escaped(String.valueOf(sign.glyph())))
                    .append("</b> ")
                    .append(escaped(sign.words()))
                    .append("</li>\n");
        }
        html.append("</ul>\n<ul class=\"legend\">\n");
        drawing.states().stream()
                .filter(state -> state != State.IS_THERE)
                .forEach(state -> html.append(sample(Drawing.cssClass(state), state.words())));
        if (timeline.troubles().stream().anyMatch(trouble -> !trouble.lanes().isEmpty())) {
            html.append(sample("band", "a fault is in effect"));
        }
        return html.append("</ul>").toString();
    }

    private static String sample(String cssClass, String words) {
        return "<li><svg aria-hidden=\"true\"><line class=\"%s\" x1=\"50%%\" x2=\"50%%\" y2=\"100%%\"/></svg> %s</li>\n"
                .formatted(cssClass, words);
    }

    /** Every moment in words. */
    public String moments() {
        StringBuilder html = new StringBuilder(
                "<div class=\"tables\"><table>\n<caption>In the order of time; a linked number leads to its "
                        + "row in the picture.</caption>\n<thead><tr><th scope=\"col\" class=\"number\">Moment</th>"
                        + "<th scope=\"col\" class=\"number\">Time</th><th scope=\"col\">Where</th>"
                        + "<th scope=\"col\">What happened</th></tr></thead>\n<tbody>\n");
        Map<Integer, String> rowIds = new HashMap<>();
        for (SummaryRow row : drawing.rows()) {
            row.moments().forEach(moment -> rowIds.put(moment.number(), naming.mark(row.first())));
        }
        timeline.moments().forEach(moment -> moment(html, moment, rowIds));
        return html.append("</tbody>\n</table></div>").toString();
    }

    private void moment(StringBuilder html, Moment moment, Map<Integer, String> rowIds) {
        String rowId = rowIds.get(moment.number());
        String number = rowId == null
                ? Integer.toString(moment.number())
                : "<a href=\"#%s\">%d</a>".formatted(rowId, moment.number());
        String lanes = moment.marks().stream()
                .map(mark -> mark.lane().name())
                .distinct()
                .collect(Collectors.joining(", "));
        html.append("<tr id=\"%s\"><th scope=\"row\" class=\"number\">%s</th>".formatted(naming.row(moment), number))
                .append("<td class=\"number\">")
                .append(LanePage.seconds(timeline.since(moment)))
                .append("</td><td>")
                .append(escaped(lanes))
                .append("</td><td class=\"what\">")
                .append(escaped(moment.words()));
        moment.broken()
                .forEach(claim -> html.append(" <strong class=\"broken\">✗ Broken here: ")
                        .append(escaped(claim))
                        .append("</strong>"));
        html.append("</td></tr>\n");
    }

    /** Who was what, and how long. */
    public String stretches() {
        StringBuilder html = new StringBuilder("<div class=\"tables\"><table>\n<caption>Faults first, then each lane."
                + "</caption>\n<thead><tr><th scope=\"col\">Who</th><th scope=\"col\">What</th>"
                + "<th scope=\"col\" class=\"number\">From</th><th scope=\"col\" class=\"number\">To</th></tr></thead>\n"
                + "<tbody>\n");
        timeline.troubles().forEach(trouble -> stretch(html, "fault", trouble.words(), trouble.from(), trouble.to()));
        timeline.stretches().stream()
                .filter(stretch -> stretch.state() != State.IS_THERE)
                .forEach(stretch ->
                        stretch(html, stretch.lane().name(), stretch.state().words(), stretch.from(), stretch.to()));
        return html.append("</tbody>\n</table></div>").toString();
    }

    private void stretch(StringBuilder html, String who, String what, int from, int to) {
        html.append("<tr><th scope=\"row\">")
                .append(escaped(who))
                .append("</th><td>")
                .append(escaped(what))
                .append("</td><td class=\"number\">")
                .append(time(from))
                .append("</td><td class=\"number\">")
                .append(to > timeline.moments().size() ? "the end" : time(to))
                .append("</td></tr>\n");
    }

    private String time(int number) {
        return LanePage.seconds(timeline.since(timeline.moments().get(number - 1)));
    }
}
