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
import quorumbook.lessons.LessonId;
import quorumbook.lessons.text.LimitedInput;
import quorumbook.repl.classroom.learner.Outcome;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.GraderLevel;

/**
 * Writes what was solved, and the attempt that is open, where whoever judges it looks for it: at the exercise's place in the
 * folder that is handed in.
 */
final class SubmitCommand implements Command {
    private static final Path FOLDER = Path.of("submission");
    private static final String TO_CLASS = "--class";
    private static final String REPLACE = "--replace";

    @Override
    public String name() {
        return "submit";
    }

    @Override
    public String usage() {
        return "/submit [FOLDER|--class]";
    }

    @Override
    public String about() {
        return "hand in your solutions, by folder or to the class";
    }

    @Override
    public String more() {
        return "It writes each exercise that has passed `/check`, and what you typed in the open one. The default folder is `"
                + FOLDER
                + "`, in the directory where you started Quorumbook. Each exercise gets one file, "
                + "such as `zookeeper/tree.jsh`. An existing file with different content is kept as "
                + "`tree.jsh.1`.\n\nAfter `/join`, `/submit --class` sends the same files to your teacher instead. Each says "
                + "whether you opened `/answer`. You can hand in again; your teacher keeps the earlier version too.\n\n"
                + "Work that has not passed `/check` replaces an earlier hand-in only if you add `--replace`.";
    }

    @Override
    public Reply run(Desk desk, Words arguments) throws Exception {
        Words words = new Words(arguments.text().replaceAll("(^|\\s)" + REPLACE + "(?=\\s|$)", ""));
        boolean toClass = words.all().contains(TO_CLASS);
        if (toClass && words.all().size() > 1) {
            return Reply.refused("Type /submit --class for your class, or /submit FOLDER for a folder, but not both.");
        }
        Path folder = words.isEmpty() ? FOLDER : words.path();
        Map<LessonId, String> submissions = submissions(desk, each -> toClass || !Files.exists(program(folder, each)));
        if (submissions.isEmpty()) {
            desk.exercise(); // says what to do where there is none
            return Reply.refused("You have typed nothing in this attempt. Solve the exercise, then /submit writes it.");
        }
        LessonId open = desk.lesson().id();
        String work = submissions.get(open);
        boolean keepsEarlier = work != null
                && !arguments.all().contains(REPLACE)
                && solution(desk, open).isEmpty()
                && (toClass ? desk.classroom().mayHaveHandedIn(open.toString()) : differs(file(folder, open), work));
        if (keepsEarlier) {
            submissions.remove(open);
        }
        if (submissions.isEmpty()) {
            return Reply.failed(notReplaced(open, words));
        }
        Reply reply = toClass ? handIn(desk, submissions) : writeAll(desk, folder, submissions);
        return keepsEarlier ? Reply.failed(reply.page().then(notReplaced(open, words))) : reply;
    }

    private static Page notReplaced(LessonId exercise, Words target) {
        return Page.writing()
                .line(Span.warning(
                        "This attempt at %s is not handed in. It has not passed /check, and could replace an earlier hand-in that is worth more."
                                .formatted(exercise)))
                .line(
                        Span.plain("To hand it in anyway, type "),
                        Span.code(("/submit " + target.text()).strip() + " " + REPLACE))
                .done();
    }

    private static Reply writeAll(Desk desk, Path folder, Map<LessonId, String> submissions)
            throws InterruptedException {
        Page.Writing page = Page.writing();
        for (Map.Entry<LessonId, String> each : submissions.entrySet()) {
            Path file = file(folder, each.getKey());
            try {
                write(file, each.getValue(), page);
            } catch (IOException e) {
                return Reply.refused("Cannot write " + file + " (" + Submission.why(e) + "). Name another folder.");
            }
            page.page(GraderLevel.warning(desk.book(), each.getKey(), each.getValue()));
            Path program = program(folder, each.getKey());
            if (Files.exists(program)) {
                page.line(Span.warning(program + " is there as well. Hand in one of the two."));
            }
        }
        LessonId open = desk.lesson().id();
        if (hasNewerWork(desk, submissions)) {
            page.line(Span.warning(
                    open + " is written as it passed /check, without what you typed since. /save FILE writes that."));
        }
        LessonId first = submissions.keySet().iterator().next();
        return Reply.done(page.page(whatNext(folder, Submission.check(first, file(folder, first))))
                .done());
    }

    private static Reply handIn(Desk desk, Map<LessonId, String> submissions) throws InterruptedException {
        Map<String, String> texts = new LinkedHashMap<>();
        Page.Writing warnings = Page.writing();
        submissions.forEach((exercise, text) -> {
            texts.put(exercise.toString(), text);
            warnings.page(GraderLevel.warning(desk.book(), exercise, text));
        });
        if (hasNewerWork(desk, submissions)) {
            warnings.line(
                    Span.warning(desk.lesson().id() + " is sent as it passed /check, without what you typed since."));
        }
        Outcome outcome = desk.classroom().handIn(texts);
        return Reply.of(new Outcome(outcome.succeeded(), outcome.page().then(warnings.done())));
    }

    private static boolean hasNewerWork(Desk desk, Map<LessonId, String> submissions) throws InterruptedException {
        return typed(desk)
                .filter(text ->
                        !isSameWork(text, submissions.getOrDefault(desk.lesson().id(), text)))
                .isPresent();
    }

    /** Reading /answer after passing changes the note in the text, and is no further work. */
    private static boolean isSameWork(String one, String other) {
        return AnswerNote.removedFrom(one).equals(AnswerNote.removedFrom(other));
    }

    /** The open exercise first. */
    private static Map<LessonId, String> submissions(Desk desk, Predicate<LessonId> isWanted)
            throws InterruptedException {
        Map<LessonId, String> submissions = new LinkedHashMap<>();
        LessonId open = desk.lesson().id();
        // What has passed goes before what was typed since: that may be a line or two of another try.
        Optional<String> typed = typed(desk);
        solution(desk, open).or(() -> typed).ifPresent(text -> submissions.put(open, text));
        for (LessonId each : desk.book().syllabus().lessons()) {
            if (!each.equals(open) && isWanted.test(each)) {
                solution(desk, each).ifPresent(text -> submissions.put(each, text));
            }
        }
        return submissions;
    }

    private static Optional<String> solution(Desk desk, LessonId exercise) {
        try {
            return desk.solutions().of(exercise);
        } catch (IOException e) {
            desk.screen()
                    .happened(Page.of(Span.warning(
                            "Your solution of " + exercise + " cannot be read (" + Submission.why(e) + ").")));
            return Optional.empty();
        }
    }

    private static Optional<String> typed(Desk desk) throws InterruptedException {
        return desk.hasExercise() ? Submission.ofWork(desk) : Optional.empty();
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
                Span.plain(older.map(each -> "; the older one is now " + each.getFileName())
                                .orElse("") + "."));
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
