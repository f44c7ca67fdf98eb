package quorumbook.repl.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.batch.ServedClass.find;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.batch.TermLedger.Cell;

/**
 * Takes a class through random steps, and compares the exports and pages with {@link TermLedger} after each. {@code -Dterms=N} runs more
 * terms, and {@code -Dseed=N} is that of the first.
 */
class RandomTermsTest {
    private static final int STEPS = 16;
    private static final List<String> COMMENTS =
            List.of("", "Well done", "Good, but\nlate", "=1+1; really", "2 checks fail", "很好\n\n- 继续");

    private enum Action {
        HAND_IN,
        MARK,
        MARK_GROUP,
        COMMENT,
        CONFIRM,
        REMOVE,
        UNDO,
        EXTEND,
        REWEIGHT,
        RESCALE,
        LEAVE_OR_RETURN,
        EDIT_BY_HAND,
        RESTART
    }

    private final TermLedger ledger = new TermLedger();
    private final List<String> steps = new ArrayList<>();
    private Random random;
    private ServedClass served;
    private int day = 1;

    static IntStream seeds() {
        int first = Integer.getInteger("seed", 0);
        return IntStream.range(first, first + Integer.getInteger("terms", Boolean.getBoolean("sample") ? 2 : 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void thePagesAndExportsAgreeWithTheLedgerAfterEachStep(int seed, @TempDir Path folder) {
        // Random's first values are nearly the same for neighbouring seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        try (ServedClass opened = new ServedClass(folder, "zookeeper/tree", "zookeeper/acl")) {
            served = opened;
            writeTeachersFiles();
            Cell cell = anyOf(ledger.cells());
            perform(Action.HAND_IN, cell);
            while (steps.size() < STEPS) {
                // Faults show when several things happen to one submission.
                boolean staysWithCell = random.nextInt(4) > 0 && ledger.cells().contains(cell);
                cell = staysWithCell ? cell : anyOf(ledger.cells());
                Action action = anyOf(List.of(Action.values()));
                if (isPossible(action, cell)) {
                    perform(action, cell);
                }
            }
        } catch (Exception | AssertionError e) {
            throw new AssertionError(
                    "-Dseed=%d -Dterms=1 fails after %s: %s".formatted(seed, steps, e.getMessage()), e);
        }
    }

    private boolean isPossible(Action action, Cell cell) {
        return switch (action) {
            case REMOVE -> ledger.note(cell).isPresent();
            case UNDO -> ledger.undoable() > 0;
            case RESCALE -> !ledger.toRescale(cell.exercise()).isEmpty();
            case COMMENT, CONFIRM -> ledger.points(cell) <= ledger.now(cell).max();
            default -> true;
        };
    }

    private void perform(Action action, Cell cell) throws Exception {
        steps.add(action + " " + cell.learner() + " " + cell.exercise());
        switch (action) {
            case HAND_IN -> handIn(cell);
            case MARK -> mark(List.of(cell));
            case MARK_GROUP ->
                mark(ledger.cells().stream()
                        .filter(each -> each.exercise().equals(cell.exercise()))
                        .toList());
            case COMMENT -> saveWithoutTypingPoints(cell, anyOf(COMMENTS));
            case CONFIRM -> saveWithoutTypingPoints(cell, ledger.comment(cell));
            case REMOVE -> {
                post("remove", served.form(id(cell), "", "", cell.learner()));
                ledger.remove(cell);
            }
            case UNDO -> {
                post("undo", find("id=\"undo\" value=\"(\\d+)", served.get("")));
                ledger.undo();
            }
            case RESCALE -> {
                post("rescale", find("class=\"rescale\" value=\"(" + id(cell) + ")\"", served.get("")));
                ledger.rescale(cell.exercise());
            }
            case EXTEND -> ledger.extensions.put(cell.learner(), TermLedger.DUE_DAY + 1 + random.nextInt(5));
            case REWEIGHT -> ledger.maxima.put(cell.exercise(), anyOf(List.of(500, 1000, 2000)));
            case LEAVE_OR_RETURN -> {
                if (ledger.roster.size() == 2 || !ledger.roster.remove(cell.learner())) {
                    ledger.roster.addAll(TermLedger.LEARNERS);
                }
            }
            case EDIT_BY_HAND -> editByHand(cell);
            case RESTART -> {
                served.close();
                Map<Path, String> writtenByServer = outputs();
                grade();
                assertThat(outputs()).as("the files of a fresh grade").containsAllEntriesOf(writtenByServer);
            }
        }
        boolean isEditedWhileStopped =
                List.of(Action.EXTEND, Action.REWEIGHT, Action.LEAVE_OR_RETURN).contains(action)
                        && random.nextInt(4) == 0;
        if (isEditedWhileStopped) {
            served.close();
            writeTeachersFiles();
            grade();
        } else {
            writeTeachersFiles();
        }
        compare();
    }

    /** As a download from Blackboard, whose file names have the time. */
    private void handIn(Cell cell) throws Exception {
        day = Math.min(28, day + random.nextInt(4));
        int passes = random.nextInt(6);
        String file = "Week_%s_attempt_2097-03-%02d-12-%02d-00_%s.jsh"
                .formatted(cell.learner(), day, steps.size(), cell.exercise());
        Folders.delete(served.submissions);
        AtomicFiles.write(served.submissions.resolve(file), "// %d\n/predict step %d".formatted(passes, steps.size()));
        ledger.handIn(cell, day, passes);
        grade();
    }

    private void grade() throws Exception {
        ledger.restart();
        assertThat(served.serve().scores().wantsAPerson())
                .as("exit code 2")
                .isEqualTo(ledger.cells().stream().anyMatch(ledger::hasChanged));
    }

    private void mark(List<Cell> cells) throws Exception {
        OptionalInt points = anyPoints(cells.get(0));
        String comment = anyOf(COMMENTS);
        post(
                "marks",
                served.form(
                        id(cells.get(0)),
                        typed(points),
                        comment,
                        cells.stream().map(Cell::learner).toArray(String[]::new)));
        ledger.save(cells, points, comment);
    }

    private void saveWithoutTypingPoints(Cell cell, String comment) throws Exception {
        String inField = ServedClass.attribute("value", "name=\"points\"", served.screen(id(cell), cell.learner()));
        post("marks", served.form(id(cell), inField, comment, cell.learner()));
        ledger.save(List.of(cell), ledger.setPoints(cell), comment);
    }

    private void editByHand(Cell cell) throws IOException {
        Path file = served.out.resolve("overrides.csv");
        String ownLine = "(?m)^%s,(zookeeper/)?%s,[^,]*,(\"[^\"]*\"|.*)\\R".formatted(cell.learner(), cell.exercise());
        String text = Files.readString(file).replaceAll(ownLine, "");
        ledger.deleteByHand(cell);
        if (random.nextInt(3) > 0) {
            OptionalInt points = anyPoints(cell);
            String comment = "Written in step " + steps.size();
            text += String.join(",", cell.learner(), cell.exercise(), typed(points), comment) + "\n";
            ledger.writeByHand(cell, points, comment);
        }
        AtomicFiles.write(file, text.replaceAll("\\R", anyOf(List.of("\n", "\r\n"))));
    }

    private void writeTeachersFiles() throws IOException {
        AtomicFiles.write(served.roster, "Name,Username\n" + lines(ledger.roster.stream(), each -> each + "," + each));
        AtomicFiles.write(
                served.rubric,
                "exercises:\n"
                        + lines(
                                TermLedger.EXERCISES.stream(),
                                each -> "  zookeeper/%s: %d".formatted(each, ledger.maxima.get(each) / 100)));
        String extensions = ledger.extensions.entrySet().stream()
                .map(each -> "%s: '2097-03-%02d 23:59'".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
        AtomicFiles.write(served.term, """
                assignments:
                  - name: week
                    exercises: [tree, acl]
                    due: 2097-03-%02d 23:59 UTC
                    late: 10%% per day
                    extensions: {%s}
                """.formatted(TermLedger.DUE_DAY, extensions));
    }

    private void compare() throws Exception {
        String gradebook = served.get("download/csv");
        String attempts = Files.readString(served.out.resolve("csv/attempts.csv"));
        String canvas = served.get("download/canvas");
        String report = served.get("");
        Map<String, List<Cell>> rows = ledger.cells().stream().collect(Collectors.groupingBy(Cell::learner));
        assertThat(gradebook.lines().skip(1)).as("rows").hasSize(rows.size());
        for (Map.Entry<String, List<Cell>> row : rows.entrySet()) {
            String learner = row.getKey();
            String total =
                    decimal(row.getValue().stream().mapToInt(ledger::points).sum());
            assertThat(find("(?m)^" + learner + ",[^,]*,[^,]*,([^,]*)", gradebook))
                    .as("total of " + learner)
                    .isEqualTo(total);
            boolean hasGrade = ledger.hasHandedIn(learner)
                    || row.getValue().stream()
                            .anyMatch(cell -> ledger.setPoints(cell).isPresent());
            assertThat(canvas.lines()
                            .filter(line -> line.startsWith(learner))
                            .map(line -> line.replaceFirst(".*,", "")))
                    .as("Canvas's cell of " + learner)
                    .isEqualTo(ledger.roster.contains(learner) ? List.of(hasGrade ? total : "") : List.of());
            String feedback = served.get("learners/" + learner + ".html");
            row.getValue().forEach(cell -> compare(cell, attempts, report, feedback));
        }
    }

    private void compare(Cell cell, String attempts, String report, String feedback) {
        String points = decimal(ledger.points(cell));
        String max = decimal(ledger.now(cell).max());
        String attempt = find("(?m)^(" + cell.learner() + "," + id(cell) + ",.*)", attempts);
        assertThat(attempt).contains("," + points + "," + max + ",");
        assertThat(attempt.contains("changed"))
                .as("warning in attempts.csv for %s", cell)
                .isEqualTo(ledger.hasChanged(cell));

        String card = find("(?s)<h2 id=\"zookeeper-" + cell.exercise() + "\"(.*?)</section>", feedback);
        assertThat(card).contains(">" + points + " of " + max + " points", ledger.comment(cell));
        assertThat(card.contains("Your teacher:"))
                .as("comment for %s", cell)
                .isEqualTo(!ledger.comment(cell).isEmpty());
        assertThat(card.contains("changed"))
                .as("warning in the feedback for %s", cell)
                .isEqualTo(ledger.hasChanged(cell));

        String link = "exercise=" + id(cell) + "&amp;learner=" + cell.learner() + "\"";
        String[] listAndTable = report.split("<table", 2);
        assertThat(listAndTable[0].contains(link))
                .as("%s is on the list to read", cell)
                .isEqualTo(ledger.hasChanged(cell));
        assertThat(new BigDecimal(find("(?s)" + link + ".*?class=\"points\">([^<]*)", listAndTable[1])))
                .isEqualByComparingTo(points);
    }

    private Map<Path, String> outputs() throws IOException {
        Map<Path, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(served.out, 2)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(html|csv|txt)"))
                    .toList()) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }

    private void post(String path, String body) throws Exception {
        HttpResponse<String> reply = served.post(path, body);
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
    }

    private OptionalInt anyPoints(Cell cell) {
        return switch (random.nextInt(5)) {
            case 0 -> OptionalInt.empty();
            case 1 -> OptionalInt.of(ledger.now(cell).byGrader());
            default -> OptionalInt.of(25 * random.nextInt(ledger.now(cell).max() / 25 + 1));
        };
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String lines(Stream<String> items, Function<String, String> line) {
        return items.map(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String id(Cell cell) {
        return "zookeeper/" + cell.exercise();
    }

    private static String typed(OptionalInt points) {
        return points.isPresent() ? decimal(points.getAsInt()) : "";
    }

    private static String decimal(int hundredths) {
        return BigDecimal.valueOf(hundredths, 2).toPlainString();
    }
}
