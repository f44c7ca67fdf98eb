package quorumbook.repl.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.testing.Checkout.BOOK;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.classroom.LocalClass;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.run.StoreLedger;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Mark;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.Term;
import tools.jackson.databind.json.JsonMapper;

/** A submission "// N" passes N of five checks. */
class MarkingServerTest {
    private static final String TREE = "zookeeper/tree";
    private static final String HEADER = "\uFEFFstudent,exercise,points,comment\n";
    private static final Mark NEW_MARK = new Mark("7.5", "Close");

    @TempDir
    Path temp;

    private Path out;
    private Path file;
    private Optional<Roster> roster;
    private Store store;
    private MarkingServer server;

    @BeforeEach
    void start() throws Exception {
        out = temp.resolve("grades");
        file = out.resolve(Overrides.FILE);
        roster = Optional.of(Roster.read(
                Files.writeString(temp.resolve("roster.csv"), "Name,Username\nAna,ana\nBen,ben\nCy Lu,cy\n")));
        AtomicFiles.write(temp.resolve("class/ana/tree.jsh"), "// 1\ncreate /a <script>");
        AtomicFiles.write(temp.resolve("class/ben/tree.jsh"), "// 1\ncreate /b");
        store = Store.open(out);
        serve();
    }

    @AfterEach
    void stop() {
        server.close();
        store.close();
    }

    @Test
    void aGroupLeavesTheListWithOneChangeAndReturnsWithOneUndo() throws Exception {
        assertThat(get("")).contains("Read 2 submissions");
        assertThat(get("mark?learner=ana&exercise=" + TREE)).contains("1 of 2 in this group", "&lt;script&gt;");

        save(Mark.NONE, NEW_MARK, "ana", "ben");
        assertThat(get("")).doesNotContain("Submissions to read");
        assertThat(get("download/canvas")).contains("ana,,7.50", "ben,,7.50");
        assertThat(get("learners/ana.html")).contains("Close");

        post("undo", "1");
        assertThat(Files.readString(file)).isEqualTo(HEADER);
        assertThat(get("")).contains("Read 2 submissions");
    }

    @Test
    void anUndoNamesItsLearnerAndOpensTheirSubmission() throws Exception {
        save(Mark.NONE, NEW_MARK, "ben");

        var reply = LocalClass.request("POST", server.address().resolve("undo"), "1");

        assertThat(reply.body()).isEqualTo("The change for Ben is taken back.");
        assertThat(get(reply.headers().firstValue("Location").orElseThrow())).contains("<h1><bdi>Ben</bdi>");
    }

    @Test
    void aSpreadsheetsFileKeepsItsSeparatorItsColumnsAndItsLines() throws Exception {
        String kept = "Points;Student;Exercise;Comment;Who\r\n3,5;Ben;tree;\"two\r\nlines\";Kim\r\n";
        Files.writeString(file, kept + "1;Ana;tree;;Jo");

        save(new Mark("1", ""), NEW_MARK, "ana");
        save(Mark.NONE, new Mark("", "=1+1"), "Cy-Lu");

        assertThat(Files.readString(file))
                .isEqualTo("\uFEFF" + kept + "\"7,5\";Ana;tree;Close;Jo\r\n;cy;zookeeper/tree;'=1+1;\r\n");
        assertThat(get("")).contains("Comment: =1+1");
    }

    @Test
    void aConflictOrWrongPointsChangeNobody() throws Exception {
        String byHand = HEADER + "ben,tree,3,Good, but late\n";
        Files.writeString(file, byHand);
        assertThat(save(Mark.NONE, NEW_MARK, "ana", "ben")).contains("Ben was changed meanwhile", "Good, but late");
        assertThat(save(Mark.NONE, new Mark("11", ""), "ana")).contains("from 0 to 10");
        Files.writeString(out.resolve("overrides-kim.csv"), HEADER + "ana,tree,4,\n");
        assertThat(save(new Mark("4", ""), NEW_MARK, "ana")).contains("overrides-kim.csv:2");
        assertThat(Files.readString(file)).isEqualTo(byHand);
    }

    @Test
    void marksThatAnOlderCopyHasReplacedCanBeSavedAgain() throws Exception {
        save(Mark.NONE, NEW_MARK, "ana");
        Files.writeString(file, HEADER + "ben,tree,3,\n");
        assertThat(get("")).contains("no longer has them: Ana");
        post("restore", "");
        assertThat(get("download/canvas")).contains("ana,,7.50", "ben,,3.00");
    }

    @Test
    void savingTheSameMarkConfirmsItForAChangedSubmission() throws Exception {
        save(Mark.NONE, NEW_MARK, "ana");
        server.close();
        Files.writeString(temp.resolve("class/ana/tree.jsh"), "// 2");
        assertThat(serve().scores().wantsAPerson()).isTrue();
        save(NEW_MARK, NEW_MARK, "ana");
        server.close();
        assertThat(serve().scores().wantsAPerson()).isFalse();
    }

    @Test
    void aDownloadHasThePresentMarksEvenIfThePagesCannotBeWritten() throws Exception {
        Path page = out.resolve("index.html");
        // After this request, nothing is written in the background until the next change.
        get("learners/ana.html");
        Files.delete(page);
        Files.createDirectories(page.resolve("in-the-way"));

        save(Mark.NONE, NEW_MARK, "ana");

        assertThat(get("download/canvas")).contains("ana,,7.50");
        assertThat(get("learners/ana.html")).contains("are outdated");
    }

    @ParameterizedTest
    @CsvSource({"download/canvas, canvas", "download/csv, csv", "learners/ana.html, learners"})
    void aFileThatWasMovedAwayIsWrittenAgain(String address, String folder) throws Exception {
        save(Mark.NONE, NEW_MARK, "ana");
        // A download renews the notes now, so that they cannot change in the background during the test.
        get("download/canvas");
        String before = get(address);
        String report = get("");

        Files.move(out.resolve(folder), temp.resolve("handed-out"));

        assertThat(get(address)).contains("7.5").isEqualTo(before);
        assertThat(get("")).as("the report, in which no note is repeated").isEqualTo(report);
    }

    @Test
    void aRunRenewsEarlierExportsOrNamesThem() throws Exception {
        get("download/canvas");
        server.close();
        Files.writeString(file, HEADER + "ana,tree,9,\n");
        serve();
        assertThat(out.resolve("canvas/gradebook.csv")).content().contains("ana,,9.00");

        server.close();
        roster = Optional.empty();
        assertThat(serve().written().notes()).last().asString().contains("gradebook.csv is outdated");
        assertThat(Files.readString(out.resolve("index.html")))
                .containsSubsequence("gradebook.csv is outdated", "<main>");
    }

    private GradeRun.Finished serve() throws Exception {
        GradeRequest request = new GradeRequest(
                BOOK,
                List.of(temp.resolve("class")),
                false,
                out,
                List.of(TREE),
                Term.NONE,
                roster,
                Rubric.plain(Map.of()),
                new GradeRequest.Formats(List.of(), List.of(), false),
                Optional.of(1L));
        GradeRun run = GradeRun.read(request, new TermGradingTest.SilentListener());
        StoreLedger ledger = new StoreLedger(store, BOOK, "none", Duration.ofMinutes(5));
        GradeRun.Finished finished =
                run.grade(new TermGradingTest.FakeJudge(ledger), List.of()).orElseThrow();
        server = new MarkingServer(run, finished, store);
        return finished;
    }

    private String save(Mark before, Mark newMark, String... learners) throws Exception {
        Map<String, String> versions =
                Stream.of(learners).collect(Collectors.toMap(each -> each, each -> before.version()));
        return post("marks", JsonMapper.shared().writeValueAsString(new MarkingServer.Form(TREE, versions, newMark)));
    }

    private String post(String path, String body) throws Exception {
        return LocalClass.request("POST", server.address().resolve(path), body).body();
    }

    private String get(String path) throws Exception {
        return LocalClass.request("GET", server.address().resolve(path), "").body();
    }
}
