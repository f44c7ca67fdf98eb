package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Lab;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.legacy.StoredHistories;

/**
 * A stored receipt must replay to its stored verdict, although the trial has changed since. Each entry of an archive has the verdicts
 * that the release gave to an answer in its first line, and then the history.
 */
class ReleasedHistoriesTest {
    @TestFactory
    Stream<DynamicTest> everyCheckJudgesAHistoryOfTheSecondReleaseAsItDid() throws IOException {
        return tests("8234cac7");
    }

    @TestFactory
    Stream<DynamicTest> everyCheckJudgesAHistoryOfTheThirdReleaseAsItDid() throws IOException {
        return tests("a9e9ec1a");
    }

    /** These are the first with random walks. */
    @TestFactory
    Stream<DynamicTest> everyCheckJudgesAHistoryOfTheFifthReleaseAsItDid() throws IOException {
        return tests("510487aa");
    }

    /** These are the first with the extended check. */
    @TestFactory
    Stream<DynamicTest> everyCheckJudgesAHistoryOfTheSixthReleaseAsItDid() throws IOException {
        return tests("bc2cf47a");
    }

    /** This archive has only the histories that differ from those of the earlier releases. */
    @TestFactory
    Stream<DynamicTest> everyCheckJudgesAHistoryOfTheSeventhReleaseAsItDid() throws IOException {
        return tests("23eb7738");
    }

    /** Like the one before, this archive has only the new histories. */
    @TestFactory
    Stream<DynamicTest> everyCheckJudgesAHistoryOfTheEighthReleaseAsItDid() throws IOException {
        return tests("1aa6a30c");
    }

    @TestFactory
    Stream<DynamicTest> everyCheckJudgesANewHistoryOfTheNinthReleaseAsItDid() throws IOException {
        return tests("94eb7d68");
    }

    private static Stream<DynamicTest> tests(String release) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        try (ZipFile zip = new ZipFile(Answers.FOLDER
                .resolve("src/test/resources/released/histories-" + release + ".zip")
                .toFile())) {
            for (Lab lab : Answers.selectedLabs()) {
                for (ZipEntry entry : zip.stream()
                        .filter(each -> each.getName().startsWith(lab.id() + "/"))
                        .limit(Answers.SAMPLE ? 1 : Long.MAX_VALUE)
                        .toList()) {
                    String[] parts = new String(zip.getInputStream(entry).readAllBytes(), UTF_8).split("\n", 2);
                    tests.add(dynamicTest(
                            entry.getName(),
                            () -> assertThat(verdicts(lab, parts[1]))
                                    .as(entry.getName())
                                    .containsExactly(parts[0].split(" "))));
                }
            }
        }
        return tests.stream();
    }

    private static Stream<String> verdicts(Lab lab, String history) {
        return StoredHistories.judge(lab, HistoryFile.parse("history", history).history()).judged().stream()
                .map(each -> each.check().id() + "=" + each.verdict().word());
    }
}
