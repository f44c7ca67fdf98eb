package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Imports;
import quorumbook.repl.grading.imports.Scope;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.term.Term;

/**
 * What a command adds to the imports.
 *
 * @param intakes the submissions in it, with the exercises that it has named
 * @param learners also those of earlier runs
 * @param doubts what suggests that the teacher has meant something else
 */
public record GradeInput(
        List<Addition> additions, Intakes intakes, Learners learners, List<ClassRecords> classes, List<String> doubts) {
    public record Addition(Imports.Reading reading, Scope scope, List<Path> worksheets) {
        Import addTo(Imports imports, Term term) throws IOException {
            return imports.add(reading, scope, worksheets, term);
        }
    }

    /** Repeats the command's changes, with the present content of its worksheets. Returns the imports that it has added. */
    List<Import> applyTo(Imports imports, GradeRequest request) throws IOException {
        request.withdrawn().forEach(imports::withdraw);
        List<Import> added = new ArrayList<>();
        for (Addition each : additions) {
            added.add(each.addTo(imports, request.term()));
        }
        return added;
    }
}
