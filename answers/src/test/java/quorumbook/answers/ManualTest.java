package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the links to and within the manual working. */
class ManualTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^ *(`{3,}|~{3,}).*?^ *\\1$|`[^`\\n]+`");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^) ]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    private static final Pattern NAMED_PAGE = Pattern.compile("(?<![\\w/])(docs/[\\w./-]+\\.md)");

    @Test
    void everyLinkHasItsTarget() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : files("(docs/.*|[^/]*|.*/README)\\.md")) {
            for (String link : found(LINK, CODE.matcher(Files.readString(page)).replaceAll("code"))) {
                if (!leadsSomewhere(page, link)) {
                    broken.add(Answers.HOME.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theReadmeListsEveryPage() throws IOException {
        assertThat(found(LINK, Files.readString(Answers.HOME.resolve("README.md"))))
                .containsAll(
                        files("docs/.*\\.md").stream().map(ManualTest::name).toList());
    }

    @Test
    void everyPageThatAMessageOrACommentNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        for (Path file : files(".*/src/main/.*\\.(java|txt|yaml|properties|md)|lessons/.*\\.(md|yaml)|pom\\.xml")) {
            named.addAll(found(NAMED_PAGE, Files.readString(file)));
        }
        assertThat(named)
                .isNotEmpty()
                .allSatisfy(page -> assertThat(Answers.HOME.resolve(page)).exists());
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] fileAndAnchor = link.split("#", 2);
        Path target = fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]);
        if (!Files.exists(target)) {
            return false;
        }
        return fileAndAnchor.length == 1
                || found(HEADING, Files.readString(target)).stream()
                        .map(title -> title.toLowerCase(Locale.ROOT).replace(' ', '-'))
                        .anyMatch(
                                anchor -> anchor.replaceAll("[^\\p{L}\\d-]", "").equals(fileAndAnchor[1]));
    }

    /** Only of the project's own folders, because a user may have put others into the clone. */
    private static List<Path> files(String pattern) throws IOException {
        List<Path> all = new ArrayList<>();
        Stream.of("README.md", "README.zh-CN.md", "CHANGELOG.md", "CONTRIBUTING.md", "pom.xml", "answers/README.md")
                .forEach(file -> all.add(Answers.HOME.resolve(file)));
        for (String folder : List.of("docs", "lessons", "labs", "repl")) {
            try (Stream<Path> files = Files.find(
                    Answers.HOME.resolve(folder),
                    Integer.MAX_VALUE,
                    (file, attributes) -> attributes.isRegularFile())) {
                files.filter(file -> !name(file).matches(".*/(target|src/test)/.*"))
                        .forEach(all::add);
            }
        }
        return all.stream().filter(file -> name(file).matches(pattern)).toList();
    }

    private static String name(Path file) {
        return Answers.HOME.relativize(file).toString().replace('\\', '/');
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(each -> each.group(1)).toList();
    }
}
