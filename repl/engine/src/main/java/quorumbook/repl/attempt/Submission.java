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
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.Lab;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.input.InputReader;

/** The file of a submission: its header, and how it is written and read. */
public final class Submission {
    /** Begins the line with which an answer to a drill names the cause that it repairs. */
    public static final String CAUSE = "// cause:";

    private static final long SEED_OF_ANSWERS = 4711;
    private static final String DRAW = ", answered for draw ";
    private static final Pattern HEADER = Pattern.compile("(?m)^// (\\S+)" + DRAW + "(\\d{1,10})$");

    private Submission() {}

    /** The line that names a submission's exercise, which {@link #draw} reads. */
    public static String header(LessonId exercise, AttemptSession session) {
        boolean isForOneDraw = session.hasLab() && session.lab().isForOneDraw();
        return "// " + exercise + (isForOneDraw ? DRAW + session.given().seed() : "") + "\n";
    }

    /**
     * The seed of the attempt in which a submission's questions were answered, if it says so. "9" is right or wrong for the
     * values that the learner saw, whatever other values would make of it. An exercise that asks nothing has no such seed:
     * it may draw its faults from it, which nobody is to choose.
     */
    public static OptionalLong draw(Lab lab, String submission) {
        Matcher header = HEADER.matcher(InputReader.withoutMark(submission));
        boolean says = lab.isForOneDraw()
                && header.find()
                && header.group(1).equals(lab.id().toString());
        return says ? OptionalLong.of(Long.parseLong(header.group(2))) : drawOfCause(lab, submission);
    }

    /** An author's answer to a drill names its cause instead of a seed. */
    private static OptionalLong drawOfCause(Lab lab, String submission) {
        if (!(lab instanceof Drill drill)) {
            return OptionalLong.empty();
        }
        return InputReader.withoutMark(submission)
                .lines()
                .filter(line -> line.startsWith(CAUSE))
                .map(line -> line.substring(CAUSE.length()).strip())
                .filter(drill.causes().ids()::contains)
                .mapToLong(cause -> drill.causes().seedFor(cause, SEED_OF_ANSWERS))
                .findFirst();
    }

    /** The text with an empty comment in place of each line of a header. */
    public static String withoutHeader(String exercise, String text) {
        return text.replaceAll(
                "(?m)^// (?:" + Pattern.quote(exercise) + "(?:" + DRAW + "\\d+)?|/answer opened: \\w+)$", "//");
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
