package quorumbook.repl.grading.term;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.facts.Fact;
import quorumbook.repl.grading.facts.Questions;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.OverridesFile.Line;

/** The points and comments that the teacher has set, as lines of CSV files. They are applied after the rubric and the late rule. */
public final class Overrides {
    public static final String FILE = "overrides.csv";

    private final Map<List<String>, Line> lines = new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private final MarkSnapshotStore snapshots;

    private Overrides(MarkSnapshotStore snapshots) {
        this.snapshots = snapshots;
    }

    public static Overrides none() {
        return new Overrides(new MarkSnapshotStore());
    }

    /** Reads the overrides files. Throws {@link IllegalArgumentException} for a mistake, with the file, the line and what to do. */
    public static Overrides in(Path outputFolder, People people, Collection<String> knownExercises, Rubric rubric) {
        Overrides overrides = new Overrides(MarkSnapshotStore.in(outputFolder));
        Consumer<String> remarks = overrides.remarks::add;
        overrides.lines.putAll(new OverridesFolder(outputFolder, remarks)
                .read(file ->
                        new OverridesFile(file, people, knownExercises, rubric::max, overrides.snapshots, remarks)));
        return overrides;
    }

    /** For a folder that has been graded before. Without that file, each mark would be taken to be for today's work and maximum. */
    public void requireSnapshots(Path outputFolder) {
        Path file = outputFolder.resolve(OverridesFolder.SNAPSHOTS_FILE);
        if (!lines.isEmpty() && Files.notExists(file)) {
            throw new IllegalArgumentException(Message.of(
                    "{0} is missing, which says what each mark was given for. Restore it from a backup, or add --accept-changes if the marks are for today's work and maximum.",
                    file));
        }
    }

    /** Warnings about what was guessed or skipped while the files were read. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /**
     * Stores which submissions each new line refers to. Also creates {@value #FILE} if it is missing.
     *
     * @param seenSubmissions supplies a function from a person and an exercise to the SHA-256 hashes of the submissions that the teacher has seen;
     *     called only if a line is new
     */
    public void record(
            Supplier<BiFunction<Person, String, List<String>>> seenSubmissions, Path outputFolder, Store store)
            throws IOException {
        if (Files.notExists(outputFolder.resolve(FILE))) {
            // With the byte order mark, Excel reads and saves the file as UTF-8.
            store.save(FILE, "\uFEFF" + String.join(",", OverridesFile.HEADER) + "\n");
        }
        BiFunction<Person, String, List<String>> texts = lines.values().stream().allMatch(snapshots::hasSubmissions)
                ? (person, exercise) -> List.of()
                : seenSubmissions.get();
        lines.values()
                .forEach(line -> snapshots.addSubmissions(line, () -> texts.apply(line.person(), line.exercise())));
        snapshots.save(store);
    }

    /** Saves the snapshots that {@link #work} has recorded for new lines, and the maximum points of the exercises that the report shows. */
    public void saveSnapshots(List<String> reportedExercises, Rubric rubric, Store store) throws IOException {
        reportedExercises.forEach(exercise -> snapshots.setReportedMaximum(exercise, rubric.max(exercise)));
        snapshots.save(store);
    }

    /** The overrides files of the teacher and of the teaching assistants in the output folder. */
    public static List<Path> files(Path outputFolder) {
        return new OverridesFolder(outputFolder, remark -> {}).files();
    }

    public List<String> exercises() {
        return lines.values().stream().map(Line::exercise).distinct().toList();
    }

    public boolean has(Person person, String exercise) {
        return lines.containsKey(List.of(person.key(), exercise));
    }

    /** The keys of the learners whose marks differ from those in {@code earlier}. */
    public Set<String> learnersChangedSince(Overrides earlier) {
        return Stream.concat(lines.values().stream(), earlier.lines.values().stream())
                .filter(line -> !Objects.equals(lines.get(line.key()), earlier.lines.get(line.key()))
                        || !mark(line).equals(earlier.mark(line)))
                .map(line -> line.person().key())
                .collect(Collectors.toSet());
    }

    private Optional<Mark> mark(Line line) {
        return snapshots.snapshot(line.digest()).map(snapshot -> new Mark(line.points(), line.comment(), snapshot));
    }

    /**
     * Combines a learner's work with its mark. A line that is read for the first time is assumed to refer to this work. A line without
     * points and comment is a mark only if the marking page has saved it to confirm the grader's points, because teachers also prepare such
     * lines to fill in later.
     */
    public MarkedWork work(Scored byGrader, List<AttemptResult> latest, Questions questions) {
        MarkedWork unmarked = new MarkedWork(byGrader, latest, Optional.empty(), Fact.of(Optional.empty()));
        Optional<Line> line = line(unmarked);
        line.filter(each -> !each.isEmpty()).ifPresent(each -> snapshots.addHandwritten(each, unmarked.snapshot()));
        return line.flatMap(this::mark)
                .map(mark -> new MarkedWork(
                        byGrader,
                        latest,
                        Optional.of(mark),
                        new MarkQuestions(questions, line.get(), mark, unmarked).points()))
                .orElse(unmarked);
    }

    public Scored apply(MarkedWork work) {
        return line(work)
                .filter(any -> work.mark().isPresent())
                .map(line -> work.scored(line.file().getFileName() + ":" + line.number()))
                .orElse(work.byGrader());
    }

    private Optional<Line> line(MarkedWork work) {
        AttemptResult result = work.byGrader().result();
        return Optional.ofNullable(lines.get(List.of(result.learner(), result.exercise())));
    }
}
