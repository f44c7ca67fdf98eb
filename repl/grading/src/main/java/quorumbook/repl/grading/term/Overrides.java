package quorumbook.repl.grading.term;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import quorumbook.labs.history.Sentence;
import quorumbook.lessons.text.DecodedText;
import quorumbook.lessons.text.LimitedInput;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.OverridesFile.Line;

/** The points and comments that the teacher has set. They come after the rubric and the late rule. */
public final class Overrides {
    public static final String FILE = "overrides.csv";

    private static final StateFile<Seen> SEEN = new StateFile<>(OverridesFolder.SEEN, Seen.class);

    private final Map<List<String>, Line> lines = new LinkedHashMap<>();
    private final Map<String, List<String>> seen = new TreeMap<>();

    /** @param submissions by the digest of a line, the SHA-256 of the texts that it was written for */
    record Seen(Map<String, List<String>> submissions) {}

    private Overrides() {}

    public static Overrides none() {
        return new Overrides();
    }

    /** @throws IllegalArgumentException with the file, the line and what to do */
    public static Overrides in(
            Path out, People people, Collection<String> known, Rubric rubric, Consumer<String> remarks) {
        Overrides overrides = new Overrides();
        overrides.lines.putAll(new OverridesFolder(out, remarks).read(people, known, rubric));
        SEEN.read(out).ifPresent(stored -> overrides.seen.putAll(stored.submissions()));
        return overrides;
    }

    /**
     * Stores which submission each new line is about: the one on the pages that the teacher has read, or the present one if the exercise
     * was never graded. Also creates the teacher's file if it is missing.
     */
    public void record(List<Intake> intakes, List<AttemptResult> earlier, Path out, Store store) throws IOException {
        if (Files.notExists(out.resolve(FILE))) {
            // With the byte order mark, Excel reads and saves the file as UTF-8.
            store.keep(FILE, "\uFEFF" + String.join(",", OverridesFile.HEADER) + "\n");
        }
        if (!lines.isEmpty()) {
            assumeSeen(intakes, earlier);
            SEEN.write(store, new Seen(seen));
        }
    }

    /** Like {@link #record}, but only in memory. The next run comes to the same result. */
    public void assumeSeen(List<Intake> intakes, List<AttemptResult> earlier) {
        lines.values().forEach(line -> seen.computeIfAbsent(line.digest(), any -> basis(line, intakes, earlier)));
    }

    /** Makes these lines count as new, and so as written for the present submissions. */
    static void confirm(List<Line> confirmed, Path out, Store store) throws IOException {
        Map<String, List<String>> stored =
                new TreeMap<>(SEEN.read(out).map(Seen::submissions).orElse(Map.of()));
        if (stored.keySet().removeAll(confirmed.stream().map(Line::digest).collect(Collectors.toSet()))) {
            SEEN.write(store, new Seen(stored));
        }
    }

    /** Changes with any file of overrides in that folder. */
    public static String version(Path out) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : new OverridesFolder(out, remark -> {}).files()) {
            all.append(file).append(HexFormat.of().formatHex(LimitedInput.read(file, DecodedText.MAX_FILE_BYTES)));
        }
        return Sha256.of(all.toString());
    }

    public Mark mark(String learner, String exercise) {
        Line line = lines.get(List.of(learner, exercise));
        return line == null ? Mark.NONE : line.mark();
    }

    private static List<String> basis(Line line, List<Intake> intakes, List<AttemptResult> earlier) {
        List<String> keys = line.person().keys();
        List<AttemptResult> graded = earlier.stream()
                .filter(each -> each.exercise().equals(line.exercise()))
                .toList();
        return graded.isEmpty()
                ? intakes.stream()
                        .filter(each -> keys.contains(each.learner()))
                        .flatMap(each -> each.versions().stream())
                        .filter(each -> each.exercise().equals(line.exercise()))
                        .map(each -> each.text().sha256())
                        .toList()
                : graded.stream()
                        .filter(each -> keys.contains(each.learner()))
                        .map(AttemptResult::submitted)
                        .toList();
    }

    public List<String> exercises() {
        return lines.values().stream().map(Line::exercise).distinct().toList();
    }

    public boolean has(Person person, String exercise) {
        return lines.containsKey(List.of(person.key(), exercise));
    }

    /** @param latest the person's latest results of that exercise */
    public Scored apply(Person person, Scored scored, List<AttemptResult> latest) {
        Line line = lines.get(List.of(person.key(), scored.result().exercise()));
        if (line == null) {
            return scored;
        }
        Adjustment adjustment =
                scored.adjustment().withOverride(line.comment(), line.file().getFileName() + ":" + line.number());
        if (line.points().isPresent()) {
            adjustment = adjustment.with(note(scored, line.points().get()), Adjustment.Flag.OVERRIDDEN);
        }
        List<String> basis = seen.getOrDefault(line.digest(), List.of());
        if (latest.stream().map(AttemptResult::submitted).anyMatch(text -> !text.isEmpty() && !basis.contains(text))) {
            adjustment = adjustment.with(
                    Sentence.of("The submission has changed since the teacher looked at it."), Adjustment.Flag.CHANGED);
        }
        return new Scored(
                scored.result(), line.points().map(scored.points()::setTo).orElse(scored.points()), adjustment);
    }

    private static Sentence note(Scored scored, BigDecimal set) {
        String points = Score.plain(set);
        String earned = Score.plain(scored.points().earned());
        if (scored.isForAPerson()) {
            return Sentence.of("The teacher has set the points to {0}; they were open.", points);
        }
        return points.equals(earned)
                ? Sentence.of("The teacher has confirmed these points.")
                : Sentence.of("The teacher has set the points to {0}, in place of {1}.", points, earned);
    }
}
