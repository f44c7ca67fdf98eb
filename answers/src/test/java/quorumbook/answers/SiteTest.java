package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.site.Site;
import quorumbook.repl.site.SiteRenderer;
import quorumbook.repl.site.data.LessonData;
import tools.jackson.databind.json.JsonMapper;

/** The site of the built-in course, compared with the answers. */
class SiteTest {
    private static final LessonId COUNTER = LessonId.of("zookeeper/compare-and-set");

    /** Shorter lines say nothing about a solution. */
    private static final int TELLING_LENGTH = 20;

    private static Map<String, String> site;

    @BeforeAll
    static void render() throws IOException {
        site = siteOf(Answers.HOME);
    }

    private static Map<String, String> siteOf(Path home) throws IOException {
        return SiteRenderer.render(Site.of(CourseContent.in(home), Places.ofThisUser(), Optional.empty()), home);
    }

    /** An answer may repeat the lesson's own examples, and a question shows the lines around a mistake. */
    @Test
    void noPageHasThreeLinesOfARightAnswerUnlessTheLessonHasThem() throws IOException {
        String shared = textOf("index.html", "glossary.html", "questions.html");
        for (Answer answer : Answers.all().stream().filter(Answer::isRight).toList()) {
            String lesson = compact(
                    Files.readString(Answers.BOOK.lesson(answer.exercise()).source()));
            String pages =
                    shared + textOf("lessons/" + answer.exercise() + ".html", "runs/" + answer.exercise() + ".html");
            List<String> lines = code(answer.text());
            Stream<String> passages = IntStream.rangeClosed(0, Math.max(0, lines.size() - 3))
                    .mapToObj(first -> String.join("", lines.subList(first, Math.min(lines.size(), first + 3))));

            assertThat(passages.filter(text -> text.length() > 2 * TELLING_LENGTH && !lesson.contains(text))
                            .filter(pages::contains))
                    .as(answer.id())
                    .isEmpty();
        }
    }

    @Test
    void theWrongCountersHistoryHasNoLineThatThePageLacks() throws IOException {
        Path history = Answers.BOOK.lesson(COUNTER).source().resolveSibling("compare-and-set.failure.jsonl");
        List<String> lines = Files.readAllLines(history).stream()
                .flatMap(event -> JsonMapper.shared().readTree(event).findParents("line").stream())
                .map(place -> compact(place.path("text").asString()))
                .toList();

        assertThat(lines).anyMatch(line -> line.startsWith("zk.setData(")).allMatch(textOf("index.html")::contains);
    }

    @Test
    void theWrongCountersLinesAreThoseThatRan() {
        String excerpt = Answers.BOOK.failureExcerpt(COUNTER).orElseThrow();
        String name = excerpt.lines().findFirst().orElseThrow().replace("// recording: ", "");

        assertThat(code(Answers.withIds(List.of(COUNTER + "/" + name)).get(0).text()))
                .containsSubsequence(code(excerpt));
    }

    @Test
    @Tag("slow")
    void anEditionWithoutAnswersWritesTheSameSite(@TempDir Path home) throws IOException {
        try (Stream<Path> files = Files.walk(Answers.HOME.resolve("lessons"))) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(md|po|yaml|jsh|jsonl?)"))
                    .toList()) {
                Path copy = home.resolve(Answers.HOME.relativize(file));
                Files.createDirectories(copy.resolveSibling(""));
                Files.copy(file, copy);
            }
        }
        Map<String, String> students = siteOf(home);

        assertThat(students.keySet()).isEqualTo(site.keySet());
        assertThat(site.keySet().stream().filter(name -> !site.get(name).equals(students.get(name))))
                .isEmpty();
    }

    @Test
    void lessonPagesAreSmallAndHaveTheirValues() {
        site.forEach((name, html) -> {
            if (name.contains("lessons/")) {
                assertThat(html.getBytes(UTF_8).length).as(name).isLessThan(300_000);
                assertThat(html.matches("(?s).*\\$\\{[a-z]\\w*}.*")).as(name).isFalse();
            }
        });
    }

    @Test
    void theLessonsOnElectionsTheIsrAndTheHighWatermarkHaveARun() {
        assertThat(site.keySet())
                .contains(
                        "runs/zookeeper/first-start.html",
                        "runs/zookeeper/later-election.html",
                        "runs/kafka/min-in-sync.html",
                        "zh/runs/kafka/high-watermark.html");
    }

    @Test
    void everyCaptionOfARecordedRunIsShown() {
        for (LessonId id : Answers.BOOK.syllabus().lessons()) {
            Answers.BOOK
                    .demoScript(id)
                    .ifPresent(script -> assertThat(textOf("runs/" + id + ".html"))
                            .as("run ./quorumbook site --record %s", id)
                            .contains(script.lines()
                                    .filter(line -> line.startsWith("//"))
                                    .map(line -> compact(line.substring(2)))
                                    .toList()));
        }
    }

    @Test
    void noGradedPredictionHasItsResultOnThePage() {
        for (LessonId id : Answers.BOOK.syllabus().lessons()) {
            for (Block.Predict graded : Answers.BOOK.lesson(id).predictions()) {
                String page = site.get("lessons/" + id + ".html");
                int form = page.indexOf("data-question=\"" + graded.id() + "\"");

                assertThat(page.substring(form, page.indexOf("</form>", form)))
                        .contains("class=\"graded\"")
                        .doesNotContain("data-answer");
            }
        }
    }

    @Test
    void everyExampleHasItsOutput() {
        List<Lesson> lessons = Answers.BOOK.syllabus().lessons().stream()
                .map(Answers.BOOK::lesson)
                .toList();
        List<String> without = lessons.stream()
                .flatMap(lesson -> new LessonData(lesson)
                        .examplesWithoutOutput().stream()
                                .map(run -> "lessons/%s.md:%d".formatted(lesson.id(), run.line())))
                .toList();

        assertThat(without).as("run ./quorumbook site --record").isEmpty();
    }

    /** What a reader of those pages sees, in both languages and without white space. */
    private static String textOf(String... pages) {
        return compact(Stream.of(pages)
                .map(page -> site.getOrDefault(page, "") + site.getOrDefault("zh/" + page, ""))
                .collect(Collectors.joining())
                .replaceAll("<[^>]*>", "")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&amp;", "&"));
    }

    private static List<String> code(String text) {
        return text.lines()
                .map(SiteTest::compact)
                .filter(line -> !line.isEmpty() && !line.startsWith("//"))
                .toList();
    }

    private static String compact(String text) {
        return text.replaceAll("\\s+", "");
    }
}
