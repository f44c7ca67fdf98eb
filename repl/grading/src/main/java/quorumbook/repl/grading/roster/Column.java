package quorumbook.repl.grading.roster;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The recognised columns of a roster, each with the headings that course sites and teachers use for it. */
public enum Column {
    NAME("name", "names", "fullname", "student", "studentname", "learner", "vollstandigername", "姓名", "学生姓名", "名字"),
    FIRST_NAME("firstname", "givenname", "vorname"),
    LAST_NAME("lastname", "surname", "familyname", "nachname"),
    /** Canvas's user id, Moodle's participant number, or a student number. The roster's other columns determine the meaning. */
    ID("id", "identifier"),
    NUMBER(
            "sisuserid",
            "idnumber",
            "studentid",
            "studentnumber",
            "sid",
            "idnummer",
            "matrikelnummer",
            "学号",
            "学生学号",
            "学工号",
            "学籍号",
            "studentno"),
    LOGIN("sisloginid", "username", "login", "loginid", "anmeldename", "用户名"),
    EMAIL("email", "emailaddress", "emailadresse", "邮箱", "电子邮箱", "电子邮件"),
    SECTION("section"),
    ROLE("role"),
    /** A column that the teacher adds, to assign submissions to a student by their keys (their names in the results). */
    KEYS("quorumbook"),
    GRADE("grade", "bewertung"),
    MAXIMUM_GRADE("maximumgrade", "bestwertung"),
    SUBMISSION_MODIFIED("lastmodifiedsubmission", "zuletztgeandertabgabe"),
    GRADE_MODIFIED("lastmodifiedgrade", "zuletztgeandertbewertung"),
    STATUS("status"),
    GROUP("group", "gruppe"),
    DUE("duedate", "falligkeitsdatum"),
    CHANGEABLE("gradecanbechanged", "bewertungkanngeandertwerden");

    private static final Pattern PARTS = Pattern.compile("[/／]");

    @SuppressWarnings("ImmutableEnumChecker") // the set comes from Set.of, so it is immutable
    private final Set<String> headings;

    Column(String... headings) {
        this.headings = Set.of(headings);
    }

    /** The column with this heading, ignoring case, accents, spaces and punctuation. Either part of a heading like 学号/工号 may match. */
    static Optional<Column> withHeading(String heading) {
        return Stream.concat(Stream.of(heading), PARTS.splitAsStream(heading))
                .map(Spelling::letters)
                .flatMap(letters -> Stream.of(values()).filter(column -> column.headings.contains(letters)))
                .findFirst();
    }

    boolean identifiesAStudent() {
        return compareTo(EMAIL) <= 0;
    }
}
