package quorumbook.repl.grading.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.repl.grading.store.Store;

class IntakesTest {
    private static final List<String> EXERCISES = List.of("zookeeper/tree", "kafka/acks");
    /** In the first run into a folder. */
    private static final KnownLearners NOBODY = KnownLearners.NONE;

    @TempDir
    private Path temp;

    private Path group;

    @BeforeEach
    void make() throws IOException {
        group = Files.createDirectory(temp.resolve("class"));
    }

    @Test
    void aFolderWithATrackInItIsOneSubmission() throws IOException {
        answer(group.resolve("alice"));

        assertThat(learners(group.resolve("alice"))).containsExactly("alice");
    }

    @Test
    void aSubmissionIsOneAlsoWhereAnotherTrackIsAskedFor() throws IOException {
        answer(group.resolve("alice"));

        Intakes intakes = Intakes.of(List.of(group.resolve("alice")), List.of("kafka/acks"), EXERCISES, NOBODY);

        assertThat(intakes.learners()).extracting(Intake::learner).containsExactly("alice");
        assertThat(intakes.learners().get(0).exercises()).isEmpty();
    }

    @Test
    void anyOtherFolderIsAClass() throws IOException {
        answer(group.resolve("alice"));
        answer(group.resolve("bob"));
        Files.createDirectory(group.resolve("empty"));
        Zips.zip().with("zookeeper/tree.jsh", "1").at(group.resolve("carol.zip"));
        Files.writeString(group.resolve("dave.rar"), "Rar!");
        Files.writeString(group.resolve(".DS_Store"), "");
        Files.writeString(group.resolve("erin_tree.jsh"), "zk ls /");
        Files.writeString(group.resolve("roster.csv"), "alice,bob");

        Intakes intakes = Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY);

        assertThat(intakes.learners())
                .extracting(Intake::learner)
                .containsExactly("alice", "bob", "carol", "dave", "empty", "erin");
        assertThat(intakes.learners().get(3).exercises().values())
                .containsOnly(new SubmittedAnswer.Unopened(
                        "Only zip, 7z and tar.gz are opened. Unpack dave.rar, and grade again."));
        assertThat(intakes.learners().get(3).remarks())
                .contains("Only zip, 7z and tar.gz are opened. Unpack dave.rar, and grade again.");
        assertThat(intakes.remarks())
                .singleElement()
                .asString()
                .startsWith("roster.csv in ")
                .endsWith(" is no submission, and is not taken.");
    }

    @Test
    void whatAnEarlierRunWroteIsNoSubmission() throws IOException {
        answer(group.resolve("alice"));
        Files.createDirectories(group.resolve("graded/receipts/alice/zookeeper"));
        Files.writeString(group.resolve("graded/index.jsonl"), "");

        assertThat(learners(group)).containsExactly("alice");
        assertThat(learners(group.resolve("alice"), group.resolve("graded"))).containsExactly("alice");
    }

    @Test
    void whatARunLeftThatWasEndedBeforeItsFirstVerdictIsNoSubmission() throws IOException {
        answer(group.resolve("alice"));
        Store.open(group.resolve("grades")).close();

        assertThat(learners(group)).containsExactly("alice");
    }

    @Test
    void aClassOfOneWhoHasTheNameOfATrackIsAClass() throws IOException {
        answer(group.resolve("zookeeper"));
        answer(group.resolve("alice"));

        assertThat(learners(group)).containsExactly("alice", "zookeeper");

        Files.createDirectory(group.resolve("kafka"));
        Zips.zip().with("zookeeper/tree.jsh", "1").at(group.resolve("kafka/submission.zip"));
        assertThat(learners(group)).containsExactly("alice", "kafka", "zookeeper");
    }

    /** Two people may each hand in a solution.zip, a week apart. */
    @Test
    void whoIsAloneInAFolderAmongOthersIsCalledByThatFolderToo() throws IOException {
        for (String each : List.of("Ana_1", "Ben_2")) {
            Files.createDirectory(group.resolve(each));
            Zips.zip().with("zookeeper/tree.jsh", "1").at(group.resolve(each + "/solution.zip"));
        }
        Path[] folders = {group.resolve("Ana_1"), group.resolve("Ben_2")};
        assertThat(learners(folders)).containsExactly("solution@Ana_1", "solution@Ben_2");

        answer(temp.resolve("monday/cleo"));
        answer(temp.resolve("friday/dora"));
        assertThat(Intakes.of(
                                List.of(temp.resolve("monday"), temp.resolve("friday")),
                                EXERCISES,
                                EXERCISES,
                                new KnownLearners(Set.of("cleo"), Learners.NONE))
                        .learners())
                .as("who was judged before keeps the name")
                .extracting(Intake::learner)
                .containsExactly("dora@friday", "cleo");
    }

    @Test
    void aCopyOfTheWorkbookIsOneSubmission() throws IOException {
        Path own = Files.createDirectories(temp.resolve("erin"));
        Files.createDirectories(own.resolve("answers/kafka"));
        Files.createDirectories(own.resolve("lessons/kafka"));
        Files.writeString(own.resolve("lessons/syllabus.yaml"), "");
        Files.writeString(own.resolve("quorumbook"), "");
        answer(own.resolve("submission"));

        assertThat(learners(own)).containsExactly("erin");
    }

    /** 300 people must not vanish for one folder's name. */
    @Test
    void aClassInWhichSomebodysFolderIsCalledLikeATrackIsAClass() throws IOException {
        answer(group.resolve("ana"));
        answer(group.resolve("ben"));
        Files.createDirectory(group.resolve("kafka"));
        assertThat(learners(group)).containsExactly("ana", "ben", "kafka");

        Files.writeString(group.resolve("kafka/acks.jsh"), "1");
        assertThat(learners(group)).containsExactly("ana", "ben", "kafka");
    }

    @Test
    void draftsAndBackupsBesideTheTracksAreNobodys() throws IOException {
        Path own = temp.resolve("erin");
        answer(own);
        answer(own.resolve("drafts"));
        Zips.zip().with("zookeeper/tree.jsh", "old").at(own.resolve("zookeeper/backup.zip"));

        Intakes intakes = Intakes.of(List.of(own), EXERCISES, EXERCISES, NOBODY);

        assertThat(intakes.learners()).extracting(Intake::learner).containsExactly("erin");
        assertThat(intakes.learners().get(0).exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Text.class);
    }

    @Test
    void aZipBesideTheFolderThatItWasUnpackedToIsNotAnotherLearner() throws IOException {
        answer(group.resolve("ana"));
        answer(group.resolve("ben"));
        Zips.zip().with("zookeeper/tree.jsh", "zk ls /\n").at(group.resolve("ana.zip"));
        Intake ana = Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY)
                .learners()
                .get(0);
        assertThat(learners(group)).containsExactly("ana", "ben");
        assertThat(ana.exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Text.class);

        Zips.zip().with("zookeeper/tree.jsh", "newer").at(group.resolve("ana.zip"));
        ana = Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY)
                .learners()
                .get(0);
        assertThat(ana.exercises().values())
                .singleElement()
                .extracting(SubmittedAnswer::why)
                .asString()
                .contains("ana/zookeeper/tree.jsh, ana.zip/zookeeper/tree.jsh");
    }

    @Test
    void aClassThatIsSortedByTrackIsNobodysSubmission() throws IOException {
        for (String track : List.of("zookeeper", "kafka")) {
            Files.createDirectory(group.resolve(track));
            for (String each : List.of("ana", "ben")) {
                Zips.zip().with("zookeeper/tree.jsh", each).at(group.resolve(track + "/" + each + ".zip"));
            }
        }

        assertThat(learners(group)).containsExactly("kafka", "zookeeper");
        assertThat(Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY).learners())
                .allSatisfy(each ->
                        assertThat(each.exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Unopened.class));
    }

    @Test
    void aClassWithinAnotherIsNobodysSubmission() throws IOException {
        answer(group.resolve("monday/ana"));
        answer(group.resolve("monday/ben"));
        Files.writeString(group.resolve("monday/ben/zookeeper/tree.jsh"), "another");
        answer(group.resolve("zoe"));

        Intake monday = Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY)
                .learners()
                .get(0);

        assertThat(monday.exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Unopened.class);
        assertThat(monday.remarks())
                .anySatisfy(remark -> assertThat(remark).contains("ana/zookeeper/tree.jsh, ben/"))
                .anySatisfy(remark -> assertThat(remark).contains("different people's"));
    }

    @Test
    void aCheckoutWithoutAnswersIsOneSubmissionAndACheckoutOfAClassIsNot() throws IOException {
        Path own = Files.createDirectories(temp.resolve("erin"));
        Files.createDirectories(own.resolve(".git"));
        Files.createDirectories(own.resolve("src"));
        Files.createDirectories(group.resolve(".git"));
        answer(group.resolve("alice"));

        assertThat(learners(own)).containsExactly("erin");
        assertThat(learners(group)).containsExactly("alice");
    }

    @Test
    void aCheckoutInWhichSubmitWasTypedIsOneSubmission() throws IOException {
        Path own = Files.createDirectories(temp.resolve("erin"));
        Files.createDirectories(own.resolve(".git"));
        Files.createDirectories(own.resolve("docs"));
        answer(own.resolve("submission"));

        Intakes intakes = Intakes.of(List.of(own), EXERCISES, EXERCISES, NOBODY);

        assertThat(intakes.learners()).extracting(Intake::learner).containsExactly("erin");
        assertThat(intakes.learners().get(0).exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Text.class);
    }

    @Test
    void aFolderInWhichSubmitWasTypedIsOneSubmissionHoweverItIsGiven() throws IOException {
        for (String each : List.of("ana", "ben")) {
            answer(group.resolve(each).resolve("submission"));
            Files.writeString(group.resolve(each).resolve("README.md"), "# mine");
        }

        assertThat(learners(group)).containsExactly("ana", "ben");
        assertThat(learners(group.resolve("ana"), group.resolve("ben"))).containsExactly("ana", "ben");
        assertThat(learners(group.resolve("ben"))).containsExactly("ben");
    }

    @Test
    void aFolderWithAPackedSubmissionIsOneSubmissionHoweverItIsGiven() throws IOException {
        for (String each : List.of("ana", "ben")) {
            Files.createDirectory(group.resolve(each));
            Zips.zip().with("submission/zookeeper/tree.jsh", "1").at(group.resolve(each + "/submission.zip"));
        }
        Files.writeString(group.resolve("ben/notes.txt"), "late, sorry");

        for (List<Path> given : List.of(
                List.of(group),
                List.of(group.resolve("ana"), group.resolve("ben")),
                List.of(group.resolve("ana")),
                List.of(group.resolve("ben")))) {
            Intakes intakes = Intakes.of(given, EXERCISES, EXERCISES, NOBODY);
            assertThat(intakes.learners()).extracting(Intake::learner).isSubsetOf("ana", "ben");
            assertThat(intakes.learners())
                    .allSatisfy(each -> assertThat(each.exercises()).containsOnlyKeys("zookeeper/tree"));
        }
    }

    @Test
    void classesInWhichOneHasHandedInAZipAreClasses() throws IOException {
        for (String each : List.of("monday/ana", "friday/ben")) {
            Files.createDirectories(temp.resolve(each).getParent());
            Zips.zip().with("zookeeper/tree.jsh", "1").at(temp.resolve(each + ".zip"));
        }

        assertThat(learners(temp.resolve("monday"), temp.resolve("friday")))
                .containsExactly("ben@friday", "ana@monday");
    }

    @Test
    void nobodyVanishesBesideOneWhoHandedInWhatSubmitWrote() throws IOException {
        Zips.zip().with("zookeeper/tree.jsh", "1").at(group.resolve("submission.zip"));
        Files.createDirectory(group.resolve("cleo"));
        Files.writeString(group.resolve("cleo/tree.jsh"), "zk ls /");
        assertThat(learners(group)).containsExactly("cleo", "class");

        Files.writeString(group.resolve("ana.zip"), "PK\3\4 and then nothing");
        Files.writeString(group.resolve("ben.rar"), "Rar!");
        assertThat(learners(group)).containsExactly("ana", "ben", "cleo", "class");
    }

    @Test
    void aCheckoutWithAnOlderSubmissionBesideTheLastIsOneLearners() throws IOException {
        Path own = Files.createDirectories(temp.resolve("erin"));
        Files.createDirectories(own.resolve(".git"));
        answer(own.resolve("submission"));
        Zips.zip().with("zookeeper/tree.jsh", "old").at(own.resolve("submission-old.zip"));

        assertThat(learners(own)).containsExactly("erin");
    }

    @Test
    void aCheckoutWithSourceInAPackageCalledAsATrackIsOneLearners() throws IOException {
        Path own = Files.createDirectories(temp.resolve("erin"));
        Files.createDirectories(own.resolve(".git"));
        Files.createDirectories(own.resolve("src/main/java/kafka"));
        assertThat(learners(own)).containsExactly("erin");

        answer(own.resolve("submission"));
        assertThat(learners(own)).containsExactly("erin");
    }

    @Test
    void threeDownloadsOfSubmissionsAreThree() throws IOException {
        for (String each : List.of("submission", "submission (1)", "submission (2)")) {
            Zips.zip().with("zookeeper/tree.jsh", "1").at(group.resolve(each + ".zip"));
        }

        assertThat(learners(group)).hasSize(3);
    }

    @Test
    void aClassOfOneBesideOthersIsNamedSinceItMayBeALearner() throws IOException {
        answer(group.resolve("ana"));
        answer(group.resolve("ben/homework-main"));

        assertThat(Intakes.of(List.of(group.resolve("ana"), group.resolve("ben")), EXERCISES, EXERCISES, NOBODY)
                        .remarks())
                .containsExactly(
                        "ben was read as a whole class, but only homework-main has handed in answers. If it is "
                                + "one learner's, add --one; if the class is in homework-main, give that.");
        assertThat(Intakes.ofSingleSubmissions(
                                List.of(group.resolve("ana"), group.resolve("ben")), EXERCISES, EXERCISES, NOBODY)
                        .learners())
                .extracting(Intake::learner)
                .containsExactly("ana", "ben");
    }

    @Test
    void aClassThatIsACheckoutIsAClassHoweverItsSubmissionsAreWrapped() throws IOException {
        for (String way : List.of("submission", "homework-main", "zipped", "downloaded")) {
            Path own = Files.createDirectories(temp.resolve(way));
            Files.createDirectories(own.resolve(".git"));
            Files.writeString(own.resolve("README.md"), "# our class");
            for (String each : List.of("ana", "ben")) {
                if (way.equals("zipped")) {
                    Zips.zip().with("zookeeper/tree.jsh", "1").at(own.resolve(each + ".zip"));
                } else if (way.equals("downloaded")) {
                    Files.createDirectory(own.resolve(each));
                    Zips.zip().with("zookeeper/tree.jsh", "1").at(own.resolve(each + "/homework.zip"));
                } else {
                    answer(own.resolve(each).resolve(way));
                }
            }

            assertThat(learners(own)).as(way).containsExactly("ana", "ben");
        }
    }

    @Test
    void oneThatIsBrokenHarmsNoOther() throws IOException {
        answer(group.resolve("alice"));
        Files.writeString(group.resolve("broken.zip"), "PK\3\4 and then nothing");
        Files.createSymbolicLink(group.resolve("link"), temp);
        Files.createSymbolicLink(group.resolve("loop"), group.resolve("loop"));
        answer(group.resolve("zoe"));

        Intakes intakes = Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY);

        assertThat(intakes.learners())
                .extracting(Intake::learner)
                .containsExactly("alice", "broken", "link", "loop", "zoe");
        assertThat(intakes.learners().get(0).exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Text.class);
        assertThat(intakes.learners().get(1).exercises().values())
                .hasSize(2)
                .hasOnlyElementsOfType(SubmittedAnswer.Unopened.class);
        assertThat(intakes.learners().get(2).exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Unread.class);
        assertThat(intakes.learners().get(3).exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Unread.class);
        assertThat(intakes.learners().get(4).exercises().values()).hasOnlyElementsOfType(SubmittedAnswer.Text.class);
    }

    @Test
    void namesDoNotDependOnTheOrderInWhichSubmissionsAreGiven() throws IOException {
        List<Path> given = new ArrayList<>();
        for (String each : List.of("a/alice", "b/Alice", "c/alice", "d/alice-2", "e/bob")) {
            answer(temp.resolve(each));
            given.add(temp.resolve(each));
        }
        given.add(temp.resolve("e/../e/bob"));
        Intakes intakes = Intakes.of(given, EXERCISES, EXERCISES, NOBODY);

        assertThat(intakes.learners())
                .extracting(Intake::learner)
                .containsExactly("alice@a", "Alice@b", "alice@c", "alice-2", "bob");
        assertThat(intakes.learners().get(1).remarks())
                .singleElement()
                .asString()
                .startsWith("Called Alice@b here, since another submission is called Alice too; this one is /")
                .endsWith("/b/Alice.");
        for (int order = 0; order < 5; order++) {
            Collections.shuffle(given, new Random(order));
            assertThat(Intakes.of(given, EXERCISES, EXERCISES, NOBODY)).isEqualTo(intakes);
        }
    }

    @Test
    void whoWasToldApartOnceIsCalledTheSameWhenTheyComeAlone() throws IOException {
        answer(temp.resolve("monday/ana"));
        answer(temp.resolve("friday/ana"));
        Path[] classes = {temp.resolve("monday"), temp.resolve("friday")};
        List<String> both = learners(classes);
        assertThat(both).containsExactly("ana@friday", "ana@monday");

        Folders.delete(temp.resolve("monday/ana"));
        Intakes alone =
                Intakes.of(List.of(classes), EXERCISES, EXERCISES, new KnownLearners(Set.copyOf(both), Learners.NONE));

        assertThat(alone.learners()).extracting(Intake::learner).containsExactly("ana@friday");
        assertThat(alone.learners().get(0).remarks())
                .containsExactly("Called ana@friday here, as in an earlier run; this one is "
                        + temp.resolve("friday/ana").toRealPath() + ".");
    }

    @Test
    void classesInFoldersOfOneNameAreToldApartByWhatIsAroundThem() throws IOException {
        answer(temp.resolve("monday/submissions/ana"));
        answer(temp.resolve("friday/submissions/ana"));
        Path[] classes = {temp.resolve("monday/submissions"), temp.resolve("friday/submissions")};
        List<String> both = learners(classes);
        assertThat(both).containsExactly("ana@friday-submissions", "ana@monday-submissions");

        Folders.delete(temp.resolve("friday/submissions/ana"));
        assertThat(Intakes.of(
                                List.of(classes),
                                EXERCISES,
                                EXERCISES,
                                new KnownLearners(Set.copyOf(both), Learners.NONE))
                        .learners())
                .extracting(Intake::learner)
                .containsExactly("ana@monday-submissions");
    }

    @Test
    void twoUnicodeFormsOfOneNameAreToldApart() throws IOException {
        String composed = Normalizer.normalize("José", Normalizer.Form.NFC);
        String decomposed = Normalizer.normalize("José", Normalizer.Form.NFD);
        answer(group.resolve(composed));
        assumeFalse(Files.exists(group.resolve(decomposed)), "both forms are one folder in this file system");
        answer(group.resolve(decomposed));

        assertThat(learners(group))
                .containsExactlyInAnyOrder(
                        composed + "~" + DigestUtils.sha256Hex(composed).substring(0, 4),
                        composed + "~" + DigestUtils.sha256Hex(decomposed).substring(0, 4));
    }

    @Test
    void oddNamesAreMadeHarmless() throws IOException {
        for (String each : List.of("..x", "-rf", "=cmd()", "a\tb\u001b[2J", "李 雷", "nul", " ", "\u202egnp")) {
            answer(group.resolve(each));
        }

        Intakes intakes = Intakes.of(List.of(group), EXERCISES, EXERCISES, NOBODY);

        assertThat(intakes.learners())
                .extracting(Intake::learner)
                .containsExactlyInAnyOrder("rf", "cmd", "a-b-2J", "李-雷", "_nul", "learner", "gnp");
        assertThat(intakes.learners().stream()
                        .filter(each -> each.learner().equals("a-b-2J"))
                        .findFirst()
                        .orElseThrow()
                        .remarks())
                .containsExactly("Handed in as 'a\\u{9}b\\u{1b}[2J', called a-b-2J here.");
    }

    @Test
    void whoSharesANameInAClassIsCalledTheSameWhenTheyComeAlone() throws IOException {
        answer(group.resolve("Li Wei"));
        answer(group.resolve("Li-Wei"));
        List<String> both = learners(group);
        assertThat(both).doesNotHaveDuplicates().allMatch(each -> each.matches("Li-Wei~[0-9a-f]{4}"));

        Folders.delete(group.resolve("Li Wei"));
        assertThat(Intakes.of(List.of(group), EXERCISES, EXERCISES, new KnownLearners(Set.copyOf(both), Learners.NONE))
                        .learners())
                .extracting(Intake::learner)
                .containsExactly(both.get(1));
    }

    @Test
    void aPathThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> Intakes.of(List.of(temp.resolve("submisions")), EXERCISES, EXERCISES, NOBODY))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("There is no file or folder " + temp.resolve("submisions") + ".");
    }

    private static List<String> learners(Path... given) {
        return Intakes.of(List.of(given), EXERCISES, EXERCISES, NOBODY).learners().stream()
                .map(Intake::learner)
                .toList();
    }

    private static void answer(Path learner) throws IOException {
        Files.createDirectories(learner.resolve("zookeeper"));
        Files.writeString(learner.resolve("zookeeper/tree.jsh"), "zk ls /\n");
    }
}
