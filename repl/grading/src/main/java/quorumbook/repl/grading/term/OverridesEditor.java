package quorumbook.repl.grading.term;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.text.DecodedText;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.table.Table;
import quorumbook.repl.grading.table.TableEditor;
import quorumbook.repl.grading.term.OverridesFile.Line;

/** Writes marks into {@code overrides.csv}, which a person may edit at the same time. Teaching assistants' files are only read. */
public record OverridesEditor(Path outputFolder, Store store, People people, Collection<String> knownExercises) {
    private static final int MAX_BYTES = DecodedText.MAX_FILE_BYTES;

    /** No maximum is checked here, because each mark was checked against its own maximum when it was typed or read. */
    private static final BigDecimal NO_MAXIMUM = BigDecimal.valueOf(Long.MAX_VALUE);

    /** @param mark the new mark; empty to remove the mark */
    public record Change(Person person, String exercise, Optional<Mark> mark) {
        List<String> key() {
            return List.of(person.key(), exercise);
        }

        boolean keepsTextOf(Line line) {
            return mark.filter(each -> line.hasContent(each.points(), each.comment()))
                    .isPresent();
        }
    }

    /**
     * Makes all changes or none, and syncs them to the disk.
     *
     * @param version the version of the {@link Overrides#files} on which the changes are based
     * @throws IllegalArgumentException for a conflict or a mistake in a file
     */
    public void apply(List<Change> changes, FilesVersion version) throws IOException {
        MarkSnapshotStore snapshots = MarkSnapshotStore.in(outputFolder);
        Path file = outputFolder.resolve(Overrides.FILE);
        OverridesFile reader = reader(file, snapshots);
        String stored = Files.exists(file) ? DecodedText.read(file).text() : "";
        String text = stored.isBlank() ? String.join(",", OverridesFile.HEADER) : stored;
        Table<String> table = table(file, text, reader);
        List<Line> assistantLines = Overrides.files(outputFolder).stream()
                .filter(each -> !each.equals(file))
                .flatMap(each -> reader(each, snapshots).read().stream())
                .toList();
        Map<List<String>, List<Line>> before = byKey(reader.lines(table), assistantLines);
        TableEditor<String> editor = new TableEditor<>(table, text);
        changes.forEach(change -> edit(change, before.getOrDefault(change.key(), List.of()), table, editor));

        // Parsing the edited text ensures that the next run accepts the file.
        Map<List<String>, List<Line>> after = byKey(reader.lines(table(file, editor.text(), reader)), assistantLines);
        for (Change change : changes) {
            // Otherwise, an empty line added later would get this snapshot and confirm the grader's points.
            before.getOrDefault(change.key(), List.of()).stream()
                    .filter(Line::isEmpty)
                    .forEach(snapshots::forget);
            for (Line line : after.getOrDefault(change.key(), List.of())) {
                snapshots.forget(line);
                change.mark().ifPresent(mark -> snapshots.add(line, mark.basis()));
            }
        }
        if (!version.equals(FilesVersion.of(Overrides.files(outputFolder)))) {
            throw new IllegalArgumentException(
                    Message.of("Another program has just changed the overrides. Try again."));
        }
        // Save the snapshots first, so that a crash between the two writes leaves no line without its snapshot.
        snapshots.save(store);
        if (!after.equals(before)) {
            store.save(Overrides.FILE, editor.text());
        }
    }

    private static Map<List<String>, List<Line>> byKey(List<Line> teacherLines, List<Line> assistantLines) {
        return Stream.concat(teacherLines.stream(), assistantLines.stream()).collect(Collectors.groupingBy(Line::key));
    }

    private void edit(Change change, List<Line> lines, Table<String> table, TableEditor<String> editor) {
        Map<String, String> cells = new HashMap<>(OverridesFile.cells(change.mark(), table.separator()));
        for (Line line :
                lines.stream().filter(each -> !change.keepsTextOf(each)).toList()) {
            if (!line.file().equals(table.file())) {
                throw new IllegalArgumentException(Message.of(
                        "The mark of {0} is in {1}. Change or delete it there, or leave this learner out.",
                        line.person().name(), line.where()));
            }
            if (change.mark().isEmpty() && !editor.hasOtherCells(line.number())) {
                editor.remove(line.number());
            } else {
                editor.change(line.number(), cells);
            }
        }
        if (lines.isEmpty() && change.mark().isPresent()) {
            cells.put("student", OverridesFile.escaped(uniqueName(change.person())));
            cells.put("exercise", change.exercise());
            editor.add(cells);
        }
    }

    /**
     * A name that identifies only this person. The first choice is the email address, because it stays unique when a student with the same
     * name joins. The second choice is a key from the person's submissions, because it works without the roster. The last choice is the key
     * of a student without a submission, because that key is valid only in this run.
     */
    private String uniqueName(Person person) {
        List<String> names =
                new ArrayList<>(person.student().map(Student::email).stream().toList());
        names.addAll(person.keys());
        person.student().ifPresent(each -> names.addAll(List.of(each.login(), each.number(), person.name())));
        names.add(person.key());
        return names.stream()
                .filter(name -> !name.isEmpty() && identifiesOnly(name, person))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        Message.of("Several students are called {0}. Give each an id in the roster.", person.name())));
    }

    private boolean identifiesOnly(String name, Person person) {
        try {
            return people.find(name, Overrides.FILE).equals(Optional.of(person));
        } catch (IllegalArgumentException ambiguous) {
            return false;
        }
    }

    private static Table<String> table(Path file, String text, OverridesFile reader) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(Message.of(
                    "{0} would be too large. Rename it to overrides-1.csv, where its lines still count.", file));
        }
        return Table.of(file, bytes, MAX_BYTES, reader, remark -> {});
    }

    private OverridesFile reader(Path file, MarkSnapshotStore snapshots) {
        return new OverridesFile(file, people, knownExercises, exercise -> NO_MAXIMUM, snapshots, remark -> {});
    }
}
