package quorumbook.repl.grading.batch;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.imports.AssignmentTitle;
import quorumbook.repl.grading.imports.Scopes;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/** Moodle's grading worksheets that were passed to one command. */
record GivenWorksheets(GradeRequest request, Map<Path, Roster> byPath) {
    /** @throws IllegalArgumentException for an unparsable row. Without {@code --term}, times decide no points and are not checked. */
    static GivenWorksheets read(GradeRequest request) {
        Map<Path, Roster> byPath = new LinkedHashMap<>();
        request.worksheets().forEach(file -> byPath.put(file, Roster.read(file)));
        byPath.forEach((file, worksheet) -> {
            for (Student row : worksheet.students()) {
                String time = row.cell(Column.SUBMISSION_MODIFIED);
                boolean isUnreadable = !time.matches("-?")
                        && row.time(Column.SUBMISSION_MODIFIED).equals(Arrival.UNKNOWN);
                if (row.participant().isEmpty()
                        || (isUnreadable && !request.term().equals(Term.NONE))) {
                    throw new IllegalArgumentException(Message.of(
                            "{0}:{1}: '{2}' is not understood. Download the grading worksheet again while Moodle is in English or German, and do not save it with a spreadsheet.",
                            file, row.line(), row.participant().isEmpty() ? row.cell(Column.ID) : time));
                }
            }
        });
        return new GivenWorksheets(request, byPath);
    }

    /** Maps each worksheet that belongs to none of these downloads to its exercises. A worksheet used as a roster may have none. */
    Map<Path, List<String>> exercisesOfWorksheetsWithoutDownload(List<SiteDownload> downloads, Scopes scopes) {
        Map<Path, Roster> others = new LinkedHashMap<>(byPath);
        downloads.forEach(each -> others.keySet().removeAll(each.worksheets().keySet()));
        boolean isForExport = Exports.isWanted(Exports.MOODLE, request);
        boolean hasDownloadWithoutWorksheet = downloads.stream()
                .anyMatch(each -> each.isFromMoodle() && each.worksheets().isEmpty());
        Map<Path, List<String>> exercisesByWorksheet = new LinkedHashMap<>();
        others.forEach((file, worksheet) -> {
            if (hasDownloadWithoutWorksheet && isForExport) {
                throw new IllegalArgumentException(Message.of(
                        "{0} and the download are of different assignments, because their participants' numbers or their names differ. Give the grading worksheet of the download's assignment.",
                        file));
            }
            Optional<List<String>> exercises = scopes.downloadOf(worksheet)
                    .map(scopes::namedExercises)
                    .or(() -> hasDownloadWithoutWorksheet ? Optional.empty() : exercisesOf(file));
            if (exercises.isEmpty() && isForExport) {
                throw GradeRequest.UnclearException.whichAssignment(
                        Message.of(
                                "A grading worksheet takes the grades of one assignment. Which one is {0} for?", file),
                        Stream.concat(request.submissions().stream(), Stream.of(file))
                                .toList(),
                        request.term());
            }
            exercisesByWorksheet.put(file, exercises.orElse(List.of()));
        });
        return exercisesByWorksheet;
    }

    /** The exercises of the only assignment that is named or exists, or else of the assignment in the file's name. */
    private Optional<List<String>> exercisesOf(Path worksheet) {
        if ((request.isNamedByTeacher() ? request.assignments() : request.term().assignments()).size() <= 1) {
            return Optional.of(request.namedExercises());
        }
        return AssignmentTitle.inFileName(SiteDownload.name(worksheet), request.term())
                .map(Assignment::exercises);
    }
}
