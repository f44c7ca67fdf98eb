package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Imports;
import quorumbook.repl.grading.imports.Scope;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.intake.Learners;

/**
 * The input of one {@code grade} command, which is added to the imports.
 *
 * @param intakes the submissions, with the exercises that the command has named
 * @param learners the learners of this run and of earlier runs
 * @param warnings what the command does that the teacher may not have meant
 */
public record GradeInput(
        List<Addition> additions, Intakes intakes, Learners learners, List<LiveClass> classes, List<String> warnings) {
    public record Addition(Imports.ReadSubmissions reading, Scope scope, List<Path> worksheets) {
        Import addTo(Imports imports, GradeRequest request) throws IOException {
            return imports.add(reading, scope, worksheets, request.term(), request.now());
        }
    }

    /** Applies the command's withdrawals and additions, with the current content of its worksheets. Returns the added imports. */
    List<Import> applyTo(Imports imports, GradeRequest request) throws IOException {
        request.withdrawnImports().forEach(imports::withdraw);
        List<Import> added = new ArrayList<>();
        for (Addition each : additions) {
            added.add(each.addTo(imports, request));
        }
        return added;
    }
}
