package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import quorumbook.repl.grading.batch.TermLedger.Cell;
import quorumbook.repl.grading.batch.TermLedger.Upload;
import quorumbook.repl.grading.batch.TermLedger.Week;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.rubric.Score;

/**
 * A class hands in at random, and the teacher downloads after each hand-in. One grades folder gets the right commands in their order.
 * Another gets them in any order, with slips that are corrected later. Both must agree with {@link TermLedger}, and with each other.
 */
final class TermWithSlips {
    private static final int HAND_INS = 7;

    final List<String> steps = new ArrayList<>();
    private final Random random;
    private final MadeUpSite site;
    private final TermLedger ledger;
    private final Path folder;
    private final boolean hasNamesakes;
    private final List<Command> right = new ArrayList<>();

    /** @param roster Canvas's export, or the grading worksheet that was downloaded at the same time */
    private record Command(Path download, Path roster, Week week) {}

    TermWithSlips(Random random, MadeUpSite site, Path folder) {
        this.random = random;
        this.site = site;
        this.folder = folder;
        ledger = new TermLedger(site != MadeUpSite.CANVAS);
        hasNamesakes = random.nextBoolean();
        ledger.hasTeams = (site == MadeUpSite.MOODLE || site == MadeUpSite.GRADESCOPE) && random.nextBoolean();
    }

    void run() throws Exception {
        int day = 1;
        for (int number = 0; number < HAND_INS; number++) {
            day += random.nextInt(4);
            handIn(number, day);
        }
        try (ServedClass careful = open("careful");
                ServedClass careless = open("careless")) {
            ClassScores withoutSlips = grade(careful, right);
            ClassScores withSlips = grade(careless, withSlips());
            compareWithLedger(withSlips);
            compareWithLedger(withoutSlips);
            Map<String, String> exports = exportAll(careless);
            assertThat(exports).isEqualTo(exportAll(careful));
            ledger.gradedWeeks()
                    .forEach(week -> compareWithLedger(
                            week, exports.get(week.name() + (site == MadeUpSite.MOODLE ? "-worksheet.csv" : ".csv"))));
        }
    }

    private void handIn(int number, int day) throws IOException {
        String learner = anyOf(TermLedger.LEARNERS);
        Week week = random.nextInt(12) < day ? TermLedger.SECOND : TermLedger.FIRST;
        for (String exercise : List.of(anyOf(week.exercises()), anyOf(TermLedger.EXERCISES))) {
            ledger.solve(new Cell(learner, exercise), new TermLedger.Text(number, random.nextInt(6)));
        }
        ledger.upload(learner, week, day);
        if (site == MadeUpSite.MOODLE && random.nextInt(3) == 0) {
            ledger.extendOnSite(anyOf(TermLedger.LEARNERS), week, 1 + random.nextInt(5));
        }
        Command command =
                new Command(folder.resolve("submissions-" + number), folder.resolve("list-" + number + ".csv"), week);
        site.write(command.download(), ledger.download(week).values(), this::name);
        Files.writeString(command.roster(), site == MadeUpSite.MOODLE ? worksheet(week) : canvasExport());
        Files.setLastModifiedTime(
                command.roster(), FileTime.from(Instant.parse("2097-03-%02dT13:0%d:00Z".formatted(day, number))));
        right.add(command);
    }

    private String name(String learner) {
        return hasNamesakes && List.of("ana", "dee").contains(learner) ? "anna schmidt" : learner;
    }

    private String canvasExport() {
        return TermLedger.LEARNERS.stream()
                .map(each -> "%s,%s,%d\n".formatted(name(each), each, MadeUpSite.userId(each)))
                .collect(Collectors.joining("", "Student,SIS Login ID,ID\n", ""));
    }

    private String worksheet(Week week) {
        boolean hasGroups = ledger.hasTeams && week.equals(TermLedger.SECOND);
        StringBuilder text = new StringBuilder("Identifier,Full name,Email address,Status,"
                + (hasGroups ? "Group," : "")
                + "Grade,Maximum Grade,Last modified (submission),Last modified (grade)\n");
        for (String learner : TermLedger.LEARNERS) {
            Optional<Upload> upload = ledger.download(week).values().stream()
                    .filter(each -> each.members().contains(learner))
                    .findFirst();
            int due = ledger.dueDay(learner, week);
            String extension = LocalDateTime.of(2097, 3, due, 23, 59)
                    .format(DateTimeFormatter.ofPattern(MadeUpSite.MOODLE_TIME, Locale.US));
            text.append("Participant %s,%s,%s@example.org,\"%s%s\",%s,100,\"%s\",-\n"
                    .formatted(
                            MadeUpSite.participant(learner, week),
                            name(learner),
                            learner,
                            upload.isPresent() ? "Submitted for grading" : "No submission",
                            due > week.dueDay() ? " - Extension granted until: " + extension : "",
                            hasGroups ? TermLedger.TEAMS.get(learner) + "," : "",
                            upload.map(each -> MadeUpSite.time(each, MadeUpSite.MOODLE_TIME))
                                    .orElse("-")));
        }
        return text.toString();
    }

    /** Each slip comes somewhere before the last time that its download is graded rightly. */
    private List<Command> withSlips() {
        List<Command> commands = new ArrayList<>(right);
        Collections.shuffle(commands, random);
        for (int slip = 0; slip < 4; slip++) {
            Command meant = anyOf(right);
            int place = random.nextInt(commands.lastIndexOf(meant) + 1);
            switch (random.nextInt(3)) {
                case 0 -> commands.add(place, new Command(meant.download(), meant.roster(), otherWeek(meant)));
                case 1 -> commands.add(place, new Command(meant.download(), anyWorksheetOf(meant), meant.week()));
                default -> commands.add(random.nextInt(commands.size() + 1), meant);
            }
        }
        return commands;
    }

    private static Week otherWeek(Command command) {
        return command.week().equals(TermLedger.FIRST) ? TermLedger.SECOND : TermLedger.FIRST;
    }

    private Path anyWorksheetOf(Command command) {
        return anyOf(right.stream()
                        .filter(each -> each.week().equals(command.week()))
                        .toList())
                .roster();
    }

    private ServedClass open(String name) throws IOException {
        ServedClass served = new ServedClass(folder.resolve(name));
        new TermFolder(ledger, site, served).writeRules();
        return served;
    }

    private ClassScores grade(ServedClass served, List<Command> commands) throws Exception {
        ClassScores scores = null;
        steps.clear();
        for (Command each : commands) {
            steps.add("%s %s %s"
                    .formatted(
                            each.download().getFileName(),
                            each.roster().getFileName(),
                            each.week().name()));
            served.given = List.of(each.download());
            served.roster = each.roster();
            served.exercises = ids(each.week());
            scores = served.grade().scores();
        }
        return scores;
    }

    private void compareWithLedger(ClassScores scores) {
        assertThat(scores.grades().entries()).as("one row for each student").hasSameSizeAs(TermLedger.LEARNERS);
        for (Cell cell : ledger.cells()) {
            Entry row = scores.grades().entries().stream()
                    .filter(each -> each.person().student().stream()
                            .anyMatch(student -> (student.login() + student.email()).startsWith(cell.learner())))
                    .findFirst()
                    .orElseThrow();
            assertThat(Score.of(row.results().get("zookeeper/" + cell.exercise()))
                            .shortText())
                    .as("%s", cell)
                    .isEqualTo(Score.plain(BigDecimal.valueOf(ledger.points(cell), 2)));
        }
    }

    /** Runs {@code grade} without a download when all is due, and returns the tables by their names. */
    private Map<String, String> exportAll(ServedClass served) throws Exception {
        served.given = List.of();
        served.roster = right.get(right.size() - 1).roster();
        served.exercises =
                TermLedger.WEEKS.stream().flatMap(each -> ids(each).stream()).toList();
        served.asOf = Optional.of(Instant.parse("2097-04-01T00:00:00Z"));
        String format = site == MadeUpSite.MOODLE ? "moodle" : "canvas";
        served.formats = List.of(format, "csv");
        served.grade();
        Map<String, String> tables = new TreeMap<>();
        tables.put("points", Files.readString(served.out.resolve("csv/gradebook.csv")));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(served.out.resolve(format), "*.csv")) {
            for (Path file : files) {
                tables.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return tables;
    }

    private void compareWithLedger(Week week, String export) {
        for (String learner : TermLedger.LEARNERS) {
            List<Cell> cells = week.exercises().stream()
                    .map(each -> new Cell(learner, each))
                    .toList();
            if (cells.stream().anyMatch(cell -> ledger.now(cell).latest().isPresent())) {
                int points = cells.stream().mapToInt(ledger::points).sum();
                assertThat(export)
                        .contains(
                                site == MadeUpSite.MOODLE
                                        ? "Participant %s,%s,%s,"
                                                .formatted(
                                                        MadeUpSite.participant(learner, week),
                                                        name(learner),
                                                        BigDecimal.valueOf(10L * points / cells.size(), 2))
                                        : ",%s,,%s\r\n".formatted(learner, BigDecimal.valueOf(points, 2)));
            }
        }
    }

    private static List<String> ids(Week week) {
        return week.exercises().stream().map(each -> "zookeeper/" + each).toList();
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
