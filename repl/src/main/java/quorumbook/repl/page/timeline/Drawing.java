package quorumbook.repl.page.timeline;

import static quorumbook.repl.page.timeline.Markup.escaped;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The picture of a timeline in HTML. Time runs down and each lane is a column, so a longer attempt never makes it wider. Each
 * row is a small SVG with its label beside it as text, which the browser wraps.
 */
final class Drawing {
    /** These fit a laptop's screen. There are more rows only if the learner's own actions and the faults need them. */
    private static final int USUAL_ROWS = 28;

    private static final int LANES_WIDTH = 520;
    private static final int NARROW_LANE = 26;
    private static final int LETTER_WIDTH = 8;

    private final Timeline timeline;
    private final Naming naming;
    private final Summary summary;
    private final List<SummaryRow> rows;
    private final List<Lane> lanes;

    Drawing(Timeline timeline, Naming naming) {
        this.timeline = timeline;
        this.naming = naming;
        this.summary = summary(timeline);
        this.rows = summary.rows();
        this.lanes = lanes(timeline, rows);
    }

    private static Summary summary(Timeline timeline) {
        Summary key = Summary.of(timeline);
        return key.ranked().size() <= USUAL_ROWS
                ? key.withSize(USUAL_ROWS)
                : key.withSize(Math.max(key.rowsOfAtLeast(Importance.DATA_LOSS), Math.min(USUAL_ROWS, key.size())));
    }

    private static List<Lane> lanes(Timeline timeline, List<SummaryRow> rows) {
        return timeline.lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.SERVER
                        || rows.stream().anyMatch(row -> row.markIn(lane).isPresent()))
                .toList();
    }

    List<SummaryRow> rows() {
        return rows;
    }

    /** The states whose lines are in the picture. */
    Set<State> states() {
        Set<State> states = EnumSet.noneOf(State.class);
        for (SummaryRow row : rows) {
            for (Lane lane : lanes) {
                timeline.state(lane, row.first().number() - 1).ifPresent(states::add);
                timeline.state(lane, row.lastNumber()).ifPresent(states::add);
            }
        }
        return states;
    }

    String html() {
        int longestName =
                lanes.stream().mapToInt(lane -> lane.name().length()).max().orElse(0);
        int wideLane = LETTER_WIDTH * (longestName + 2);
        boolean namesFit = wideLane * lanes.size() <= LANES_WIDTH;
        StringBuilder html = new StringBuilder(
                "<div class=\"picture%s\" style=\"--lanes: %d; --lane: %dpx\" role=\"region\" aria-label=\"%s\">\n"
                        .formatted(
                                namesFit ? "" : " narrow-lanes",
                                Math.max(1, lanes.size()),
                                namesFit ? wideLane : NARROW_LANE,
                                escaped(naming.what() + ", key moments")));
        html.append("<div class=\"lane-head\" aria-hidden=\"true\"><div class=\"names\">");
        lanes.forEach(lane -> html.append("<span title=\"%s: %s\"><span>%s</span></span>"
                .formatted(escaped(lane.name()), lane.kind().words(), escaped(lane.name()))));
        html.append("</div></div>\n<ol class=\"key-moments\">\n");
        rows.forEach(row -> html.append(row(row)));
        return html.append("</ol>\n<p class=\"coverage\">")
                .append(summary.coverage())
                .append("</p>\n</div>\n")
                .toString();
    }

    private String row(SummaryRow row) {
        Moment first = row.first();
        StringBuilder html = new StringBuilder("<li id=\"%s\" class=\"%s\">".formatted(naming.mark(first), kind(row)))
                .append("<a href=\"#%s\" aria-label=\"Moment %d\">%d</a>"
                        .formatted(naming.row(first), first.number(), first.number()))
                .append("<span class=\"elapsed\">%s</span>".formatted(LanePage.seconds(timeline.since(first))))
                .append("<span class=\"lanes\"><svg aria-hidden=\"true\">");
        lanes.forEach(lane -> html.append(cell(row, lane)));
        html.append("</svg></span><span class=\"mark-label\">").append(escaped(row.words()));
        for (String claim : row.broken()) {
            html.append(" <strong class=\"broken-words\">✗ Broken here: %s</strong>".formatted(escaped(claim)));
        }
        if (!row.broken().isEmpty()) {
            // A report links to each moment at which a check broke, not only to the first of a row.
            row.moments().stream()
                    .skip(1)
                    .forEach(moment -> html.append("<span id=\"%s\"></span>".formatted(naming.mark(moment))));
        }
        return html.append("</span></li>\n").toString();
    }

    private static String kind(SummaryRow row) {
        if (!row.broken().isEmpty()) {
            return "broken-row";
        }
        if (row.importance() == Importance.PHASE) {
            return "phase-row";
        }
        return row.importance().isAtLeast(Importance.LEADER) ? "server-row" : "plain-row";
    }

    /** The upper half shows the lane's state before the row, and the lower half its state after it. */
    private String cell(SummaryRow row, Lane lane) {
        String x = String.format(Locale.ROOT, "%.2f%%", 100 * (lanes.indexOf(lane) + 0.5) / lanes.size());
        return half(lane, row.first().number() - 1, x, "0")
                + half(lane, row.lastNumber(), x, "100%")
                + row.markIn(lane).map(mark -> mark(row, mark, x)).orElse("");
    }

    private String half(Lane lane, int number, String x, String edge) {
        String line = "<line class=\"%s\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"50%%\"/>";
        return (timeline.isTroubled(lane, number) ? line.formatted("band", x, edge, x) : "")
                + timeline.state(lane, number)
                        .map(state -> line.formatted(cssClass(state), x, edge, x))
                        .orElse("");
    }

    private static String mark(SummaryRow row, Mark mark, String x) {
        return "<g class=\"mark %s\"><circle cx=\"%s\" cy=\"50%%\" r=\"10\"/><text x=\"%s\" y=\"50%%\" dy=\"4\">%s</text></g>"
                .formatted(
                        row.broken().isEmpty() ? cssClass(mark.sign()) : "bad",
                        x,
                        x,
                        escaped(String.valueOf(mark.glyph())));
    }

    static String cssClass(State state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String cssClass(Sign sign) {
        return switch (sign) {
            case LEADS -> "lead";
            case SERVES, STARTS, HEALED, ACKNOWLEDGED, ACQUIRED -> "good";
            case DOWN, FAULT, GONE, UNPROVED, LOST -> "bad";
            case LOOKS, SILENT, PAUSED, ISOLATED, REFUSED, UNKNOWN, WAITS -> "warn";
            case SEEN -> "quiet";
            default -> "plain";
        };
    }
}
