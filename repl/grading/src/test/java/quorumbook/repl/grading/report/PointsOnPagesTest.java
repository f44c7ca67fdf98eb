package quorumbook.repl.grading.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.DeclaredChecks;
import quorumbook.repl.grading.rubric.Rubric;

/** The formula is {@link Rubric}'s; here it is seen that the pages say what it says. */
class PointsOnPagesTest {
    private static final String TREE = "zookeeper/tree";
    private static final String LOCK = "zookeeper/lock";
    private static final Map<String, DeclaredChecks> CHECKS = Map.of(
            TREE, new DeclaredChecks(List.of("root-was-kept", "one", "two"), Set.of("root-was-kept"), false),
            LOCK, new DeclaredChecks(List.of("one", "two", "three"), Set.of(), false));
    private static final String RUBRIC = """
            exercises:
              zookeeper/tree:
                points: 20
                checks:
                  root-was-kept: {safety: true, cap: 0.25}
            """;

    @TempDir
    Path out;

    private static AttemptResult unsafeTree() {
        return new Handmade("ada", TREE)
                .fail("root-was-kept", "a", "b")
                .pass("one")
                .pass("two")
                .done();
    }

    private static AttemptResult lockButForOne() {
        return new Handmade("ada", LOCK)
                .pass("one")
                .pass("two")
                .fail("three", "a", "b")
                .done();
    }

    @Test
    void aBrokenCheckOfSafetyCapsTheExerciseAndTheSum() throws Exception {
        Rubric rubric = Rubric.read(Files.writeString(out.resolve("rubric.yaml"), RUBRIC), CHECKS);
        List<String> pages = pages(rubric, unsafeTree(), lockButForOne());

        assertThat(pages.get(0))
                .contains("class=\"points\">5</span>", "class=\"points\">6.67</span>")
                .contains("title=\"11.67 of 30.00 points\">11.67</td>", "<td class=\"number\">of 30</td>");
        assertThat(pages.get(1))
                .contains(">11.67 of 30.00 points<", ">5.00 of 20.00 points<", ">6.67 of 10.00 points<")
                .contains(
                        ">This work earns at most 5.00 of 20.00 points, whichever checks have passed",
                        "(root-was-kept).<");
    }

    @Test
    void withoutARubricABrokenCheckOfSafetyLeavesNothing() throws Exception {
        List<String> pages = pages(Rubric.defaults(CHECKS), unsafeTree(), lockButForOne());

        assertThat(pages.get(0)).contains("class=\"points\">0</span>", "title=\"6.67 of 20.00 points\">6.67</td>");
        assertThat(pages.get(1))
                .contains(
                        ">This work earns at most 0.00 of 10.00 points", "This check has passed, but the broken rule");
    }

    @Test
    void whatCouldNotBeJudgedIsOpenAndNeverANumberThatSomebodyTakesForTheLast() throws Exception {
        AttemptResult halfJudged =
                new Handmade("ada", TREE).pass("one").unknown("two", "gone").done();
        List<String> pages = pages(Rubric.defaults(CHECKS), halfJudged, lockButForOne());

        assertThat(pages.get(0))
                .contains("title=\"11.67 of 20.00 points so far, 5.00 open: a person has to look\">open</td>")
                .doesNotContain("class=\"points\">5</span>");
        assertThat(pages.get(1)).contains(">5.00 of 10.00 points so far, 5.00 open: a person has to look<");
    }

    private List<String> pages(Rubric rubric, AttemptResult... results) throws IOException {
        List<Path> files = Handmade.writePages(
                out, Stream.of(results).map(rubric::scored).toList(), each -> Optional.empty(), Optional.empty());
        return List.of(Files.readString(files.get(0)), Files.readString(files.get(1)));
    }
}
