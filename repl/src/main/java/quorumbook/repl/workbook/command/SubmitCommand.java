package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.text.LimitedInput;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.classroom.learner.Outcome;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.GraderLevel;
import quorumbook.repl.workbook.Workbook;

/**
 * Writes what was solved, and the attempt that is open, where whoever judges it looks for it: at the exercise's place in the
 * folder that is handed in.
 */
final class SubmitCommand implements CommandHandler<Workbook> {
    private static final Path FOLDER = Path.of("submission");
    private static final String TO_CLASS = "--class";
    private static final String REPLACE = "--replace";

    @Override
    public Reply run(Workbook workbook, Words arguments) throws Exception {
        Words words = new Words(arguments.text().replaceAll("(^|\\s)" + REPLACE + "(?=\\s|$)", ""));
        boolean toClass = words.all().contains(TO_CLASS);
        if (toClass && words.all().size() > 1) {
            return Reply.refused("Type /submit --class for your class, or /submit FOLDER for a folder, but not both.");
        }
        Path folder = words.isEmpty() ? FOLDER : words.path();
        Map<LessonId, String> submissions =
                submissions(workbook, each -> toClass || !Files.exists(program(folder, each)));
        if (submissions.isEmpty()) {
            workbook.session().exercise(); // says what to do where there is none
            return Reply.refused("You have typed nothing in this attempt. Solve the exercise, then /submit writes it.");
        }
        LessonId open = workbook.lesson().id();
        String work = submissions.get(open);
        boolean keepsEarlier = work != null
                && !arguments.all().contains(REPLACE)
                && solution(workbook, open).isEmpty()
                && (toClass
                        ? workbook.classroom().mayHaveHandedIn(open.toString())
                        : differs(file(folder, open), work));
        if (keepsEarlier) {
            submissions.remove(open);
        }
        if (submissions.isEmpty()) {
            return Reply.failed(notReplaced(open, words));
        }
        Reply reply = toClass ? handIn(workbook, submissions) : writeAll(workbook, folder, submissions);
        return keepsEarlier ? Reply.failed(reply.page().then(notReplaced(open, words))) : reply;
    }

    private static Page notReplaced(LessonId exercise, Words target) {
        return Page.writing()
                .line(Span.warning(Message.of(
                        "This attempt at {0} is not handed in. It has not passed /check, and could replace an"
                                + " earlier hand-in that is worth more.",
                        exercise)))
                .line(
                        Span.plain("To hand it in anyway, type "),
                        Span.code(("/submit " + target.text()).strip() + " " + REPLACE))
                .done();
    }

    private static Reply writeAll(Workbook workbook, Path folder, Map<LessonId, String> submissions)
            throws InterruptedException {
        Page.Writing page = Page.writing();
        for (Map.Entry<LessonId, String> each : submissions.entrySet()) {
            Path file = file(folder, each.getKey());
            try {
                write(file, each.getValue(), page);
            } catch (IOException e) {
                return Reply.refused(
                        Message.of("Cannot write {0} ({1}). Name another folder.", file, Submission.why(e)));
            }
            page.page(GraderLevel.warning(workbook.book(), each.getKey(), each.getValue()));
            Path program = program(folder, each.getKey());
            if (Files.exists(program)) {
                page.line(Span.warning(Message.of("{0} is there as well. Hand in one of the two.", program)));
            }
        }
        LessonId open = workbook.lesson().id();
        if (hasNewerWork(workbook, submissions)) {
            page.line(Span.warning(Message.of(
                    "{0} is written as it passed /check, without what you typed since. /save FILE writes that.",
                    open)));
        }
        LessonId first = submissions.keySet().iterator().next();
        return Reply.done(page.page(whatNext(folder, Submission.check(first, file(folder, first))))
                .done());
    }

    private static Reply handIn(Workbook workbook, Map<LessonId, String> submissions) throws InterruptedException {
        Map<String, String> texts = new LinkedHashMap<>();
        Page.Writing warnings = Page.writing();
        submissions.forEach((exercise, text) -> {
            texts.put(exercise.toString(), text);
            warnings.page(GraderLevel.warning(workbook.book(), exercise, text));
        });
        if (hasNewerWork(workbook, submissions)) {
            warnings.line(Span.warning(Message.of(
                    "{0} is sent as it passed /check, without what you typed since.",
                    workbook.lesson().id())));
        }
        Outcome outcome = workbook.classroom().handIn(texts);
        return JoinCommand.reply(new Outcome(outcome.succeeded(), outcome.page().then(warnings.done())));
    }

    private static boolean hasNewerWork(Workbook workbook, Map<LessonId, String> submissions)
            throws InterruptedException {
        return typed(workbook)
                .filter(text -> !isSameWork(
                        text, submissions.getOrDefault(workbook.lesson().id(), text)))
                .isPresent();
    }

    /** Reading /answer after passing changes the note in the text, and is no further work. */
    private static boolean isSameWork(String one, String other) {
        return AnswerNote.removedFrom(one).equals(AnswerNote.removedFrom(other));
    }

    /** The open exercise first. */
    private static Map<LessonId, String> submissions(Workbook workbook, Predicate<LessonId> isWanted)
            throws InterruptedException {
        Map<LessonId, String> submissions = new LinkedHashMap<>();
        LessonId open = workbook.lesson().id();
        // What has passed goes before what was typed since: that may be a line or two of another try.
        Optional<String> typed = typed(workbook);
        solution(workbook, open).or(() -> typed).ifPresent(text -> submissions.put(open, text));
        for (LessonId each : workbook.book().syllabus().lessons()) {
            if (!each.equals(open) && isWanted.test(each)) {
                solution(workbook, each).ifPresent(text -> submissions.put(each, text));
            }
        }
        return submissions;
    }

    private static Optional<String> solution(Workbook workbook, LessonId exercise) {
        try {
            return workbook.solutions().of(exercise);
        } catch (IOException e) {
            workbook.screen()
                    .happened(Page.of(Span.warning(
                            Message.of("Your solution of {0} cannot be read ({1}).", exercise, Submission.why(e)))));
            return Optional.empty();
        }
    }

    private static Optional<String> typed(Workbook workbook) throws InterruptedException {
        return workbook.session().hasExercise() ? workbook.lesson().work() : Optional.empty();
    }

    private static Path file(Path folder, LessonId exercise) {
        return folder.resolve(exercise.track()).resolve(exercise.name() + ".jsh");
    }

    /** Graders take neither of the two, since they cannot know which is meant. */
    private static Path program(Path folder, LessonId exercise) {
        return folder.resolve(exercise.track()).resolve(exercise.name() + ".java");
    }

    /** Nobody types an attempt twice for having tried the exercise once more. */
    private static Optional<Path> keepOlder(Path file, String submission) throws IOException {
        if (!differs(file, submission)) {
            return Optional.empty();
        }
        int number = 1;
        while (Files.exists(numbered(file, number))) {
            number++;
        }
        return Optional.of(Files.copy(file, numbered(file, number)));
    }

    /** Whether the file exists and may hold something else. */
    private static boolean differs(Path file, String submission) {
        byte[] bytes = submission.getBytes(StandardCharsets.UTF_8);
        try {
            return Files.isRegularFile(file) && !Arrays.equals(LimitedInput.read(file, bytes.length), bytes);
        } catch (IOException longerOrUnreadable) {
            return true;
        }
    }

    private static Path numbered(Path file, int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    private static void write(Path file, String submission, Page.Writing page) throws IOException {
        Optional<Path> older = keepOlder(file, submission);
        Submission.write(file, submission);
        page.line(
                Span.good("Wrote "),
                Span.code(file.toString()),
                Span.plain(Message.of(
                        "{0}.",
                        older.map(each -> Message.of("; the older one is now {0}", each.getFileName()))
                                .orElse(""))));
    }

    private static Page whatNext(Path folder, String check) {
        return Page.writing()
                .line(
                        Span.plain("The grader may use other names and values. Make sure that it still passes: "),
                        Span.code(check))
                .line(
                        Span.plain("Solve your other exercises and /submit again, then hand in the folder "),
                        Span.code(folder.toString()),
                        Span.plain("."))
                .done();
    }
}
