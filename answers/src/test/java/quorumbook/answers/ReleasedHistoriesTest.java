package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.kit.Exercise;

/**
 * The released answers' histories must still be read whole, and keep their verdicts unless their exercise has a later revision. Each entry
 * of an archive has the verdicts that the release gave to an answer in its first line, and then the history.
 */
class ReleasedHistoriesTest {
    /** From 23eb7738 on, an archive has only the histories that differ from those of the earlier releases. */
    private static final List<String> RELEASES =
            List.of("8234cac7", "a9e9ec1a", "510487aa", "bc2cf47a", "23eb7738", "1aa6a30c", "94eb7d68", "b315dc9b");

    @TestFactory
    Stream<DynamicTest> theFirstHistoryOfEachExerciseIsJudgedAsItsReleaseDid() {
        return RELEASES.stream().flatMap(release -> tests(release, 0, 1));
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> allOtherHistoriesAreJudgedAsTheirReleaseDid() {
        return RELEASES.stream().flatMap(release -> tests(release, 1, Long.MAX_VALUE));
    }

    private static Stream<DynamicTest> tests(String release, long skipped, long limit) {
        List<DynamicTest> tests = new ArrayList<>();
        try (ZipFile zip = new ZipFile(Answers.FOLDER
                .resolve("src/test/resources/released/histories-" + release + ".zip")
                .toFile())) {
            for (Lab lab : Answers.selectedLabs()) {
                for (ZipEntry entry : zip.stream()
                        .filter(each -> each.getName().startsWith(lab.id() + "/"))
                        .skip(skipped)
                        .limit(limit)
                        .toList()) {
                    String[] parts = new String(zip.getInputStream(entry).readAllBytes(), UTF_8).split("\n", 2);
                    tests.add(dynamicTest(
                            entry.getName(),
                            () -> verify(lab, entry.getName() + " of " + release, parts[0], parts[1])));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return tests.stream();
    }

    private static void verify(Lab lab, String name, String verdicts, String text) {
        HistoryFile.Kept kept = HistoryFile.parse("history", text);
        assertThat(kept.complaints()).as(name).isEmpty();
        assertThat(kept.history().all(Event.Unread.class)).as(name).isEmpty();
        if (Exercise.revisionOf(kept.history()) == ((Exercise) lab).revision()) {
            assertThat(Report.of(lab, kept.history()).judged())
                    .as(name)
                    .map(each -> each.check().id() + "=" + each.verdict().word())
                    .containsExactly(verdicts.split(" "));
        }
    }
}
