package quorumbook.repl.grading.roster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Identity.Site;
import quorumbook.repl.grading.intake.Intake;

class MatchingTest {
    private static final String CLASS = """
            Name,Student ID,Username,Email
            Zoé O'Neil,7123,zoneil,zoe@example.org
            张伟,2,wei1,wei1@example.org
            张伟,3,wei2,wei2@example.org
            """;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', textBlock = """
            NONE, Zoe-ONeil, "", ""
            NONE, "O'Neil, Zoé", "", ""
            NONE, 007123, "", ""
            NONE, ZONEIL, "", ""
            NONE, zoe, "", ""
            MOODLE, Zoé ONeil, 815, ""
            CANVAS, oneilzoé, 4711, ""
            BLACKBOARD, zoneil, "", zoneil
            GRADESCOPE, Z. O., "", Zoe@example.org
            """)
    void aStudentIsFoundByIdOrByName(Site site, String name, String id, String login) throws IOException {
        Intake intake = new Intake("key", new Identity(name, site, id, login), Map.of(), List.of());

        Matching matching = Matching.of(roster(CLASS), Map.of(intake.learner(), intake.identity()));

        assertThat(matching.pairs()).containsExactly("key = Zoé O'Neil (line 2)");
        assertThat(matching.remarks()).containsExactly("No submission was found for 2 of 3 students: 张伟; 张伟.");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "windows-1252", "IBM850", "GBK"})
    void aNameInAWrongEncodingMatchesNoOtherStudent(Charset written) throws IOException {
        List<String> names = List.of(
                "Zoé Li",
                "Zou Li",
                "Zo Li",
                "Léa Berg",
                "La Berg",
                "Lua Berg",
                "Jörg Ott",
                "Jorge Ott",
                "Jrg Ott",
                "张伟",
                "王芳",
                "李娜");
        Roster roster = roster("Name\n" + String.join("\n", names));

        List<Charset> codePages = Charset.availableCharsets().values().stream()
                .filter(each -> each.name().matches("UTF-8|(windows|ISO-8859|KOI8|EUC|x-Mac|IBM8|IBM437|GB|Big5).*"))
                .toList();
        for (String name :
                names.stream().filter(written.newEncoder()::canEncode).toList()) {
            for (Charset read : codePages) {
                String garbled = new String(name.getBytes(written), read);
                assertThat(Matching.of(roster, Map.of("key", Identity.named(garbled)))
                                .matched()
                                .values())
                        .as("%s read as %s", name, read)
                        .allMatch(student -> student.name().equals(name));
            }
        }
    }

    @Test
    void namesakesAreNamedAndNotGuessedEvenIfOneOfThemIsTaken() throws IOException {
        Matching matching = Matching.of(
                roster(CLASS),
                Map.of("张伟", Identity.named("张伟"), "wei1", Identity.named("wei1"), "zo", Identity.named("zo")));

        assertThat(matching.matched()).containsOnlyKeys("wei1");
        assertThat(matching.unmatched().get("张伟")).extracting(Student::line).containsExactly(3L, 4L);
        assertThat(matching.unmatched().get("zo")).isEmpty();
    }

    @Test
    void theSameNameWithAnotherIdIsSomebodyElse() throws IOException {
        Roster roster = roster("Student,ID,SIS Login ID,Section\n\"Example, Ana\",1,ana,A\n");

        assertThat(Matching.of(roster, Map.of("a", new Identity("exampleana", Site.CANVAS, "2", "")))
                        .unmatched())
                .containsOnlyKeys("a");
    }

    @Test
    void twoLearnersWithOneStudentsNameAreBothUnmatched() throws IOException {
        Matching matching = Matching.of(
                roster("Ana\n"), Map.of("ana@monday", Identity.named("ana"), "ana@friday", Identity.named("ana")));

        assertThat(matching.unmatched()).containsOnlyKeys("ana@monday", "ana@friday");
    }

    @Test
    void participantNumbersTellNamesakesApart() throws IOException {
        Roster roster = roster("Identifier,Full name\nParticipant 1,张伟\nParticipant 2,张伟\n");

        assertThat(Matching.of(roster, Map.of("b", new Identity("张伟", Site.MOODLE, "2", "")))
                        .pairs())
                .containsExactly("b = 张伟 (line 3)");
    }

    @Test
    void aGroupWhoseIdIsAParticipantsNumberMatchesNobody() throws IOException {
        Roster roster = roster("Identifier,Full name\nParticipant 1,Ana Berg\nParticipant 2,Ben Adler\n");

        Matching matching = Matching.of(
                roster,
                Map.of(
                        "group", new Identity("Team A", Site.MOODLE, "1", ""),
                        "married", new Identity("Ben Schmidt", Site.MOODLE, "2", "")));

        assertThat(matching.pairs()).containsExactly("married = Ben Adler (line 3)");
    }

    @Test
    void oneLetterOrCharacterInCommonDoesNotMakeAGroupAParticipant() throws IOException {
        Roster roster =
                roster("Identifier,Full name\nParticipant 1,Ana A. Berg\nParticipant 2,王小明\nParticipant 3,张伟\n");

        Matching matching = Matching.of(
                roster,
                Map.of(
                        "letter", new Identity("Team A", Site.MOODLE, "1", ""),
                        "character", new Identity("第一小组", Site.MOODLE, "2", ""),
                        "student", new Identity("伟 张", Site.MOODLE, "3", "")));

        assertThat(matching.pairs()).containsExactly("student = 张伟 (line 4)");
    }

    @Test
    void clonesAreMatchedByTheUserNameAfterTheirSharedPrefix() throws IOException {
        Roster roster = roster("Name,Username\nAna,ana\nAna Maria,ana-maria\nMaria,maria\nBen,ben\n");
        Map<String, Identity> clones = Stream.of("ds-week-1-ana", "ds-week-1-ana-maria", "notes-for-ben")
                .collect(Collectors.toMap(key -> key, Identity::named));

        assertThat(Matching.of(roster, clones).pairs())
                .containsExactly("ds-week-1-ana = Ana (line 2)", "ds-week-1-ana-maria = Ana Maria (line 3)");
    }

    @Test
    void aStudentInTwoSectionsCountsOnce() throws IOException {
        Roster roster = roster("Name,Username,Section\nAna,ana,Lecture\nAna,ana,Lab 2\n");

        assertThat(Matching.of(roster, Map.of("ana", Identity.named("ana"))).pairs())
                .containsExactly("ana = Ana (line 2)");
    }

    @Test
    void theTeachersColumnDecides() throws IOException {
        Roster roster = roster("Name,Quorumbook\n张伟,\n张伟,张伟 homework1\n");

        assertThat(Matching.of(roster, Map.of("张伟", Identity.named("张伟"), "homework1", Identity.named("homework1")))
                        .pairs())
                .containsExactly("homework1 = 张伟 (line 3)", "张伟 = 张伟 (line 3)");
    }

    @ParameterizedTest
    @CsvSource({
        "2021001-张三-实验1, 2",
        "2021001张三实验1, 2",
        "张三_2021004, 5",
        "2021002张三丰, 3",
        "Berg_Mia_20230420_hw2, 4",
        "2021001-张三丰, ",
        "2021001-赵六, ",
        "2029999-Mia-Berg, ",
        "2021001_张三_20230420_Mia_Berg, "
    })
    void aFileNameMatchesOnlyIfItsIdAndNameAgree(String file, @Nullable Long line) throws IOException {
        Roster roster = roster("学号/工号,学生姓名\n2021001.0,张三\n2021002,张三丰\n20230420,Mia Berg\n2021004,张三\n");
        assertThat(Matching.of(roster, Map.of(file, Identity.named(file)))
                        .matched()
                        .values())
                .extracting(Student::line)
                .isEqualTo(Stream.ofNullable(line).toList());
    }

    private Roster roster(String text) throws IOException {
        return Roster.read(Files.writeString(folder.resolve("roster.csv"), text));
    }
}
