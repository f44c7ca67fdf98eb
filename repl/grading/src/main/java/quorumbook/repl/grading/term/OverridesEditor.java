package quorumbook.repl.grading.term;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.text.DecodedText;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.table.Table;
import quorumbook.repl.grading.table.TableEditor;
import quorumbook.repl.grading.term.OverridesFile.Line;

/** Writes marks into {@code overrides.csv}, which a person may edit at the same time. The assistants' files are only read. */
public record OverridesEditor(Path out, Store store, People people, Collection<String> known, Rubric rubric) {
    private static final int MAX_BYTES = DecodedText.MAX_FILE_BYTES;

    /** @param replaces the {@link Mark#version} that the teacher has seen */
    public record Change(String learner, String exercise, String replaces, Mark mark) {
        List<String> key() {
            return List.of(learner, exercise);
        }
    }

    /**
     * Makes all changes or none. They are on the disk when it returns.
     *
     * @throws IllegalArgumentException for a conflict, an invalid mark or a mistake in a file
     */
    public void apply(List<Change> changes) throws IOException {
        String version = Overrides.version(out);
        Set<List<String>> keys = changes.stream().map(Change::key).collect(Collectors.toSet());
        Path file = out.resolve(Overrides.FILE);
        refuseLinesOfOthers(file, keys);
        String stored = Files.exists(file) ? DecodedText.read(file).text() : "";
        String text = stored.isBlank() ? String.join(",", OverridesFile.HEADER) : stored;
        Table<String> table = table(file, text);
        Map<List<String>, List<Line>> lines =
                reader(file).lines(table).stream().collect(Collectors.groupingBy(Line::key));
        TableEditor<String> editor = new TableEditor<>(table, text);
        changes.forEach(change -> edit(change, lines.getOrDefault(change.key(), List.of()), table, editor));

        // Reading it back ensures that the next run accepts the file.
        List<Line> edited = reader(file).lines(table(file, editor.text()));
        Overrides.confirm(
                edited.stream().filter(line -> keys.contains(line.key())).toList(), out, store);
        if (!version.equals(Overrides.version(out))) {
            throw new IllegalArgumentException(
                    Message.of("Another program has just changed the overrides. Try again."));
        }
        store.keep(Overrides.FILE, editor.text());
    }

    private void refuseLinesOfOthers(Path own, Set<List<String>> keys) {
        Optional<Line> other = new OverridesFolder(out, remark -> {})
                .files().stream()
                        .filter(file -> !file.equals(own))
                        .flatMap(file -> reader(file).read().stream())
                        .filter(line -> keys.contains(line.key()))
                        .findFirst();
        if (other.isPresent()) {
            throw new IllegalArgumentException(Message.of(
                    "The mark of {0} is in {1}. Change or delete it there, or leave this learner out.",
                    other.get().person().name(), other.get().where()));
        }
    }

    private void edit(Change change, List<Line> lines, Table<String> table, TableEditor<String> editor) {
        Person person = people.all().stream()
                .filter(each -> each.key().equals(change.learner()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(People.unknown(change.learner(), Overrides.FILE)));
        Mark present = lines.isEmpty() ? Mark.NONE : lines.get(0).mark();
        if (!present.version().equals(change.replaces())) {
            throw new IllegalArgumentException(Message.of(
                    "The mark of {0} was changed meanwhile, to the points “{1}” and the comment “{2}”. To replace it, reload this page and save again.",
                    person.name(), present.points(), present.comment()));
        }
        Map<String, String> cells = new HashMap<>(
                reader(table.file()).cells(change.mark(), change.exercise(), table.separator(), person.name()));
        boolean isRemoval = cells.values().stream().allMatch(String::isEmpty);
        for (Line line : lines) {
            if (isRemoval && !editor.hasOtherCells(line.number())) {
                editor.remove(line.number());
            } else {
                editor.change(line.number(), cells);
            }
        }
        if (lines.isEmpty() && !isRemoval) {
            cells.put("student", OverridesFile.escaped(uniqueName(person)));
            cells.put("exercise", change.exercise());
            editor.add(cells);
        }
    }

    /** A key also works without the roster, but that of a student without a submission lasts only for this run. */
    private String uniqueName(Person person) {
        List<String> names = new ArrayList<>(person.keys());
        person.student()
                .ifPresent(each -> names.addAll(List.of(each.login(), each.email(), each.number(), person.name())));
        names.add(person.key());
        return names.stream()
                .filter(name -> !name.isEmpty() && fitsOnly(name, person))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        Message.of("Several students are called {0}. Give each an id in the roster.", person.name())));
    }

    private boolean fitsOnly(String name, Person person) {
        try {
            return people.find(name, Overrides.FILE).equals(Optional.of(person));
        } catch (IllegalArgumentException ambiguous) {
            return false;
        }
    }

    private Table<String> table(Path file, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(Message.of(
                    "{0} would be too large. Rename it to overrides-1.csv, where its lines still count.", file));
        }
        return Table.of(file, bytes, MAX_BYTES, reader(file), remark -> {});
    }

    private OverridesFile reader(Path file) {
        return new OverridesFile(file, people, known, rubric, remark -> {});
    }
}
