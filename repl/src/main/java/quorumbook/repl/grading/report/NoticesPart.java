package quorumbook.repl.grading.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Scored;

/** What a teacher should read before the table: why points are open, and the remarks. */
final class NoticesPart {
    /** More of them would push the table out of sight. */
    private static final int MOST_OPEN = 12;

    private static final int MOST_REMARKS = 6;

    private final Gradebook book;
    private final UnaryOperator<String> pages;

    NoticesPart(Gradebook book, UnaryOperator<String> pages) {
        this.book = book;
        this.pages = pages;
    }

    /** One archive that cannot be opened is one line, not one for each exercise. */
    private record Reason(String learner, String why) {}

    void writeTo(Html html) {
        openPoints(html);
        remarks(html);
    }

    private void openPoints(Html html) {
        Map<Reason, List<AttemptResult>> open = new LinkedHashMap<>();
        for (Scored each : book.open()) {
            String why =
                    Plain.cut(each.whyOpen(), CheckPart.MOST) + (each.result().again() ? " (second run)" : "");
            open.computeIfAbsent(new Reason(each.result().learner(), why), any -> new ArrayList<>())
                    .add(each.result());
        }
        if (open.isEmpty()) {
            return;
        }
        html.open("section", "aria-labelledby", "look", "class", "look")
                .element("h2", "For a person to look at", "id", "look");
        html.element(
                "p", "Points are open in " + ClassPage.count(open.size(), "case") + ". They are not counted as 0.");
        list(
                html,
                "unknowns",
                List.copyOf(open.entrySet()),
                MOST_OPEN,
                each -> reason(html, each.getKey(), each.getValue()));
        html.close().line();
    }

    private void reason(Html html, Reason reason, List<AttemptResult> results) {
        String page = pages.apply(reason.learner());
        html.open("b");
        ClassPage.learner(html, book.name(reason.learner()), page);
        html.close().text(" ");
        List<AttemptResult> shown = results.stream().filter(book::isAssigned).toList();
        if (shown.size() == 1) {
            html.element("a", shown.get(0).exercise(), "href", page + "#" + ClassPage.anchor(shown.get(0)));
        } else {
            html.element("span", shown.isEmpty() ? "other exercises" : shown.size() + " exercises");
        }
        html.text(" ").element("span", reason.why());
    }

    private void remarks(Html html) {
        if (book.remarks().isEmpty()) {
            return;
        }
        html.open("section", "aria-labelledby", "remarks").element("h2", "Remarks", "id", "remarks");
        list(html, "remarks", book.remarks(), MOST_REMARKS, remark -> html.text(Plain.cut(remark, CheckPart.MOST)));
        html.close().line();
    }

    private static <T> void list(Html html, String look, List<T> items, int most, Consumer<T> item) {
        items(html, look, items.subList(0, Math.min(most, items.size())), item);
        if (items.size() > most) {
            html.open("details").element("summary", "The other " + (items.size() - most));
            items(html, look, items.subList(most, items.size()), item);
            html.close();
        }
    }

    private static <T> void items(Html html, String look, List<T> items, Consumer<T> item) {
        html.open("ul", "class", look).line();
        for (T each : items) {
            html.open("li");
            item.accept(each);
            html.close().line();
        }
        html.close();
    }
}
