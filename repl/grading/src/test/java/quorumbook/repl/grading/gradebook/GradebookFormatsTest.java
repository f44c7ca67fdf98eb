package quorumbook.repl.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Identity.Site;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.report.Handmade;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;

class GradebookFormatsTest {
    private static final String TREE = "zookeeper/tree";
    private static final String LOCK = "zookeeper/lock";
    private static final String CANVAS = """
            Student,ID,SIS User ID,SIS Login ID,Section
            "O'Neil, Zoé",1,007123,zoneil,A
            张伟,2,,wei,A
            "Late, Lee",3,,lee,B
            """;

    @TempDir
    private Path folder = Path.of("");

    private final Map<String, Identity> learners = new HashMap<>();
    private final List<AttemptResult> results = new ArrayList<>();
    private Optional<Roster> roster = Optional.empty();

    @Test
    void canvasGetsIdsAndNoRowWithoutPointsAndIsToldOfEmptyCells() throws IOException {
        roster(CANVAS);
        add(Site.CANVAS, "oneilzoe", "1", twoOfThree("z", TREE), nothing("z", LOCK));
        add(Site.CANVAS, "张伟", "2", passed("w", TREE), unreadable("w", LOCK));

        GradebookFormat.WrittenFile written = write(new CanvasCsv(), TREE, LOCK);

        assertThat(Files.readAllLines(written.file()))
                .containsExactly(
                        "Student,ID,SIS User ID,SIS Login ID,Section,zookeeper/tree,zookeeper/lock,Quorumbook total",
                        "Points Possible,,,,,10.00,10.00,20.00",
                        "\"O'Neil, Zoé\",1,007123,zoneil,A,6.67,0.00,6.67",
                        "张伟,2,,wei,A,10.00,,");
        assertThat(written.warnings()).singleElement().asString().contains("An empty cell erases", "张伟");
        assertThat(written.notes())
                .containsExactly(
                        "An assignment that exists in Canvas must have our maximum: zookeeper/tree 10, zookeeper/lock 10, Quorumbook total 20.",
                        "Students without an upload have no row. Enter their 0 on the site: Late, Lee.");
    }

    @Test
    void canvasKeepsAnExcusedAndAGradeThatWeLackAndNamesOneThatIsReplaced() throws IOException {
        roster("""
                Student,ID,SIS User ID,SIS Login ID,Section,Tree (77),Lock (78)
                Points Possible,,,,,10.00,10.00
                Ana,1,,ana,A,EX,4.00
                Ben,2,,ben,A,3.00,5.00
                "Student, Test",3,,test,A,,
                """);
        add(Site.CANVAS, "ana", "1", passed("a", TREE), passed("a", LOCK));
        add(Site.CANVAS, "ben", "2", unreadable("b", TREE), nothing("b", LOCK));

        GradebookFormat.WrittenFile written = write(new CanvasCsv(), TREE, LOCK);

        assertThat(grades().entries()).hasSize(2);
        assertThat(Files.readAllLines(written.file()))
                .endsWith("Ana,1,,ana,A,EX,10.00,20.00", "Ben,2,,ben,A,3.00,0.00,");
        assertThat(written.warnings().toString())
                .contains(
                        "Ana (4 on the site, 10 in this file); Ben (5 on the site, 0 in this file)",
                        "Ana (EX); Ben (3.00)");
    }

    @Test
    void canvasNeedsNoRosterForItsOwnDownloadAndGetsNoRowWithoutAnId() throws IOException {
        add(Site.CANVAS, "=Points Possible", "1", passed("z", TREE));
        add(Site.NONE, "ben", "", passed("ben", TREE));

        GradebookFormat.WrittenFile written = write(new CanvasCsv(), TREE);

        assertThat(Files.readAllLines(written.file())).hasSize(3).endsWith("'=points possible,1,,,,10.00");
        assertThat(written.warnings()).singleElement().asString().endsWith("no id for the site: ben.");
    }

    @Test
    void aStudentWhoHandsInLaterOrByAnotherWayStaysOneRow() throws IOException {
        roster(CANVAS);
        add(Site.CANVAS, "oneilzoe", "1", passed("z", TREE), nothing("z", LOCK));
        assertThat(grades().entries()).hasSize(3);

        add(Site.NONE, "Lee Late", "", passed("Lee-Late", TREE));
        add(Site.CANVAS, "latelee", "3", nothing("latelee", TREE), passed("latelee", LOCK));

        assertThat(grades().entries()).hasSize(3);
        assertThat(Files.readAllLines(write(new CanvasCsv(), TREE, LOCK).file()))
                .endsWith("\"Late, Lee\",3,,lee,B,10.00,10.00,20.00");
    }

    @Test
    void twoDifferentAnswersOfOneStudentLeaveThePointsOpen() throws IOException {
        roster(CANVAS);
        add(Site.NONE, "Lee Late", "", passed("Lee-Late", TREE));
        add(
                Site.CANVAS,
                "latelee",
                "3",
                new Handmade("latelee", TREE)
                        .submitted("other")
                        .fail("one", "a", "b")
                        .done());

        assertThat(grades().entries().get(2).points(List.of(TREE))).isEmpty();
        assertThat(grades().results()).anyMatch(Scored::needsReview);
    }

    @Test
    void nobodyGetsZeroWhileAnUnmatchedSubmissionMayBeTheirs() throws IOException {
        roster("Ana\nBen\n");
        add(Site.NONE, "ana", "", passed("ana", TREE));
        assertThat(grades().entries().get(1).points(List.of(TREE)))
                .hasValueSatisfying(points -> assertThat(points).isZero());

        add(Site.NONE, "homework", "", passed("homework", TREE));

        assertThat(grades().entries().get(1).points(List.of(TREE))).isEmpty();
        assertThat(grades().entries()).extracting(Entry::name).containsExactly("Ana", "Ben", "homework");
    }

    @Test
    void aWorksheetIsScaledToItsMaximumAndKeepsItsHeadings() throws IOException {
        roster("""
                ID,"Vollständiger Name",Bewertung,Bestwertung,"Zuletzt geändert (Bewertung)","Feedback als Kommentar"
                Teilnehmer/in7,Zoé O'Neil,,"100,00",-,gut
                Teilnehmer/in8,张伟,,"100,00",-,
                """);
        add(Site.MOODLE, "Zoé ONeil", "7", twoOfThree("z", TREE));
        add(Site.MOODLE, "张伟", "8", unreadable("w", TREE));

        GradebookFormat.WrittenFile written = writeWorksheet();

        assertThat(Files.readAllLines(written.file()))
                .containsExactly(
                        "ID,Vollständiger Name,Bewertung,Zuletzt geändert (Bewertung)",
                        "Teilnehmer/in7,Zoé O'Neil,66.70,-",
                        "Teilnehmer/in8,张伟,,-");
        assertThat(written.notes().get(0)).contains("scaled from 10 to Moodle's maximum of 100");
    }

    @ParameterizedTest
    @CsvSource({"100.00, 100.00, 66.70", "'1.000,00', 1000.00, 667.00", "'1,000.00', 1000.00, 667.00", "5, 5.0, 3.34"})
    void pointsAreScaledToAnAssignmentThatCanvasHasAlready(String possible, String maximum, String points)
            throws IOException {
        roster("""
                Student,ID,SIS User ID,SIS Login ID,Section,Tree (77),Other (78),Current Score
                    Points Possible,,,,,"%s",3.00,(read only)
                Zoé,1,007123,zoneil,A,,,
                """.formatted(possible));
        add(Site.CANVAS, "zoe", "1", twoOfThree("z", TREE));

        GradebookFormat.WrittenFile written = write(new CanvasCsv(), TREE);

        assertThat(Files.readAllLines(written.file()))
                .containsExactly(
                        "Student,ID,SIS User ID,SIS Login ID,Section,Tree (77)",
                        "Points Possible,,,,," + maximum,
                        "Zoé,1,007123,zoneil,A," + points);
        assertThat(written.notes())
                .singleElement()
                .asString()
                .contains("scaled from 10 to the " + maximum.replaceFirst("\\.0+$", " "));
    }

    @Test
    void aWorksheetHasTimesThatMoodleCanReadAndNamesThoseWhomItMaySkip() throws IOException {
        roster("""
                ID;Vollständiger Name;Bewertung;Bestwertung;Zuletzt geändert (Bewertung)
                Teilnehmer/in7;Ana;;10;Dienstag, 5. März 2097, 14:20
                Teilnehmer/in8;Ben;;10;mardi 5 mars 2097, 14:20
                """);
        add(Site.MOODLE, "Ana", "7", nothing("a", TREE));
        add(Site.MOODLE, "Ben", "8", passed("b", TREE));

        GradebookFormat.WrittenFile written = writeWorksheet();

        assertThat(Files.readAllLines(written.file())).contains("Teilnehmer/in7,Ana,0.00,2097-03-05 14:20");
        assertThat(written.warnings())
                .singleElement()
                .asString()
                .contains("is not understood, so Moodle may skip Ben.");
    }

    @Test
    void moodlesGradebookGetsOnlyAnIdThatEveryStudentHas() throws IOException {
        roster("First name,Last name,ID number,Email address\nZoé,O'Neil,007123,\nLee,Late,8,lee@example.org\n");
        add(Site.MOODLE, "Zoé ONeil", "7", passed("z", TREE));

        assertThat(Files.readAllLines(write(new MoodleCsv(), TREE).file()))
                .containsExactly("ID number,Full name,zookeeper/tree", "007123,Zoé O'Neil,10.00");
    }

    @Test
    void aFormatSaysWhatItNeeds() throws IOException {
        assertThat(new CanvasCsv()
                        .refusal(roster, List.of(Identity.named("ana")))
                        .orElseThrow())
                .contains("--roster FILE");
        assertThat(new MoodleCsv().refusal(roster, List.of()).orElseThrow()).contains("--roster FILE");
        roster("Ana\n");
        assertThat(new MoodleCsv().refusal(roster, List.of()).orElseThrow()).contains("'Email address'");
        roster("Identifier,Full name,Grade,Scale,Last modified (grade)\nParticipant 1,Ana,,\"no\nyes\",-\n");
        assertThat(MoodleWorksheet.refusal(roster.orElseThrow()).orElseThrow()).contains("Maximum grade");
    }

    @Test
    void theSpreadsheetHasNamesAndIdsAsTextAndNoCellForOpenPoints() throws IOException {
        roster("Name,Student ID\n=1+1,007123\n张伟,2\n");
        add(Site.NONE, "007123", "", twoOfThree("007123", TREE));
        add(Site.NONE, "张伟", "", unreadable("张伟", TREE));

        try (ZipFile file = new ZipFile(write(new Spreadsheet(), TREE).file().toFile())) {
            assertThat(part(file, "xl/sharedStrings.xml")).contains(">=1+1<", ">007123<", "zookeeper/tree is open: ");
            assertThat(part(file, "xl/worksheets/sheet1.xml"))
                    .doesNotContain("<f>", "r=\"E3\"", "r=\"F3\"")
                    .containsPattern("r=\"A2\"[^>]* t=\"s\"")
                    .containsPattern("r=\"B2\"[^>]* t=\"s\"")
                    .containsPattern("r=\"E2\"[^>]* t=\"n\"><v>6.67<");
        }
    }

    @Test
    void anArchiveThatCannotBeOpenedAssignsNoExercise() {
        List<AttemptResult> week = List.of(
                passed("ana", TREE),
                nothing("ana", LOCK),
                nothing("ana", "kafka/acks"),
                unreadable("ben", TREE),
                unreadable("ben", LOCK),
                unreadable("ben", "kafka/acks"));

        assertThat(AssignedExercises.among(week, List.of())).containsExactly(TREE);
        assertThat(AssignedExercises.among(week, List.of(LOCK))).containsExactly(LOCK, TREE);
        assertThat(AssignedExercises.among(List.of(passed("ana", TREE), unreadable("ana", LOCK)), List.of()))
                .containsExactly(LOCK, TREE);
    }

    private static String part(ZipFile file, String name) throws IOException {
        return new String(file.getInputStream(file.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }

    private void roster(String text) throws IOException {
        roster = Optional.of(Roster.read(Files.writeString(folder.resolve("roster.csv"), text)));
    }

    private void add(Site site, String name, String id, AttemptResult... own) {
        learners.put(own[0].learner(), new Identity(name, site, id, ""));
        results.addAll(List.of(own));
    }

    private ClassGrades grades() {
        return new Entries(
                        results,
                        People.of(new Learners(learners, Map.of()), learners.keySet(), roster),
                        Scoring.of(Rubric.defaults(Map.of())))
                .withoutMarks();
    }

    private GradebookFormat.WrittenFile write(GradebookFormat format, String... exercises) throws IOException {
        assertThat(format.refusal(roster, learners.values())).isEmpty();
        return format.write(
                folder, grades(), new GradebookFormat.Exercises(List.of(exercises), List.of(exercises), List.of()));
    }

    private GradebookFormat.WrittenFile writeWorksheet() throws IOException {
        List<MoodleWorksheet.Line> lines = grades().entries().stream()
                .map(each -> new MoodleWorksheet.Line(
                        MoodleRow.of(each.student().orElseThrow(), Instant.EPOCH), each, false))
                .toList();
        return new MoodleWorksheet(roster.orElseThrow(), lines, List.of(), List.of(TREE), BigDecimal.TEN)
                .write(folder.resolve("worksheet.csv"));
    }

    private static AttemptResult passed(String learner, String exercise) {
        return new Handmade(learner, exercise).pass("one").done();
    }

    private static AttemptResult twoOfThree(String learner, String exercise) {
        return new Handmade(learner, exercise)
                .pass("one")
                .pass("two")
                .fail("three", "a", "b")
                .done();
    }

    private static AttemptResult nothing(String learner, String exercise) {
        return new Handmade(learner, exercise)
                .submitted("")
                .trouble(Blame.LEARNER, "nothing was handed in")
                .missing(1)
                .done();
    }

    private static AttemptResult unreadable(String learner, String exercise) {
        return new Handmade(learner, exercise)
                .submitted("")
                .trouble(Blame.NOBODY, "work.7z cannot be opened")
                .missing(1)
                .done();
    }
}
