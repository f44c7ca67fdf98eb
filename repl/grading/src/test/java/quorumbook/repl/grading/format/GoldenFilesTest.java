package quorumbook.repl.grading.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.repl.grading.rubric.Scored;

/** Every format of every kind of result, as somebody has read and approved it: {@code -Dapprove=true} writes what is seen now. */
class GoldenFilesTest {
    private static final Path APPROVED = Path.of(
            System.getProperty("quorumbook.home"),
            "repl/grading/src/test/resources/quorumbook/repl/grading/format/golden");
    private static final Pattern STYLE = Pattern.compile("<style>[^<]*</style>\n");
    private static final Pattern BLOCK = Pattern.compile(
            "\\n*(?=<(article|details|div|dl|h1|h2|h3|header|li|nav|ol|p|section|span class=.share|table|td|th|tr|ul)\\b)");
    private static final Pattern LONG_RUN = Pattern.compile("(.)\\1{99,}");

    @TempDir
    private Path folder = Path.of("");

    static Stream<Arguments> everyFormatOfEveryCase() {
        return Stream.concat(Formats.names().stream(), Stream.of(Written.PAGES))
                .flatMap(format -> Case.all().map(each -> Arguments.of(format, each)));
    }

    @ParameterizedTest
    @MethodSource("everyFormatOfEveryCase")
    void isAsApproved(String format, Case each) throws IOException {
        Path file = APPROVED.resolve(format).resolve(each.word() + ".txt");
        String seen = text(Written.by(format, folder, each.scored()));
        if (Boolean.getBoolean("approve")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, seen);
        }

        assertThat(file)
                .as("read this; if it is right, run again with -Dapprove=true:\n%s", seen)
                .exists();
        assertThat(comparable(format, seen)).isEqualTo(comparable(format, Files.readString(file)));
    }

    /** White space beside a tag depends on the layout of a template. All other formats are compared exactly. */
    private static String comparable(String format, String text) {
        return format.equals(Written.PAGES) ? text.replaceAll("\\s*(<[^>]*>)\\s*", "\n$1") : text;
    }

    @ParameterizedTest
    @MethodSource("everyFormatOfEveryCase")
    void doesNotDependOnWhatWasGradedFirst(String format, Case each) throws IOException {
        List<Scored> reversed = new ArrayList<>(each.scored());
        Collections.reverse(reversed);

        assertThat(Written.by(format, folder.resolve("b"), reversed))
                .isEqualTo(Written.by(format, folder.resolve("a"), each.scored()));
    }

    @ParameterizedTest
    @MethodSource("everyFormatOfEveryCase")
    void holdsNothingThatATerminalOrAPageWouldObey(String format, Case each) throws IOException {
        Written.by(format, folder, each.scored()).files().forEach((name, text) -> {
            assertThat(name).matches("[A-Za-z0-9._@+/-]+|learners/[\\p{L}\\p{N}-]+\\.html");
            assertThat(text)
                    .doesNotContainPattern("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f\\x{202e}\\x{2028}\\x{ffff}]");
            if (!format.equals("csv")) {
                assertThat(text).doesNotContain("<script", "<!--", "]]>", "</testcase> **");
                // A page has bold numbers of its own.
                assertThat(text).doesNotContain(format.equals(Written.PAGES) ? "<b>bob" : "<b>");
            }
        });
    }

    /** Lines of other systems' files stay as they are; only what cannot be read in a diff is told in other words. */
    private static String text(Written written) {
        StringBuilder text = new StringBuilder();
        written.files().forEach((name, content) -> {
            String shown = name.endsWith(".html") ? page(content) : content;
            text.append("==== ").append(name).append(" ====\n").append(shown.replace("\r", "␍"));
        });
        return LONG_RUN.matcher(text)
                .replaceAll(run -> run.group(1) + "{" + run.group().length() + " times}");
    }

    /** What is the same on each page is left out, and each block begins a line: so a person can read it. */
    private static String page(String html) {
        String body = html.substring(html.indexOf("<title>"));
        return BLOCK.matcher(STYLE.matcher(body).replaceAll("")).replaceAll("\n");
    }
}
