package quorumbook.repl.workbook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.repl.course.Book;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.look.Columns;

/** Full-text search over what the lessons show. It leaves out hints, which would give solutions away. */
public final class LessonSearch {
    private static final Pattern EXCEPTION = Pattern.compile("(?:.*[.$])?(\\w+exception):?");
    private static final int EXCERPT_LENGTH = 125;
    private static final int EXCERPT_LEAD = 50;
    private static final int TITLE_WEIGHT = 10;

    private LessonSearch() {}

    /** @param part the step with the best paragraph, counted from 1 */
    public record Hit(Lesson lesson, int part, String excerpt, int score) {}

    private record Paragraph(int part, String text) {}

    /** The lessons that contain all the words, best first. */
    public static List<Hit> find(Book book, List<String> words) {
        List<String> terms = words.stream()
                .map(word -> lowerCase(word).replaceAll("[\"`]", ""))
                .filter(word -> !word.isEmpty())
                .map(LessonSearch::withoutPackage)
                .toList();
        List<Hit> hits = hits(book, terms);
        // A lesson may name only the error code, such as NoNode for NoNodeException.
        return hits.isEmpty()
                ? hits(
                        book,
                        terms.stream()
                                .map(term -> term.replaceFirst("(?<=.)exception$", ""))
                                .toList())
                : hits;
    }

    private static String withoutPackage(String term) {
        Matcher exception = EXCEPTION.matcher(term);
        return exception.matches() ? exception.group(1) : term;
    }

    private static List<Hit> hits(Book book, List<String> terms) {
        return book.syllabus().lessons().stream()
                .map(book::lesson)
                // A learner may know only the English term.
                .flatMap(
                        lesson -> hit(Translator.current().lesson(lesson), terms).or(() -> hit(lesson, terms)).stream())
                .sorted(Comparator.comparingInt(Hit::score).reversed())
                .toList();
    }

    private static Optional<Hit> hit(Lesson lesson, List<String> terms) {
        List<Paragraph> paragraphs = paragraphs(lesson);
        String title = lesson.id().name() + " " + lesson.title();
        String all = paragraphs.stream().map(Paragraph::text).collect(Collectors.joining(" ", title + " ", ""));
        if (terms.isEmpty() || matches(all, terms) < terms.size()) {
            return Optional.empty();
        }
        int score = TITLE_WEIGHT * matches(title, terms)
                + (int) paragraphs.stream()
                        .filter(each -> matches(each.text(), terms) == terms.size())
                        .count();
        return paragraphs.stream()
                .max(Comparator.comparingInt(each -> matches(each.text(), terms)))
                .map(best -> new Hit(lesson, best.part(), excerpt(best.text(), terms), score));
    }

    private static List<Paragraph> paragraphs(Lesson lesson) {
        List<Paragraph> paragraphs = new ArrayList<>();
        List<Step> steps = Step.of(lesson);
        for (int index = 0; index < steps.size(); index++) {
            int part = index + 1;
            steps.get(index).blocks().stream()
                    .filter(block -> !(block instanceof Block.CheckHints))
                    .flatMap(block -> block.texts().stream())
                    .flatMap(text -> Stream.of(text.split("\n\n")))
                    .map(text -> text.replaceAll("```\\w*|`|\\*\\*|^#+ |\\|[-|]+", "")
                            .replaceAll("\\s+", " ")
                            .strip())
                    .forEach(text -> paragraphs.add(new Paragraph(part, text)));
        }
        return paragraphs;
    }

    private static int matches(String text, List<String> terms) {
        return (int) terms.stream().filter(lowerCase(text)::contains).count();
    }

    /** Whole words around the first match. */
    private static String excerpt(String text, List<String> terms) {
        int match = terms.stream()
                .mapToInt(lowerCase(text)::indexOf)
                .filter(index -> index >= 0)
                .min()
                .orElse(0);
        if (text.codePoints().anyMatch(Character::isIdeographic)) {
            // Such text has few spaces, and its characters take two columns.
            int start = Math.max(0, match - EXCERPT_LEAD / 2);
            return (start > 0 ? "… " : "") + Columns.cut(text.substring(start), EXCERPT_LENGTH, " …");
        }
        int from = text.lastIndexOf(' ', match - EXCERPT_LEAD) + 1;
        int to = text.indexOf(' ', from + EXCERPT_LENGTH);
        return (from > 0 ? "… " : "") + (to < 0 ? text.substring(from) : text.substring(from, to) + " …");
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
