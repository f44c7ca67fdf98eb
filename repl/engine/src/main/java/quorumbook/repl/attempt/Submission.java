package quorumbook.repl.attempt;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.Lab;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.file.MarkerLine;

/** The file of a submission: its header, and how it is written and read. */
public final class Submission {
    /** Begins the line with which an answer to a drill names the cause that it repairs. */
    public static final String CAUSE = "// cause:";

    private static final long SEED_OF_ANSWERS = 4711;
    private static final String DRAW = ", answered for draw ";
    private static final MarkerLine CAUSE_LINE = new MarkerLine("cause ?: ?(\\S+)");

    private Submission() {}

    /** The line that names a submission's exercise, which {@link #draw} reads. */
    public static String header(LessonId exercise, AttemptSession session) {
        return session.hasLab() ? header(session.lab(), session.given().seed()) : "// " + exercise + "\n";
    }

    public static String header(Lab lab, long seed) {
        return "// " + lab.id() + (lab.isForOneDraw() ? DRAW + seed : "") + "\n";
    }

    /**
     * The seed of the attempt in which a submission's questions were answered, if it says so. "9" is right or wrong for the
     * values that the learner saw, whatever other values would make of it. An exercise that asks nothing has no such seed:
     * it may draw its faults from it, which nobody is to choose.
     */
    public static OptionalLong draw(Lab lab, String submission) {
        Optional<Long> written = headerOf(lab.id().toString())
                .in(submission)
                .filter(header -> lab.isForOneDraw() && header.group(1) != null)
                .map(header -> Long.parseLong(header.group(1)))
                .findFirst();
        return written.map(OptionalLong::of).orElseGet(() -> drawOfCause(lab, submission));
    }

    /** The one of these exercises that the submission's first line names. */
    public static Optional<String> exercise(String submission, List<String> exercises) {
        String first = submission.strip().lines().findFirst().orElse("");
        return exercises.stream()
                .filter(id -> headerOf(id).match(first).isPresent())
                .findFirst();
    }

    private static MarkerLine headerOf(String exercise) {
        return new MarkerLine(Pattern.quote(exercise) + "(?: ?, ?answered for draw ?(-?\\d{1,18})\\.?)?");
    }

    /** An author's answer to a drill names its cause instead of a seed. */
    private static OptionalLong drawOfCause(Lab lab, String submission) {
        if (!(lab instanceof Drill drill)) {
            return OptionalLong.empty();
        }
        return CAUSE_LINE
                .in(submission)
                .map(line -> line.group(1))
                .filter(drill.causes().ids()::contains)
                .mapToLong(cause -> drill.causes().seedFor(cause, SEED_OF_ANSWERS))
                .findFirst();
    }

    /** The text with an empty comment in place of each line of a header, and without the verdict of the prompt. */
    public static String withoutHeader(String exercise, String text) {
        String plain = headerOf(exercise).replaceIn(text, "//\n");
        return PromptVerdict.removedFrom(AnswerNote.MARKER.replaceIn(plain, "//\n"));
    }

    /** A check, or reading /answer, changes the notes in a submission, and is no further work. */
    public static boolean isSameWork(String one, String other) {
        return withoutNotes(one).equals(withoutNotes(other));
    }

    public static String withoutNotes(String submission) {
        return PromptVerdict.removedFrom(AnswerNote.removedFrom(submission));
    }

    /** What one types in a shell to have the file judged as a teacher would. */
    public static String check(LessonId exercise, Path file) {
        String name = file.toString();
        return "quorumbook check " + exercise + " " + (name.contains(" ") ? '"' + name + '"' : name);
    }

    /** Writes the file over what there was, and makes the folders it lies in. */
    public static void write(Path file, String text) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        Files.writeString(file, text, StandardCharsets.UTF_8);
    }

    /** The reason for a person; the JDK's messages are mostly the name of the file alone. */
    public static String why(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "you may not write there";
        }
        return e instanceof FileAlreadyExistsException
                ? Texts.of("{0} is a file, where a folder should be", e.getMessage())
                : String.valueOf(e.getMessage());
    }

    /** A {@code zk} or {@code kafka-} line with each {@code $name} and {@code ${name}} replaced by the given value. */
    public static String particular(String line, Map<String, String> given) {
        String particular = line;
        List<String> longestFirst = given.keySet().stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .toList();
        for (String name : longestFirst) {
            particular = particular
                    .replace("${" + name + "}", given.get(name))
                    .replaceAll("\\$" + name + "(?![A-Za-z0-9_])", Matcher.quoteReplacement(given.get(name)));
        }
        return particular;
    }
}
