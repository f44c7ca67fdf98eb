package quorumbook.repl.grading.batch;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.facts.NameList;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.term.Assignment;

/** Creates the notices for the teacher about problems with the imports. Each notice says what to do next. */
record ImportNotices(GradeClass gradeClass) {
    List<String> all() {
        return Stream.concat(
                        gradeClass.work().imports().active().stream()
                                .flatMap(each -> Stream.of(missingDownloadNotice(each), missingClassNotice(each))),
                        Stream.of(orphanedGradesNotice(), hiddenAuthorsNotice()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> missingClassNotice(Import classroom) {
        return classroom.kind() == Kind.CLASSROOM && classroom.isGone()
                ? Optional.of(Message.of(
                        "The class of import {0} is no longer at {1}, so its new hand-ins are not read. Give its folder of submissions once.",
                        classroom.number(), classroom.paths()))
                : Optional.empty();
    }

    private Optional<String> missingDownloadNotice(Import worksheet) {
        boolean lacksDownload = worksheet.kind() == Kind.WORKSHEET
                && gradeClass.isAdded(worksheet)
                && !gradeClass.work().scopes().namedExercises(worksheet).stream()
                        .allMatch(gradeClass.handIns()::has);
        return lacksDownload
                ? Optional.of(
                        Message.of("{0} has no submissions yet. Give its download together with it.", worksheet.name()))
                : Optional.empty();
    }

    /** No file can take a grade back, because a site ignores an empty cell. */
    private Optional<String> orphanedGradesNotice() {
        List<String> names = gradeClass.request().term().assignments().stream()
                .filter(each -> each.exercises().stream().noneMatch(gradeClass.handIns()::has))
                .filter(each -> gradeClass.siteGrades().haveBeenExported(each.exercises()))
                .map(Assignment::name)
                .toList();
        return Optional.of(names)
                .filter(any -> !names.isEmpty())
                .map(any -> Message.of(
                        "An earlier file had grades for {0}, for which no import counts now. If you have imported that file, delete those grades on the site.",
                        NameList.of(names)));
    }

    private Optional<String> hiddenAuthorsNotice() {
        return gradeClass.work().handIns().stream()
                .filter(each -> each.upload().identity().site() == Identity.Site.CANVAS
                        && each.upload().identity().hidesName())
                .filter(each -> each.learner().equals(each.upload().key()))
                .findFirst()
                .map(each -> Message.of(
                        "Canvas hides the authors in import {0}, so its points cannot be exported. Post the assignment's grades in Canvas, download it again, and grade that. Marks are kept.",
                        each.source().number()));
    }
}
