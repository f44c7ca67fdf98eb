package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import quorumbook.repl.file.SavedText;

/** Whoever mistypes a command hears what it takes, and is not told that we failed. */
class WrongUsageTest extends Listening {
    private static final int USAGE = 3;

    @Test
    void aRuntimeThatDoesNotExistIsRefusedByEveryCommandThatTakesOne() {
        String[][] commands = {{"check", "tree"}, {"lab", "tree"}, {"doctor"}, {"bench"}, {"grade", "x"}, {}};
        for (String[] command : commands) {
            said.reset();
            assertThat(run(command, "--runtime", "typo")).isEqualTo(USAGE);
            assertThat(said()).contains("There is no runtime 'typo'; there are auto, containers and processes.");
        }
    }

    @Test
    void theSentenceIsNotPushedOffTheScreen() {
        assertThat(run(new String[] {"grade", "x"}, "--format", "xls")).isEqualTo(USAGE);
        assertThat(said()).contains("no format 'xls'", "quorumbook grade --help says what it takes.");
        assertThat(said().lines()).hasSizeLessThan(10);
    }

    @Test
    void aSiteFormatWithoutIdsIsRefusedBeforeAnythingIsJudged(@TempDir Path folder) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("class/ana/zookeeper")).resolve("tree.jsh"), "zk ls /\n");
        String[] grade = {
            "grade",
            folder.resolve("class").toString(),
            "--out",
            folder.resolve("out").toString()
        };

        assertThat(run(grade, "--format", "moodle")).isEqualTo(USAGE);
        assertThat(run(grade, "--roster", "no-such.csv")).isEqualTo(USAGE);

        assertThat(said()).contains("--format moodle needs --roster FILE", "Cannot use the roster no-such.csv");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check frist-watch  | Did you mean zookeeper/first-watch?
            lab zookeeper/tere | Did you mean zookeeper/tree?
            check xylophone    | lab lists them.
            check none.jsh     | There is no file none.jsh.
            --wbe              | Did you mean --web?
            grade --dryrun     | Did you mean --dry-run?
            help grdae         | Did you mean grade?
            list               | lab lists the exercises.
            """)
    void aMistypedWordGetsTheNearestOne(String line, String advice) {
        assertThat(run(line.split(" "))).isEqualTo(USAGE);
        assertThat(said()).contains(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tree.jsh                   | // zookeeper/acl, answered for draw 7 | zookeeper/acl
            ana_tree.jsh               | zk ls /                               | zookeeper/tree
            CompareAndSetSolution.java | class A {}                            | zookeeper/compare-and-set
            """)
    void aFileNeedsNoExerciseIfItsHeaderOrNameHasOne(Path file, String text, String exercise) {
        CommandSpec spec = Quorumbook.commandLine((choice, course) -> 0).getCommandSpec();
        assertThat(Exercises.answeredBy(file, text, Quorumbook.loadCourse(spec), spec))
                .hasToString(exercise);
    }

    @Test
    void aLessonWithoutServersHasNoneToStart() {
        assertThat(run(new String[] {"lab"}, "first-steps")).isEqualTo(USAGE);
        assertThat(said()).contains("welcome/first-steps is a lesson to read");
    }

    @Test
    void theLabsAreListedForWhoNamesNone() {
        assertThat(run(new String[] {"lab"})).isZero();
        assertThat(said()).contains("zookeeper/tree").contains("kafka/acks");
    }

    @Test
    void aMissingSubmissionIsWrongUsage() {
        assertThat(run(new String[] {"check"}, "tree", "no-such-file.jsh")).isEqualTo(USAGE);
        assertThat(said()).contains("There is no file no-such-file.jsh.");
    }

    @Test
    void aMissingLibraryIsWrongUsageBeforeAndAfterCheck() {
        String[][] commands = {{"check", "--class-path", "none.jar"}, {"--class-path", "none.jar", "check"}};
        for (String[] command : commands) {
            said.reset();
            assertThat(run(command, "lock", "my.jsh")).isEqualTo(USAGE);
            assertThat(said()).contains("--class-path names none.jar, which is not a readable jar");
        }
    }

    @Test
    void aSubmissionThatGradeWouldRefuseForItsSizeIsRefusedByCheck(@TempDir Path folder) throws IOException {
        Path large = Files.writeString(folder.resolve("large.jsh"), "\n".repeat(SavedText.MAX_SUBMISSION_BYTES + 1));

        assertThat(run(new String[] {"check"}, "tree", large.toString())).isEqualTo(USAGE);
        assertThat(said()).contains("256 KiB");
    }

    @Test
    void aBenchWithoutRunsIsWrongUsage() {
        assertThat(run(new String[] {"bench"}, "--runs", "0")).isEqualTo(USAGE);
        assertThat(said()).contains("--runs takes a number from 1 on.");
    }

    @Test
    void completionIsWrittenForThreeShellsAndNoOther() {
        for (String shell : new String[] {"bash", "zsh", "fish"}) {
            said.reset();
            assertThat(run(new String[] {"completion"}, shell)).isZero();
            assertThat(said()).contains("doctor").contains("runtime");
        }
        assertThat(run(new String[] {"completion"}, "tcsh")).isEqualTo(USAGE);
        assertThat(run(new String[] {"completion"})).isEqualTo(USAGE);
    }

    private static int run(String[] command, String... more) {
        String[] all = new String[command.length + more.length];
        System.arraycopy(command, 0, all, 0, command.length);
        System.arraycopy(more, 0, all, command.length, more.length);
        return Quorumbook.run(all, (choice, course) -> 0);
    }
}
