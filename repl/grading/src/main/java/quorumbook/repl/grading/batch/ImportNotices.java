package quorumbook.repl.grading.batch;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.facts.NameList;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.imports.Imports;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.term.Term;

/**
 * Creates the notices for the teacher about problems with the imports. Each notice says what to do next.
 *
 * @param exercises the exercises of this run. Notices that the teacher may never resolve are limited to these exercises, so that the
 *     notices are not repeated every week.
 */
record ImportNotices(GradeClass gradeClass, List<String> exercises) {
    List<String> all() {
        return Stream.concat(
                        gradeClass.work().imports().active().stream()
                                .flatMap(each -> Stream.of(
                                        workRemovedFromFolder(each),
                                        missingDownloadNotice(each),
                                        missingClassNotice(each))),
                        Stream.of(uncountedWorkNotice(), hiddenAuthorsNotice()))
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

    private Optional<String> workRemovedFromFolder(Import earlier) {
        Imports imports = gradeClass.work().imports();
        Term term = gradeClass.request().term();
        return gradeClass.addedImports().stream()
                .filter(later -> later.kind() == Kind.FOLDER && later.number() != earlier.number())
                .filter(later -> earlier.kind() == Kind.FOLDER && imports.isOfSameFolder(earlier, later, term))
                .filter(later ->
                        !imports.learnersWithWorkOnlyIn(earlier, later, term).isEmpty())
                .findFirst()
                .map(later -> Message.of(
                        "{0} no longer has all work of {1}, which still counts from import {2}. To remove it, add --withdraw {2}.",
                        later.name(),
                        NameList.of(imports.learnersWithWorkOnlyIn(earlier, later, term)),
                        earlier.number()));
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

    private Optional<String> uncountedWorkNotice() {
        List<String> names = gradeClass.uncountedHandIns().stream()
                .filter(each -> gradeClass.isUnmarked(each)
                        && !gradeClass.work().isDraft(each)
                        && each.upload().identity().site().isCourseSite())
                .filter(each -> exercises.contains(each.exercise()) || gradeClass.isAdded(each.source()))
                .map(each -> Texts.of("{0} ({1})", gradeClass.people().nameOf(each.learner()), each.exercise()))
                .distinct()
                .sorted()
                .toList();
        return Optional.of(names)
                .filter(any -> !names.isEmpty())
                .map(any -> Message.of(
                        "This work arrived only in another assignment's upload, where it does not count: {0}. Read it with --web, and give it points or a 0.",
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
