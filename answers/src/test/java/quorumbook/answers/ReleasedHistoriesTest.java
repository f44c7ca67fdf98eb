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
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.legacy.StoredHistories;

/**
 * A stored receipt must replay to its stored verdict, although the trial has changed since. Each entry of an archive has the verdicts
 * that the release gave to an answer in its first line, and then the history.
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
                            () -> assertThat(verdicts(lab, parts[1]))
                                    .as("%s of %s", entry.getName(), release)
                                    .containsExactly(parts[0].split(" "))));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return tests.stream();
    }

    private static Stream<String> verdicts(Lab lab, String history) {
        return StoredHistories.judge(lab, HistoryFile.parse("history", history).history()).judged().stream()
                .map(each -> each.check().id() + "=" + each.verdict().word());
    }
}
