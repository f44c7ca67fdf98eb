package quorumbook.repl.grading.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.page.timeline.Browser;
import quorumbook.repl.page.timeline.Story;

/** The pages of 300 learners and 42 exercises in a real browser. */
class LargeClassInBrowserIT {
    private static final Path OUT = Path.of("target", "report", "large").toAbsolutePath();
    private static final List<String> NAMES =
            List.of("Zoé O'Neil", "张伟", "Müller, Jörg", "Hanna-Leena Virtanen-Koskinen");
    private static final List<String> EXERCISES = IntStream.range(0, 42)
            .mapToObj(each -> (each < 20 ? "zookeeper/" : "kafka/")
                    + MadeUpClass.EXERCISES.get(each % 13).replaceAll(".*/", "") + "-" + each)
            .toList();
    private static final String CODE = """
            // zookeeper/tree, answered for draw 1
            // /answer opened: yes
            zk create ${shop}
            zk create ${shop}/apples $crates
            """;

    @TempDir
    static Path folder;

    private static Browser browser;

    @BeforeAll
    static void writeThePages() throws Exception {
        browser = Browser.need("report", folder);
        List<AttemptResult> results = new ArrayList<>();
        Map<String, String> names = new HashMap<>();
        for (int learner = 0; learner < 300; learner++) {
            names.put("learner-" + learner, NAMES.get(learner % NAMES.size()));
            for (int exercise = 0; exercise < EXERCISES.size(); exercise++) {
                results.add(result(learner, exercise));
            }
        }
        List<String> remarks = IntStream.range(0, 40)
                .mapToObj(each -> "learner-" + each + ": tree (1).jsh was taken for zookeeper/tree.")
                .toList();
        Handmade.writePages(
                OUT,
                Handmade.scored(results.toArray(AttemptResult[]::new)),
                new ClassInfo(EXERCISES, Set.copyOf(EXERCISES), names, remarks, List.of(), Map.of()),
                result -> result.learner().equals("learner-0")
                        ? new Stored(Optional.of(story().history()), Optional.of(CODE))
                        : Stored.NOTHING,
                Optional.empty());
    }

    private static Story story() {
        return new Story().typed("zk create /shop").after(100).typed("zk create /shop/apples 4");
    }

    private static AttemptResult result(int learner, int exercise) {
        Handmade made = new Handmade("learner-" + learner, EXERCISES.get(exercise));
        if (learner == 103) {
            return made.trouble(Blame.NOBODY, "work.7z cannot be opened; unpack it.")
                    .missing(3)
                    .done();
        }
        return switch ((learner * 7 + exercise * exercise) % 11) {
            case 0 ->
                made.pass("the-shop-is-there")
                        .fail("the-apples-have-the-number-of-crates-as-their-value", "54", "4", 1)
                        .pass("nothing-else")
                        .done();
            case 3 ->
                made.trouble(Blame.LEARNER, "nothing was handed in").missing(3).done();
            default -> made.pass("the-shop-is-there").done();
        };
    }

    @AfterAll
    static void closeIt() throws InterruptedException {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void allColumnsAndTheTotalFitOnALaptop() throws Exception {
        open("index.html", 1366);

        assertThat(browser.value("document.querySelectorAll('.matrix tbody tr').length")
                        .asInt())
                .isEqualTo(300);
        assertThat(browser.value("(m => m.scrollWidth - m.clientWidth)(document.querySelector('.matrix'))")
                        .asInt())
                .isZero();
        assertThat(browser.value("document.querySelectorAll('.unknowns li').length")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void theCodeIsBesideTheChecks() throws Exception {
        open("learners/learner-0.html", 1366);

        assertThat(browser.value("document.querySelector('.submitted').getBoundingClientRect().left"
                                + " >= document.querySelector('.checks').getBoundingClientRect().right")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void noScoreWrapsAndNoTimelineLabelIsClipped() throws Exception {
        for (int width : new int[] {390, 1366}) {
            open("learners/learner-0.html", width);

            assertThat(browser.value("""
                    [...document.querySelectorAll('.contents .points')]
                      .filter(each => each.getBoundingClientRect().height > 30).map(each => each.textContent)""")).isEmpty();
            assertThat(browser.value("document.querySelectorAll('.picture .broken-words').length")
                            .asInt())
                    .isPositive();
            assertThat(browser.value("""
                    [...document.querySelectorAll('details[open] .mark-label')].filter(each => {
                      const picture = each.closest('.picture').getBoundingClientRect(), box = each.getBoundingClientRect();
                      return box.left < picture.left || box.right > picture.right || box.bottom > picture.bottom;
                    }).map(each => each.textContent)""")).isEmpty();
        }
    }

    private static void open(String page, int width) throws InterruptedException {
        browser.open(
                OUT.resolve(page).toUri(),
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", width < 500));
    }
}
