package quorumbook.repl.grading.batch;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.batch.LastRun.Cell;
import quorumbook.repl.grading.batch.LastRun.Row;
import quorumbook.repl.grading.facts.NameList;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.term.Mark;
import quorumbook.repl.grading.term.OverridesEditor.Change;

/** Finds the {@link PointChanges} between two runs. */
final class RunComparison {
    private final LastRun before;
    private final LastRun now;
    private final GradeClass gradeClass;
    /** The descriptions of the results whose points differ, grouped by the message template that gives the reason. */
    private final Map<String, List<String>> differences = new LinkedHashMap<>();

    private final Set<String> losses = new LinkedHashSet<>();

    RunComparison(LastRun before, LastRun now, GradeClass gradeClass) {
        this.before = before;
        this.now = now;
        this.gradeClass = gradeClass;
    }

    PointChanges changes(List<Change> lostMarks) {
        compareOptions();
        for (Change each : lostMarks) {
            String quoted = each.mark().map(Mark::quoted).orElse("");
            losses.add(
                    quoted.isEmpty()
                            ? Message.of(
                                    "The mark of {0} for {1} was removed in the page, but the overrides have it again.",
                                    each.person().name(), each.exercise())
                            : lostMark(each.person().name(), each.exercise(), quoted));
        }
        Map<String, Row> rows = now.rows().stream().collect(Collectors.toMap(Row::key, row -> row));
        boolean hasNewRow = before.rows().stream()
                        .flatMap(old -> gradeClass.ids().find(old.ids()).stream())
                        .distinct()
                        .count()
                < rows.size();
        for (Row old : before.rows()) {
            Optional<Person> person = gradeClass.ids().find(old.ids());
            if (person.isPresent()) {
                compare(
                        old,
                        Objects.requireNonNull(rows.get(person.get().key())),
                        person.get().name());
            } else if (hasNewRow || (before.roster() && old.ids().equals(List.of(old.key())))) {
                // Report the marks as lost: the student may be the new row under a corrected name, or the unmatched row
                // may have been a group's.
                old.exercises().forEach((exercise, cell) -> addLostMark(old.key(), exercise, cell));
                addLostExtensions(old.key(), old.extensions());
            }
        }
        List<String> sentences = new ArrayList<>();
        differences.forEach((reason, results) -> sentences.add(Message.of(reason, NameList.of(results))));
        if (!sentences.isEmpty()) {
            sentences.add(
                    0,
                    Message.of(
                            "Results whose points differ from the last run, although nothing new was handed in: {0}.",
                            differences.values().stream().mapToInt(List::size).sum()));
        }
        return new PointChanges(sentences, List.copyOf(losses), List.of());
    }

    /** Reports a missing option as a loss even if no points differ, because the option also decides the points of new work. */
    private void compareOptions() {
        // Worksheets serve as a roster too, and are gone only if the teacher has withdrawn them.
        if (before.roster() && !now.roster() && !gradeClass.work().imports().haveHadWorksheets()) {
            losses.add(Message.of(
                    "An earlier run had --roster, and this one does not. Give it once, and the folder remembers it."));
        }
        if (before.term() && !now.term()) {
            losses.add(
                    Message.of(
                            "An earlier run had --term and this one does not, so no due time or late rule applies now. Give it once, and the folder remembers it."));
        }
        if (before.rubric().isPresent() && now.rubric().isEmpty()) {
            losses.add(Message.of(
                    "An earlier run used {0}, and this one has no --rubric, so all points are the default ones.",
                    before.rubric().get()));
        }
    }

    private void compare(Row old, Row row, String name) {
        boolean hasLeft = gradeClass
                .people()
                .matching()
                .filter(each -> each.departedKeys().contains(row.key()))
                .isPresent();
        if (!hasLeft) {
            addLostExtensions(
                    name,
                    old.extensions().stream()
                            .filter(each -> !row.extensions().contains(each))
                            .toList());
        }
        old.exercises().forEach((exercise, oldCell) -> {
            Cell newCell = row.exercises().get(exercise);
            if (newCell == null) {
                return;
            }
            boolean mayBeDeletedByHand = oldCell.mark().isEmpty()
                    || (old.ids().equals(row.ids())
                            && Files.exists(gradeClass.request().out().resolve(oldCell.markFile())));
            if (newCell.mark().isEmpty() && !mayBeDeletedByHand) {
                addLostMark(name, exercise, oldCell);
            }
            if (oldCell.versions().containsAll(newCell.versions())
                    && !oldCell.points().equals(newCell.points())
                    && !oldCell.isAsked()
                    && !newCell.isAsked()) {
                differences
                        .computeIfAbsent(reason(oldCell, newCell), any -> new ArrayList<>())
                        .add(Message.of(
                                "{0} ({1}) from {2} to {3}", name, exercise, oldCell.points(), newCell.points()));
            }
        });
    }

    private static String reason(Cell oldCell, Cell newCell) {
        if (!oldCell.mark().equals(newCell.mark())) {
            return "The mark has changed: {0}.";
        }
        boolean isSameText = oldCell.counted().equals(newCell.counted());
        if (isSameText && !newCell.counted().isEmpty() && !oldCell.attempt().equals(newCell.attempt())) {
            return "The work was judged again: {0}.";
        }
        if (isSameText && !oldCell.byRubric().equals(newCell.byRubric())) {
            return "The rubric has changed: {0}.";
        }
        if (!oldCell.deadline().equals(newCell.deadline())) {
            return "The due time, the extension or the late rule has changed: {0}.";
        }
        return isSameText && !newCell.counted().isEmpty()
                ? "The time of the hand-in is now a different one: {0}."
                : "Another version or submission counts now, or none: {0}.";
    }

    /** Reports extensions that no longer match the student. An extension that the teacher has deleted from the term's file is fine. */
    private void addLostExtensions(String name, List<String> formerExtensionNames) {
        gradeClass.request().term().assignments().stream()
                .flatMap(each -> each.extensions().stream())
                .filter(each -> formerExtensionNames.contains(each.student()))
                .forEach(each -> losses.add(Message.of(
                        "The extension for '{0}' in {1} no longer names {2}.", each.student(), each.where(), name)));
    }

    private void addLostMark(String name, String exercise, Cell oldCell) {
        if (!oldCell.mark().isEmpty()) {
            losses.add(lostMark(name, exercise, oldCell.mark()));
        }
    }

    private static String lostMark(String name, String exercise, String quoted) {
        return Message.of("The overrides no longer have this mark of {0} for {1}: {2}.", name, exercise, quoted);
    }
}
