package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.classroom.Fixtures.TREE;
import static quorumbook.repl.classroom.Fixtures.eventuallyContains;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.classroom.learner.ClassroomLink;
import quorumbook.repl.classroom.learner.Outcome;
import quorumbook.repl.course.DueTime;
import quorumbook.repl.grading.run.GradeProcess;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.testing.Checkout;

/** A class that runs only in two meetings, with the deadline between them. The work is graded in the sandbox. */
@Tag("ci")
class MostlyOffWeekIT {
    private static final String RIGHT = "answer.jsh";
    private static final String WRONG = "wrong/ephemeral-leaves.jsh";
    private static final String OPEN = "your teacher has yet to decide the points";

    /** What each computer must show in the first release, and after the teacher has accepted the delayed work. */
    private static final List<Line> LEDGER = List.of(
            new Line("aardvark-lab", "Aardvark", OPEN, "10 of 10 points"),
            new Line("aardvark-home", "Aardvark", OPEN, "10 of 10 points"),
            new Line("bandicoot", "Bandicoot", OPEN, "10 of 10 points"),
            new Line("capybara", "Capybara", "10 of 10 points", "10 of 10 points"),
            new Line("dormouse", "Dormouse", OPEN, "8 of 10 points"),
            new Line("not-echidna", "Echidna", OPEN, OPEN));

    private final Instant due = Instant.now().minus(Duration.ofDays(6)).truncatedTo(ChronoUnit.MINUTES);

    @TempDir
    Path folder;

    private LocalClass teacher;

    private record Line(String computer, String name, String atFirst, String inTheEnd) {}

    private interface Action {
        Outcome on(ClassroomLink link) throws Exception;
    }

    @Test
    void everybodyGetsThePointsOfTheLedger() throws Exception {
        GradeProcess.assumeSandbox();
        Path roster = Files.writeString(
                folder.resolve("roster.csv"), "Name\nAardvark\nBandicoot\nCapybara\nDormouse\nEchidna\n");
        Path term = Files.writeString(
                folder.resolve("term.yaml"), """
                assignments:
                  - {name: week-1, exercises: [tree], due: %s, late: 10%% per day, extensions: {Aardvark: %s}}
                """.formatted(time(due), time(due.plus(Duration.ofDays(2)))));
        try (LocalClass started = new LocalClass(folder.resolve("classroom"))) {
            teacher = started;
            hoursAfterDue(-72);
            teacher.restartWith(roster, term);
            for (Line each : LEDGER) {
                use(each.computer(), link -> link.join(teacher.invitation(), each.name()), "You have joined");
            }
            submit("aardvark-lab", WRONG, "Handed in");
            submit("capybara", RIGHT, "Handed in");
            teacher.close();

            homework();

            hoursAfterDue(96);
            teacher.reopen();
            use("bandicoot", ClassroomLink::feedback, "It was sent in time, while the class was not running.");
            use("aardvark-home", ClassroomLink::feedback, "Handed in");
            use("dormouse", ClassroomLink::feedback, "It is late.");
            teacher.press("POST", "learners/2/merge", "1");
            assertThat(teacher.html().split(">class was off<", -1)).hasSize(3);

            gradeAndRelease();
        }
    }

    private void homework() throws Exception {
        hoursAfterDue(-1);
        submit("bandicoot", RIGHT, "not handed in yet");
        hoursAfterDue(25);
        submit("bandicoot", WRONG, "not handed in yet");
        submit("dormouse", RIGHT, "not handed in yet");
        submit("aardvark-home", RIGHT, "not handed in yet");
    }

    private void gradeAndRelease() throws Exception {
        grade();
        Files.writeString(
                folder.resolve("grades/overrides.csv"), "Echidna,tree,7,Oral exam\n", StandardOpenOption.APPEND);
        String asked = grade("--release");
        for (Line each : LEDGER) {
            assertFeedback(each, each.atFirst());
        }

        Matcher forAll = Pattern.compile("write (class-off\\S*) before the =").matcher(asked);
        assertThat(forAll.find()).as(asked).isTrue();
        grade("--answer", forAll.group(1) + "=accept", "--release");

        for (Line each : LEDGER) {
            assertFeedback(each, each.inTheEnd());
        }
    }

    private void assertFeedback(Line line, String points) throws Exception {
        assertThat(use(line.computer(), ClassroomLink::feedback, "week-1: "))
                .as(line.computer())
                .contains("week-1: " + points)
                .containsOnlyOnce("week-1: ")
                .doesNotContain("Oral exam", "ephemeral")
                .doesNotContain(LEDGER.stream()
                        .map(Line::name)
                        .filter(name -> !name.equals(line.name()))
                        .toList());
    }

    private String grade(String... more) throws Exception {
        List<String> arguments = new ArrayList<>(
                List.of("grade classroom/submissions --roster roster.csv --term term.yaml --assignment week-1 --jobs 1"
                        .split(" ")));
        arguments.addAll(List.of(more));
        try (CliProcess grade = new CliProcess(folder, arguments.toArray(String[]::new))) {
            // Open points give the exit code 2.
            assertThat(grade.exitCode()).as(grade.output()).isIn(0, 2);
            return grade.output();
        }
    }

    private void submit(String computer, String answer, String expected) throws Exception {
        String text =
                Files.readString(Checkout.HOME.resolve("answers").resolve(TREE).resolve(answer));
        use(computer, link -> link.handIn(Map.of(TREE, text), Set.of()), expected);
    }

    /** Starts the workbook of that computer, waits for the text, and exits. */
    private String use(String computer, Action action, String expected) throws Exception {
        CapturingScreen screen = new CapturingScreen("somebody is at the prompt");
        Path file = Files.createDirectories(folder.resolve(computer)).resolve("classes.json");
        try (ClassroomLink link = new ClassroomLink(Optional.of(file), screen, id -> true, teacher.clock)) {
            screen.show(action.on(link).page());
            eventuallyContains(() -> screen.text().replaceAll("\\s+", " "), expected);
            return screen.text().replaceAll("\\s+", " ");
        }
    }

    private void hoursAfterDue(int hours) {
        teacher.clock.advance(Duration.between(teacher.clock.instant(), due.plus(Duration.ofHours(hours))));
    }

    private static String time(Instant instant) {
        return DueTime.format(instant.atZone(ZoneId.of("UTC")));
    }
}
