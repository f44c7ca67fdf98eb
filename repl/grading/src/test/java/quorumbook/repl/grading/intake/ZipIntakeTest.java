package quorumbook.repl.grading.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZipIntakeTest {
    private static final String TREE = "zookeeper/tree";
    private static final List<String> EXERCISES = List.of(TREE);
    private static final String ANSWER = "zk create /app v1\n";

    @TempDir
    private Path temp;

    @Test
    void takesAnExerciseFromItsPathWithAndWithoutATopFolder() throws IOException {
        assertThat(handed(Zips.zip().with("zookeeper/tree.jsh", ANSWER))).isEqualTo(SubmittedAnswer.Text.of(ANSWER));
        assertThat(handed(Zips.zip()
                        .with("homework-main/", "")
                        .with("homework-main/README.md", "")
                        .with("homework-main/zookeeper/", "")
                        .with("homework-main/zookeeper/tree.jsh", ANSWER)
                        .with("__MACOSX/homework-main/._zookeeper", "")))
                .isEqualTo(SubmittedAnswer.Text.of(ANSWER));
        assertThat(handed(Zips.zip().with("./zookeeper/tree.jsh", ANSWER))).isEqualTo(SubmittedAnswer.Text.of(ANSWER));
        assertThat(handed(Zips.zip().with("zookeeper\\tree.jsh", ANSWER))).isEqualTo(SubmittedAnswer.Text.of(ANSWER));
    }

    @Test
    void namesThatLeadOutOfTheZipAreNotTakenAndTold() throws IOException {
        Intake intake = intake(Zips.zip()
                .with("../zookeeper/tree.jsh", "1")
                .with("x/../zookeeper/tree.jsh", "1")
                .with("/zookeeper/tree.jsh", "1")
                .with("C:/zookeeper/tree.jsh", "1")
                .with("\\\\host\\zookeeper\\tree.jsh", "1")
                .with("zookeeper//tree.jsh", "1")
                .with("a/".repeat(30_000) + "tree.jsh", "1")
                .bytes());

        assertThat(intake.exercises()).isEmpty();
        assertThat(intake.remarks())
                .contains(
                        "7 of the archive's names lead elsewhere and are not taken, such as '../zookeeper/tree.jsh'.");
    }

    @Test
    void theSameNameTwiceIsNotChosenFrom() throws IOException {
        assertThat(handed(Zips.zip().with("zookeeper/tree.jsh", "1").with("zookeeper/tree.jsh", "2")))
                .isEqualTo(
                        new SubmittedAnswer.Unopened(
                                "There is more than one zookeeper/tree: zookeeper/tree.jsh, zookeeper/tree.jsh. Keep one of them; if they are different people's, give the folder around them by itself."));
        assertThat(handed(Zips.zip().with("zookeeper/tree.jsh", "1").with("Zookeeper/TREE.java", "2")))
                .isEqualTo(
                        new SubmittedAnswer.Unopened(
                                "There is more than one zookeeper/tree: Zookeeper/TREE.java, zookeeper/tree.jsh. Keep one of them; if they are different people's, give the folder around them by itself."));
    }

    @Test
    void linksAndDevicesInAZipAreRefused() throws IOException {
        assertThat(handed(Zips.zip().withLink("zookeeper/tree.jsh", "/etc/passwd")))
                .isEqualTo(new SubmittedAnswer.Refused("zookeeper/tree.jsh is a link, where a file should be."));
        assertThat(handed(Zips.zip().withLink("zookeeper", "/etc")))
                .isEqualTo(new SubmittedAnswer.Unopened("zookeeper is a link, where a folder should be."));
        assertThat(handed(Zips.zip().withMode("zookeeper/tree.jsh", 0020666)))
                .isEqualTo(new SubmittedAnswer.Refused(
                        "zookeeper/tree.jsh is neither a file nor a folder, where a file should be."));
        assertThat(handed(Zips.zip().withMode("zookeeper/tree.jsh", UnixStat.DIR_FLAG | 0755)))
                .isEqualTo(new SubmittedAnswer.Refused("zookeeper/tree.jsh is a folder, where a file should be."));
        assertThat(handed(Zips.zip().with("zookeeper/tree.jsh/x", "")))
                .isEqualTo(new SubmittedAnswer.Refused("zookeeper/tree.jsh is a folder, where a file should be."));
    }

    @Test
    void aBombIsInflatedNoFurtherThanAnAnswerMayBeLarge() throws IOException {
        byte[] bomb = Zips.zip()
                .with("zookeeper/tree.jsh", new byte[64 * 1024 * 1024])
                .with("zookeeper/other.jsh", new byte[64 * 1024 * 1024])
                .bytes();

        assertThat(bomb).hasSizeLessThan(200_000);
        assertThat(handed(bomb)).isEqualTo(new SubmittedAnswer.Refused("zookeeper/tree.jsh is larger than 256 KiB."));
    }

    @Test
    void aBombThatLiesAboutItsSizeIsNoSmaller() throws IOException {
        byte[] bomb =
                Zips.zip().with("zookeeper/tree.jsh", new byte[1024 * 1024]).bytes();
        int directory = directoryOf(bomb);
        ByteBuffer.wrap(bomb).order(ByteOrder.LITTLE_ENDIAN).putInt(directory + 24, 10);

        assertThat(handed(bomb)).isEqualTo(new SubmittedAnswer.Refused("zookeeper/tree.jsh is larger than 256 KiB."));
    }

    @Test
    void aZipOfVeryManyFilesIsNotOpened() throws IOException {
        Zips zips = Zips.zip();
        for (int file = 0; file < 10_001; file++) {
            zips.with("f" + file, "");
        }

        assertThat(handed(zips)).isEqualTo(new SubmittedAnswer.Unopened("The zip holds more than 10000 files."));
    }

    @Test
    void aZipThatIsAllExtraFieldsIsNotOpened() throws IOException {
        Zips zips = Zips.zip();
        for (int file = 0; file < 60; file++) {
            zips.withExtra("f" + file, 60_000);
        }

        assertThat(handed(zips))
                .isEqualTo(new SubmittedAnswer.Unopened("The zip says more than 3 MiB about its files."));
    }

    @Test
    void aZipThatIsAllNamesIsNotOpened() throws IOException {
        Zips zips = Zips.zip();
        for (int file = 0; file < 60; file++) {
            zips.with(file + "f".repeat(60_000), "");
        }

        assertThat(handed(zips))
                .isEqualTo(new SubmittedAnswer.Unopened("The zip says more than 3 MiB about its files."));
    }

    @Test
    void aHugeZipIsNotRead() throws IOException {
        Path file = Zips.zip().with("zookeeper/tree.jsh", ANSWER).at(temp.resolve("alice.zip"));
        try (var grown = new java.io.RandomAccessFile(file.toFile(), "rw")) {
            grown.setLength(1L << 40);
        }

        assertThat(opened(file, EXERCISES).exercises().get(TREE))
                .isEqualTo(new SubmittedAnswer.Unopened("alice.zip is larger than 32 MiB."));
    }

    @Test
    void aLockedFileIsRefused() throws IOException {
        byte[] locked = Zips.zip().with("zookeeper/tree.jsh", ANSWER).bytes();
        locked[directoryOf(locked) + 8] |= 1;

        assertThat(handed(locked))
                .isEqualTo(new SubmittedAnswer.Refused("zookeeper/tree.jsh is locked with a password."));
    }

    @Test
    void anUncommonMethodOfPackingIsRefused() throws IOException {
        byte[] packed = Zips.zip().with("zookeeper/tree.jsh", ANSWER).bytes();
        packed[directoryOf(packed) + 10] = 12;

        assertThat(handed(packed).why()).contains("packed by a method that few programs know");
    }

    @Test
    void aZipThatWasCutOffIsRefused() throws IOException {
        byte[] whole = Zips.zip().with("zookeeper/tree.jsh", ANSWER).bytes();

        assertThat(handed(java.util.Arrays.copyOf(whole, whole.length - 30)))
                .isEqualTo(new SubmittedAnswer.Unopened(
                        "The zip cannot be read: it is damaged, or not all of it has arrived. Pack it anew."));
        assertThat(found(Zips.zip().bytes())).isEmpty();
    }

    /** The seed is fixed, so that a failure is seen again. */
    @Test
    void whateverBecomesOfTheBytesOnlyTheAnswerIsTakenOrNothing() throws IOException {
        byte[] whole = Zips.zip()
                .with("zookeeper/tree.jsh", ANSWER.repeat(20))
                .with("zookeeper/über.txt", "x")
                .with("README.md", "y")
                .bytes();
        Random random = new Random(20261122);
        for (int trial = 0; trial < (Boolean.getBoolean("sample") ? 100 : 2_000); trial++) {
            byte[] damaged = whole.clone();
            int wounds = 1 + random.nextInt(3);
            for (int wound = 0; wound < wounds; wound++) {
                damaged[2 + random.nextInt(damaged.length - 2)] = (byte) random.nextInt(256);
            }
            assertThat(found(damaged)
                            .filter(handed -> !(handed instanceof SubmittedAnswer.Refused
                                    || handed instanceof SubmittedAnswer.Unopened)))
                    .as("trial %d", trial)
                    .isIn(Optional.empty(), Optional.of(SubmittedAnswer.Text.of(ANSWER.repeat(20))));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GBK, false, 张三 李四 王五, true",
        "GBK, false, 郑伟 王喆 李玥 陈錦, true",
        "GBK, false, 张三 李四 王五 赵六 孙七 周八 吴九 郑十, true",
        "IBM850, false, Müller Möller José, true",
        "IBM866, true, Иван Анна, false",
        "UTF-8, false, 张三 Müller, false"
    })
    void learnersKeepTheirNamesInEveryEncoding(String encoding, boolean alsoInUnicode, String names, boolean guessed)
            throws IOException {
        Zips zip = Zips.zip().namedIn(encoding, alsoInUnicode);
        List<String> learners = List.of(names.split(" "));
        learners.forEach(name -> zip.with(name + "/tree.jsh", ANSWER));

        Intakes found =
                Intakes.of(List.of(zip.at(temp.resolve("class.zip"))), EXERCISES, EXERCISES, KnownLearners.NONE);

        assertThat(found.learners()).extracting(Intake::learner).containsExactlyInAnyOrderElementsOf(learners);
        assertThat(found.remarks().toString().contains("are not UTF-8")).isEqualTo(guessed);
    }

    private static int directoryOf(byte[] zip) {
        return new String(zip, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
    }

    private SubmittedAnswer handed(Zips zip) throws IOException {
        return handed(zip.bytes());
    }

    private SubmittedAnswer handed(byte[] zip) throws IOException {
        return found(zip).orElseThrow();
    }

    private Optional<SubmittedAnswer> found(byte[] zip) throws IOException {
        return Optional.ofNullable(intake(zip).exercises().get(TREE));
    }

    private Intake intake(byte[] zip) throws IOException {
        return opened(Files.write(temp.resolve("alice.zip"), zip), EXERCISES);
    }

    private static Intake opened(Path submission, List<String> exercises) {
        return Intakes.ofSingleSubmissions(List.of(submission), exercises, EXERCISES, KnownLearners.NONE)
                .learners()
                .get(0);
    }
}
