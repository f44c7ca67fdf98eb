package quorumbook.lessons;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A section of a lesson that the workbook treats specially. An author begins the section with its English heading. After parsing, the
 * section is identified by that heading's position among the headings, so a translation may use any words for the heading.
 */
public enum Section {
    TASK("Your turn"),
    LINES_TO_TRY("Try your program"),
    IN_PRODUCTION("In production");

    private static final Pattern HEADING = Pattern.compile("(?m)^#*(## (.*))");

    private final String heading;

    Section(String heading) {
        this.heading = heading;
    }

    /** For each section that begins in this Markdown text, the index of its heading among the text's headings. */
    static Map<Section, Integer> headingNumbers(String markdown) {
        List<MatchResult> headings = HEADING.matcher(markdown).results().toList();
        Map<Section, Integer> numbers = new EnumMap<>(Section.class);
        for (int number = 0; number < headings.size(); number++) {
            for (Section section : values()) {
                if (section.matchesTitle(headings.get(number).group(2))) {
                    numbers.putIfAbsent(section, number);
                }
            }
        }
        return numbers;
    }

    static OptionalInt offsetOfHeading(String markdown, int number) {
        return HEADING.matcher(markdown)
                .results()
                .skip(number)
                .mapToInt(each -> each.start(1))
                .findFirst();
    }

    /** A title may continue after the heading, as in "Your turn: a lock". Only {@link #LINES_TO_TRY} needs an exact match. */
    private boolean matchesTitle(String title) {
        return this == LINES_TO_TRY ? title.equals(heading) : title.startsWith(heading);
    }
}
