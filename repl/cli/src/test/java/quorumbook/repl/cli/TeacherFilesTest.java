package quorumbook.repl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code grade} says and does when the teacher's files are not as expected. */
class TeacherFilesTest extends ReleasedTerm {
    private static final int USAGE = 3;
    private static final String HEADER = "student,exercise,points,comment\n";
    private static final String GRADEBOOK = "grades/csv/gradebook.csv";

    @Test
    void overridesThatWereSortedWithTheirHeaderAreRefused() throws IOException {
        write("grades/overrides.csv", "0031001,tree,9,Good\n" + HEADER);

        assertThat(grade()).isEqualTo(USAGE);
        assertThat(said()).contains("overrides.csv:1: this row is above the header");
    }

    @Test
    void aGuessedEncodingGetsARemarkAndAPossibleDecimalCommaAQuestion() throws IOException {
        Files.writeString(
                folder.resolve("grades/overrides.csv"),
                HEADER + "0031001,tree,8,5 Błąd w wersji węzła\n",
                Charset.forName("windows-1250"));

        assertThat(grade()).isEqualTo(2);
        assertThat(folder.resolve("grades/remarks.txt"))
                .content(UTF_8)
                .contains("overrides.csv:2: the file is not UTF-8", "Błąd w wersji", "decimals: The points are 8.5.");
        assertThat(grade("--answer=comma=decimals")).isZero();
        assertThat(folder.resolve(GRADEBOOK)).content().contains("Ana-Ruiz,10.00,8.50,");
    }

    @ParameterizedTest
    @CsvSource({"ｔｒｅｅ, ８．５", "Tree, 8.5E+00", "tree, '8,50'"})
    void anOverrideIsReadAsAKeyboardOrASpreadsheetSpellsIt(String exercise, String points) throws IOException {
        write("grades/overrides.csv", "Student;Exercise;Points;Comments\n31001;%s;%s;\n".formatted(exercise, points));

        assertThat(grade()).isZero();
        assertThat(folder.resolve(GRADEBOOK)).content().contains("Ana-Ruiz,10.00,8.50,");
    }

    @Test
    void anAssistantsWorkbookCountsAndTheReportNamesEachLine() throws IOException {
        try (OutputStream out = Files.newOutputStream(folder.resolve("grades/overrides-kim.xlsx"));
                Workbook workbook = new Workbook(out, "Test", null)) {
            Worksheet sheet = workbook.newWorksheet("Points");
            List<String> cells = List.of("Student", "Exercise", "Comment", "Points", "Ana Ruiz", "tree", "Oral exam");
            for (int i = 0; i < cells.size(); i++) {
                sheet.value(i / 4, i % 4, cells.get(i));
            }
            sheet.value(1, 3, 7.1 + 0.1 + 0.1);
        }

        assertThat(grade()).as(said()).isZero();
        assertThat(folder.resolve(GRADEBOOK)).content().contains("Ana-Ruiz,10.00,7.30,", "Ben-Okafor,8.50,");
        assertThat(folder.resolve("grades/index.html"))
                .content(UTF_8)
                .contains("overrides-kim.xlsx:2", "overrides.csv:2");
        assertThat(folder.resolve("grades/learners/ana-ruiz.html"))
                .content(UTF_8)
                .contains("Oral exam")
                .doesNotContain("overrides-kim");
    }

    @Test
    void linesOfTwoFilesMustAgree() throws IOException {
        Files.copy(folder.resolve("grades/overrides.csv"), folder.resolve("grades/overrides-kim.csv"));
        assertThat(grade()).isZero();

        write("grades/overrides-kim.csv", HEADER + "Ben Okafor,java-client,7,\n");
        assertThat(grade()).isEqualTo(USAGE);
        assertThat(said()).contains("overrides-kim.csv:2: ", "overrides.csv:2 decides zookeeper/java-client of Ben");
    }

    @Test
    void overridesThatCannotBeReadAreRefusedAndABackupIsNamed() throws IOException {
        write("grades/overrides.csv.bak", "old");
        write("grades/~$overrides.xlsx", "Excel's lock");
        assertThat(grade()).isZero();
        assertThat(said()).contains("overrides.csv.bak: this is not read");

        write("grades/overrides.ods", "PK\3\4");
        assertThat(grade()).isEqualTo(USAGE);
        assertThat(said()).contains("overrides.ods", "Save it as CSV");
    }

    @Test
    void lastYearsDueTimeIsShownAndStopsTheRelease() throws IOException {
        editTerm("due: 2026", "due: 2025");
        String feedback = "classroom/private/feedback/week-1.json";

        assertThat(grade("--dry-run")).isEqualTo(2);
        assertThat(said()).contains("week-1 2025-12-28 12:00 Europe/Berlin 10% per day", "months");
        assertThat(grade("--assignment=week-1", "--release")).isEqualTo(USAGE);
        assertThat(said()).contains("--confirm-due-times");
        assertThat(folder.resolve(feedback)).hasSameBinaryContentAs(RELEASED.resolve(feedback));
        assertThat(grade("--assignment=week-1", "--release", "--confirm-due-times"))
                .isZero();
        assertThat(said()).contains("Released week-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2026-12-28 12:00 EST           | the time zone 'EST' is unknown; write a region with its city or an offset, such as America/New_York
            2026-12-28 12:00 Asia/Beijing  | the time zone 'Asia/Beijing' is unknown
            2026-12-28 12:00 Tokyo         | the time zone 'Tokyo' is unknown; write a region with its city or an offset, such as Asia/Tokyo
            2026-12-28 12:00               | '2026-12-28 12:00' has no time zone
            2026-12-28 Europe/Berlin       | '2026-12-28 Europe/Berlin' has no time of day
            2026-02-30 12:00 UTC           | the date '2026-02-30' does not exist
            12/28/2026 12:00 UTC           | the date '12/28/2026' is not in the form year-month-day
            2026-12-28 24:00 UTC           | the time '24:00' is not one from 00:00 to 23:59
            2026-12-28 11:59 PM UTC        | the time '11:59 PM' is not one from 00:00 to 23:59
            """)
    void aBadDueTimeNamesItsWrongPart(String due, String message) throws IOException {
        editTerm("2026-12-28 12:00 Europe/Berlin", due);

        assertThat(grade()).isEqualTo(USAGE);
        assertThat(said()).contains("term.yaml:4: " + message);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-28 12:00 america/new_york, 2026-12-28 12:00 America/New_York",
        "2026-3-8T9:05:59+01:00, 2026-03-08 09:05 +01:00",
        "2026-12-28 12:00 UTC-12, 2026-12-28 12:00 UTC-12:00"
    })
    void aDueTimeIsShownAsItWasUnderstood(String due, String shown) throws IOException {
        editTerm("2026-12-28 12:00 Europe/Berlin", due);

        grade("--dry-run");

        assertThat(said()).contains("week-1 " + shown, "for 0031001 2026-12-31 12:00");
    }

    @Test
    void anExtensionForAnotherSectionIsAQuestionWhileWorkIsLate() throws IOException {
        grade();
        editTerm("extensions:\n", "extensions:\n      Dee Other: 2027-01-05 12:00\n");

        assertThat(grade()).isEqualTo(2);
        assertThat(said()).contains("Whose is the extension for 'Dee Other'", "term.yaml:7");
        assertThat(grade("--answer=extension=nobody")).as(said()).isZero();
        assertThat(folder.resolve(GRADEBOOK)).hasSameBinaryContentAs(RELEASED.resolve(GRADEBOOK));
    }

    @Test
    void runsWithoutTheTermLeaveNoReceiptsAndChangeNoLaterGradebook() {
        assertThat(gradeWithoutTerm()).isEqualTo(2);
        assertThat(gradeWithoutTerm()).isEqualTo(2);
        assertThat(said()).contains("no due time or late rule applies now");

        assertThat(grade()).as("a mark was last shown without the late penalty").isEqualTo(2);
        assertThat(grade("--answer=mark=keep")).isZero();
        assertThat(folder.resolve(GRADEBOOK)).hasSameBinaryContentAs(RELEASED.resolve(GRADEBOOK));
        assertThat(folder.resolve("grades/receipts/Ana-Ruiz/zookeeper").toFile().list())
                .containsExactlyInAnyOrder("tree", "java-client");
    }

    @Test
    void aCorrectedIdThatAnExtensionStillHasStopsTheRelease() throws IOException {
        String feedback = "classroom/private/feedback/week-1.json";
        grade();
        write("roster.csv", Files.readString(folder.resolve("roster.csv")).replace("31001", "31007"));

        assertThat(grade("--assignment=week-1", "--release")).isEqualTo(USAGE);
        assertThat(said()).contains("Whose is the extension for '0031001'");
        assertThat(folder.resolve(feedback)).hasSameBinaryContentAs(RELEASED.resolve(feedback));

        editTerm("31001", "31007");
        assertThat(grade("--assignment=week-1", "--release")).as(said()).isZero();
    }

    @Test
    void resultsOfAFirstRunWithoutTheTermStayOutOfItsGradebook() throws IOException {
        Files.delete(folder.resolve("grades/assigned.txt"));
        editTerm("[tree, java-client]", "[tree]");

        assertThat(grade()).isZero();
        assertThat(folder.resolve(GRADEBOOK))
                .content()
                .contains("learner,zookeeper/tree,total", "Ana-Ruiz,2.00,2.00,10.00");
        assertThat(said()).contains("has also graded zookeeper/java-client");
    }

    private void editTerm(String before, String after) throws IOException {
        Path term = folder.resolve("term.yaml");
        Files.writeString(term, Files.readString(term).replace(before, after));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }
}
