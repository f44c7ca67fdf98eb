package quorumbook.repl.grading.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.imports.Import.WorksheetFile;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.Participants;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;

/** Looks up the authors and the time of each Moodle upload in the grading worksheets. Moodle's download has only names and numbers. */
final class MoodleClass {
    private final Imports imports;
    private final Scopes scopes;
    private final Participants participants;
    private final Map<AssignmentKey, MoodleAssignment> assignments = new LinkedHashMap<>();
    private final Map<List<String>, Map<String, List<MoodleRow>>> groups = new HashMap<>();
    private final Map<WorksheetFile, Map<String, MoodleRow>> rows = new HashMap<>();

    /** The number in an upload's name is a participant's or a group's, so individual and group assignments are kept apart. */
    private record AssignmentKey(List<String> exercises, boolean hasGroups) {}

    MoodleClass(Scopes scopes, Optional<Roster> roster) {
        this.scopes = scopes;
        imports = scopes.imports();
        List<Import> newestFirst = imports.active().stream()
                .filter(each -> !each.worksheets().isEmpty())
                .sorted(Comparator.comparing(
                                (Import each) -> latestTime(each.worksheets().get(0)))
                        .thenComparing(each -> each.worksheets().get(0).saved())
                        .reversed())
                .toList();
        List<Roster> worksheets = new ArrayList<>();
        for (Import each : newestFirst) {
            WorksheetFile file = each.worksheets().get(0);
            worksheets.add(imports.worksheet(file));
            rows(file).forEach(assignmentOf(each).rows()::putIfAbsent);
        }
        participants = new Participants(
                roster,
                worksheets,
                newestFirst.stream()
                        .flatMap(each -> each.worksheets().stream().skip(1))
                        .map(imports::worksheet)
                        .toList());
    }

    /** The Moodle assignment that the import belongs to. The first import for which this is called provides the assignment's worksheet. */
    MoodleAssignment assignmentOf(Import source) {
        List<String> exercises = scopes.namedExercises(source);
        Optional<Roster> worksheet = source.worksheets().stream().findFirst().map(imports::worksheet);
        boolean hasGroups = worksheet
                .map(Roster::hasGroups)
                .orElseGet(() -> assignments.containsKey(new AssignmentKey(exercises, true)));
        return assignments.computeIfAbsent(
                new AssignmentKey(exercises, hasGroups),
                any -> new MoodleAssignment(exercises, worksheet, new LinkedHashMap<>(), new TreeMap<>()));
    }

    List<MoodleAssignment> assignments() {
        return List.copyOf(assignments.values());
    }

    Participants participants() {
        return participants;
    }

    private Map<String, MoodleRow> rows(WorksheetFile file) {
        return rows.computeIfAbsent(file, any -> {
            Map<String, MoodleRow> participantRows = new LinkedHashMap<>();
            imports.worksheet(file)
                    .students()
                    .forEach(each -> participantRows.put(each.participant(), MoodleRow.of(each, file.saved())));
            return participantRows;
        });
    }

    /** The time of the latest hand-in or grade in the worksheet. It orders the worksheets, which do not contain their download time. */
    private String latestTime(WorksheetFile file) {
        return rows(file).values().stream()
                .flatMap(each ->
                        Stream.of(each.submittedAt().time(), each.gradedAt().time()))
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    boolean isOfAGroup(Submitted upload, Import source) {
        return source.kind() == Import.Kind.DOWNLOAD
                && upload.identity().site() == Identity.Site.MOODLE
                && assignmentOf(source).hasGroups();
    }

    /** The upload's author, or one author for each member of its group. */
    List<Authorship> authors(Submitted upload, Import source) {
        Identity identity = upload.identity();
        if (identity.site() != Identity.Site.MOODLE) {
            return List.of(Authorship.of(source, upload, upload.key(), Optional.empty()));
        }
        if (source.kind() == Import.Kind.EARLIER_RELEASE) {
            Optional<Student> student =
                    participants.student(identity.id()).filter(each -> each.mayBeAuthorOf(identity));
            return List.of(Authorship.of(source, upload, upload.key(), student));
        }
        MoodleAssignment assignment = assignmentOf(source);
        // If the download came without a worksheet, its numbers may be ids of groups, so the name must match too.
        boolean cameWithWorksheet = !source.worksheets().isEmpty();
        List<MoodleRow> participantRows = assignment.hasGroups()
                ? members(assignment).getOrDefault(Student.groupOf(identity.name()), List.of())
                : Stream.ofNullable(assignment.rows().get(identity.id()))
                        .filter(row -> cameWithWorksheet || row.cells().mayBeAuthorOf(identity))
                        .toList();
        if (participantRows.isEmpty()) {
            return List.of(Authorship.of(source, upload, key(upload), Optional.empty()));
        }
        return participantRows.stream()
                .map(row -> author(assignment.hasGroups() ? key(row) : key(upload), row, upload, source))
                .toList();
    }

    private Map<String, List<MoodleRow>> members(MoodleAssignment assignment) {
        return groups.computeIfAbsent(
                assignment.exercises(),
                any -> assignment.rows().values().stream()
                        .collect(Collectors.groupingBy(row -> row.cells().group())));
    }

    private Authorship author(String key, MoodleRow newest, Submitted upload, Import source) {
        String participant = newest.cells().participant();
        List<MoodleRow> importedRows = source.worksheets().stream()
                .flatMap(file -> Stream.ofNullable(rows(file).get(participant)))
                .toList();
        List<MoodleRow> relevantRows = importedRows.isEmpty() ? List.of(newest) : importedRows;
        return new Authorship(
                source,
                upload,
                key,
                participants.student(participant),
                relevantRows.get(0).isDraft(),
                relevantRows.stream().map(MoodleRow::submittedAt).distinct().toList());
    }

    /** The learner's key. An ambiguous name gets the participant number, because the download shows a shared name only if both uploaded. */
    private String key(Submitted upload) {
        Identity identity = upload.identity();
        boolean isAssignedByTeacher =
                participants.student(identity.id()).isEmpty() && participants.isListed(upload.key());
        return participants.isAmbiguous(identity.name()) && !isAssignedByTeacher
                ? identity.numberedKey()
                : upload.key();
    }

    private String key(MoodleRow member) {
        Identity identity = new Identity(
                member.cells().name().isEmpty()
                        ? Identity.PARTICIPANT
                        : member.cells().name(),
                Identity.Site.MOODLE,
                member.cells().participant(),
                "");
        return identity.hidesName() || participants.isAmbiguous(identity.name())
                ? identity.numberedKey()
                : identity.key();
    }
}
