package quorumbook.repl.grading.batch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.course.DueTime;
import quorumbook.repl.grading.facts.NameList;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Scopes;
import quorumbook.repl.grading.term.Assignment;

/** Describes the imports, which are the sets of submissions stored in a grades folder, for the terminal and the report. */
record ImportList(GradeClass gradeClass) {
    List<String> all() {
        return gradeClass.work().imports().active().stream()
                .sorted(Comparator.comparingInt(Import::number))
                .map(this::describe)
                .toList();
    }

    /** Describes how this command changes the imports. The due time is included, so that the teacher sees how it was parsed. */
    List<String> describeThisCommand() {
        List<String> lines = new ArrayList<>();
        gradeClass
                .request()
                .withdrawnImports()
                .forEach(number -> lines.add(Message.of("Import {0} is withdrawn.", number)));
        gradeClass.addedImports().forEach(each -> lines.add(describe(each)));
        List<Assignment> assignments = gradeClass
                .request()
                .term()
                .findByExercise(
                        gradeClass.downloadedExercises().isEmpty()
                                ? gradeClass.request().namedExercises()
                                : gradeClass.downloadedExercises());
        if (assignments.size() == 1) {
            Assignment only = assignments.get(0);
            lines.add(Message.of(
                    "{0} is due {1}, and late work loses {2}.",
                    only.name(), DueTime.format(only.due()), only.late().text()));
        }
        return lines;
    }

    private String describe(Import source) {
        return source.worksheets().isEmpty() || source.kind() == Import.Kind.WORKSHEET
                ? Message.of("Import {0}, for {1}: {2}.", source.number(), subject(source), source.name())
                : Message.of(
                        "Import {0}, for {1}: {2}, with {3}.",
                        source.number(),
                        subject(source),
                        source.name(),
                        source.worksheets().get(0).name());
    }

    /** The names of the import's assignments, or else of its exercises. */
    private String subject(Import source) {
        Scopes scopes = gradeClass.work().scopes();
        List<String> exercises =
                source.kind() == Import.Kind.WORKSHEET ? scopes.namedExercises(source) : scopes.gradedExercises(source);
        if (!scopes.questionsAbout(source).isEmpty()) {
            return Message.of("an assignment that is not known");
        }
        if (exercises.containsAll(scopes.course())) {
            return Message.of("all exercises");
        }
        return exercises.isEmpty()
                ? Message.of("no assignment")
                : NameList.of(scopes.term().namesOf(exercises));
    }
}
