package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.io.AtomicFiles;

/** A teacher's way from {@code new} to grades, in a folder outside the checkout. */
@Tag("ci")
class CourseIT {
    @TempDir
    Path folder;

    @Test
    void aNewCourseIsProvedGradedReplayedAndExported() throws Exception {
        run(0, "new", "my course");
        assertThat(run(3, "new", "my course")).contains("is not empty");
        assertThat(run(0, "prove", "--course", "my course", "--record", "--approve"))
                .contains("9 answers: 9 as declared.");
        assertThat(run(0, "--course", "my course", "prove", "--replay")).contains("9 answers: 9 as declared.");

        AtomicFiles.write(
                folder.resolve("class/ana/shop/opening.jsh"),
                Files.readString(folder.resolve("my course/answers/shop/opening/answer.jsh")));
        AtomicFiles.write(folder.resolve("class/ben/shop/opening.jsh"), "zk set $shop open\n");
        String[] grade = {
            "grade",
            "class",
            "--course",
            "my course",
            "--exercise",
            "opening",
            "--trust",
            "--format",
            "csv",
            "--answer=verdict=stands"
        };
        run(0, grade);
        assertThat(receipts())
                .hasSize(2)
                .allSatisfy(receipt -> assertThat(receipt).content().containsPattern("\"course\" : \"[0-9a-f]{64}\""));
        String receipt = receipts().get(0).toString();
        assertThat(run(0, "replay", receipt, "--course", "my course")).contains("The same verdicts.");
        assertThat(run(3, "replay", receipt)).contains("--course DIR");
        assertThat(run(3, "grade", ".", "--course", "my course", "--trust")).contains("never loaded from a submission");

        Path exercise = folder.resolve("my course/shop/opening/Opening.java");
        Files.writeString(exercise, Files.readString(exercise).replace("\"open\"", "\"ajar\""));
        assertThat(run(0, "replay", receipt, "--course", "my course"))
                .contains("The course has changed", "✓ the sign says open", "these are the stored verdicts");
        assertThat(run(1, "replay", receipt, "--course", "my course", "--run", "--trust"))
                .contains("Other verdicts than before.");
        run(0, grade);
        assertThat(receipts()).as("a changed course is graded again").hasSize(4);

        run(0, "export", "gradescope", "autograder", "--course", "my course");
        assertThat(folder.resolve("autograder/quorumbook-course/shop/opening/Opening.java"))
                .exists();
        assertThat(folder.resolve("autograder/quorumbook-course/answers")).doesNotExist();
        assertThat(folder.resolve("autograder/course.conf.sh"))
                .content(UTF_8)
                .contains("shop/opening,zookeeper/node-kinds");
    }

    @Test
    void aSearchTriesTheSameCasesAtAnySpeedAndChargesNoFailureThatOnlySharingAJvmCauses() throws Exception {
        Path source = Answers.FOLDER.resolve("src/test/resources/barrier-course");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve("course").resolve(source.relativize(file)));
            }
        }

        assertThat(run(0, "prove", "--course", "course", "--record", "--approve"))
                .contains("6 answers: 6 as declared.");

        Path answers = folder.resolve("course/answers/shop/barrier");
        assertThat(cases(answers.resolve("answer-slow.recording.gz")))
                .hasSize(3)
                .isEqualTo(cases(answers.resolve("answer.recording.gz")));
        assertThat(cases(answers.resolve("answer-needs-its-own-jvm.recording.gz")))
                .extracting(Event.SearchedCase::outcome)
                .contains(Event.CaseOutcome.NOT_REPRODUCED);
        assertThat(answers.resolve("wrong/never-waits.page.txt")).content(UTF_8).contains("it has returned");
        assertThat(answers.resolve("wrong/looks-then-watches.page.txt"))
                .content(UTF_8)
                .containsSubsequence("1  exists /door", "the door is deleted", "2  getData /door +watch", "NoNode");
    }

    private static List<Event.SearchedCase> cases(Path recording) throws IOException {
        try (InputStream gzip = new GZIPInputStream(Files.newInputStream(recording))) {
            String history = new String(gzip.readAllBytes(), UTF_8).split("\n", 2)[1];
            return HistoryFile.parse("history", history)
                    .history()
                    .last(Event.Searched.class)
                    .orElseThrow()
                    .cases();
        }
    }

    private List<Path> receipts() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("grades/receipts"))) {
            return files.filter(file -> file.endsWith("receipt.json")).sorted().toList();
        }
    }

    private String run(int expectedExitCode, String... arguments) throws IOException, InterruptedException {
        return CommandProcess.run(folder, expectedExitCode, arguments);
    }
}
