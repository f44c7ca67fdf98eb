package quorumbook.answers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import quorumbook.labs.Report;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.classroom.grade.GradedClassroom;
import quorumbook.repl.grading.batch.GradeListener;
import quorumbook.repl.grading.batch.GradeRequest;
import quorumbook.repl.grading.batch.GradeRun;
import quorumbook.repl.grading.facts.Questions;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.rubric.CourseChecks;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.proof.Answer;

/**
 * Writes a grades folder for the measurement of an export: 12 weeks in Moodle with one exercise each. A third of the submissions are
 * wrong answers, each upload has the earlier weeks too, and the receipts have our recorded histories.
 *
 * <p>The arguments are a new folder and the number of students.
 */
public final class LargeTerm implements GradeRun.Judge, GradeListener {
    private static final int WEEKS = 12;
    private static final String MARKER = "// student ";

    private final ReceiptResultStore ledger;
    private final Map<String, RunEvidence> examined = new HashMap<>();

    private LargeTerm(ReceiptResultStore ledger) {
        this.ledger = ledger;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        int students = Integer.parseInt(arguments[1]);
        List<String> exercises = Answers.BOOK.exerciseIds().subList(0, WEEKS);
        StringBuilder term = new StringBuilder("assignments:\n");
        List<Path> downloads = new ArrayList<>();
        List<Path> worksheets = new ArrayList<>();
        for (int week = 1; week <= WEEKS; week++) {
            term.append("- {name: week-%d, exercises: [%s], due: 2026-%02d-09 23:59 UTC, late: 10%% per day}\n"
                    .formatted(week, exercises.get(week - 1), week));
            downloads.add(writeDownload(folder.resolve("week-" + week), exercises.subList(0, week), students));
            worksheets.add(writeWorksheet(folder.resolve("week-" + week + ".csv"), week, students));
        }
        Path out = folder.resolve("grades");
        GradeRequest request = new GradeRequest(
                Answers.BOOK,
                downloads,
                worksheets,
                List.of(),
                false,
                out,
                exercises,
                Term.read(Files.writeString(folder.resolve("term.yaml"), term), Answers.BOOK.exerciseIds()),
                Optional.empty(),
                Rubric.defaults(CourseChecks.of(Answers.BOOK).exercises()),
                new GradeRequest.Formats(List.of(), List.of(), false),
                Optional.of(1L),
                false,
                Instant.now(),
                false);
        try (Store store = Store.open(out)) {
            LargeTerm judge = new LargeTerm(new ReceiptResultStore(store, Answers.BOOK, "none", Duration.ofMinutes(5)));
            GradeRun.read(request, Questions.Given.NONE, GradedClassroom.FINDER, judge)
                    .grade(judge, List.of());
        }
    }

    private static Path writeDownload(Path download, List<String> exercises, int students) throws IOException {
        for (String exercise : exercises) {
            List<Answer> answers = answers(exercise);
            for (int student = 0; student < students; student++) {
                String upload = "Student %d_%d_assignsubmission_file"
                        .formatted(student, participant(exercises.size(), student));
                AtomicFiles.write(
                        download.resolve(upload).resolve(exercise + ".jsh"),
                        asSubmitted(answerOf(student, answers), student));
            }
        }
        return download;
    }

    /** With the first lines that {@code /submit} writes. */
    private static String asSubmitted(Answer answer, int student) {
        String draw = answer.lab().isForOneDraw() ? ", answered for draw " + student : "";
        return "// %s%s\n// /answer opened: no\n%s\n%s%d\n"
                .formatted(
                        answer.exercise(),
                        draw,
                        Submission.withoutHeader(answer.exercise().toString(), answer.text()),
                        MARKER,
                        student);
    }

    private static Path writeWorksheet(Path file, int week, int students) throws IOException {
        String time = LocalDateTime.of(2026, week, 9, 12, 0)
                .format(DateTimeFormatter.ofPattern("EEEE, d MMMM uuuu, h:mm a", Locale.US));
        StringBuilder text = new StringBuilder(
                "Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)\n");
        for (int student = 0; student < students; student++) {
            text.append("Participant %d,Student %d,s%<d@example.org,Submitted for grading,,10.00,\"%s\",-\n"
                    .formatted(participant(week, student), student, time));
        }
        return Files.writeString(file, text);
    }

    private static int participant(int week, int student) {
        return week * 100_000 + student;
    }

    private static List<Answer> answers(String exercise) {
        return Answers.of(Answers.BOOK.lab(LessonId.of(exercise)).orElseThrow());
    }

    private static Answer answerOf(int student, List<Answer> answers) {
        List<Answer> fitting = answers.stream()
                .filter(each -> each.isRight() == (student % 3 != 0))
                .toList();
        return fitting.get(student / 3 % fitting.size());
    }

    @Override
    public ReceiptResultStore resultStore() {
        return ledger;
    }

    @Override
    public Results prepare() {
        return new Results(Answers.BOOK, new Engine("0", "3", "4", "3", "processes", "none", "17"), Clock.systemUTC());
    }

    @Override
    public Optional<GradeRun.Judged> judge(List<GradingTask> papers, Results results) throws IOException {
        Map<String, List<Answer>> answers = new HashMap<>();
        List<AttemptResult> all = new ArrayList<>();
        for (GradingTask task : papers) {
            int student = Integer.parseInt(task.text()
                    .substring(task.text().lastIndexOf(MARKER) + MARKER.length())
                    .strip());
            Answer answer =
                    answerOf(student, answers.computeIfAbsent(task.exercise().toString(), LargeTerm::answers));
            if (!examined.containsKey(answer.id())) {
                Report report =
                        Report.of(answer.lab(), Answers.recording(answer).run().history());
                examined.put(
                        answer.id(),
                        new RunEvidence(
                                report,
                                "",
                                new TreeMap<>(),
                                List.of(),
                                List.of(),
                                Duration.ZERO,
                                StageTimes.empty(),
                                Map.of()));
            }
            RunEvidence seen = examined.get(answer.id());
            AttemptResult result = results.judged(task, seen, false);
            ledger.storeRecord(
                    task, new RunRecord(result, Optional.of(seen.report().history()), Map.of(), Optional.empty()));
            all.add(result);
        }
        return Optional.of(new GradeRun.Judged(all, StageTimes.empty(), Optional.empty()));
    }

    @Override
    public <T> T runStep(String step, Work<T> work) throws IOException {
        return work.run((done, all) -> {});
    }

    @Override
    public void imported(List<String> sentences) {}
}
