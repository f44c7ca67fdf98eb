package quorumbook.repl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.batch.GradeRun;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.intake.Revision;
import quorumbook.repl.grading.intake.SubmittedAnswer;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** Prints the output of {@code grade --dry-run}: the learners and the answers that were found. */
final class DryRun {
    private DryRun() {}

    /** Prints the output, and returns whether a submission is unreadable or a learner is not matched to the roster. */
    static boolean show(GradeRun run, Screen screen) {
        Intakes intakes = run.input().intakes();
        Optional<Matching> matching = run.gradeClass().matching();
        Page.Builder page = Page.builder();
        intakes.remarks().forEach(remark -> page.line(Span.warning(remark)));
        for (Intake intake : intakes.learners()) {
            String name = intake.identity().name();
            page.line(
                    Span.strong(name),
                    Span.faint(name.equals(intake.learner()) ? "" : " (" + intake.learner() + ")"),
                    Span.plain(": " + describeAnswers(intake)));
            intake.remarks().forEach(remark -> page.indented(4, Span.faint("    " + remark)));
        }
        matching.ifPresent(each -> {
            page.gap();
            each.pairs().forEach(pair -> page.line(Span.plain(pair)));
            each.remarks().forEach(remark -> page.line(Span.warning(remark)));
        });
        List<Question> questions = new ArrayList<>(run.gradeClass().questionsAboutSubmissions());
        questions.addAll(run.gradeClass()
                .questionsAboutDueTimes(run.gradeClass().request().term().assignments()));
        questions.forEach(each -> page.line(Span.warning(each.text())));
        int answers = intakes.learners().stream()
                .mapToInt(each -> readable(each).size())
                .sum();
        long unreadable =
                intakes.learners().stream().filter(Intake::hasUngradableAnswer).count();
        String counts = "Learners: %d. Answers to grade: %d. Learners with something unreadable: %d."
                .formatted(intakes.learners().size(), answers, unreadable);
        page.gap().line(Span.plain(counts)).line(Span.faint("Nothing was run or written."));
        screen.show(page.build());
        return unreadable > 0 || !questions.isEmpty();
    }

    /** The exercises that have a text, in the last attempt or an earlier one. */
    private static List<String> readable(Intake intake) {
        return Stream.concat(
                        intake.exercises().entrySet().stream()
                                .filter(each -> each.getValue() instanceof SubmittedAnswer.Text)
                                .map(Map.Entry::getKey),
                        intake.revisions().stream().map(Revision::exercise))
                .distinct()
                .toList();
    }

    private static String describeAnswers(Intake intake) {
        List<String> readable = readable(intake);
        String answers = readable.isEmpty() ? "no answer" : String.join(", ", readable);
        return intake.hasUngradableAnswer() ? answers + "; something cannot be read" : answers;
    }
}
