package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.Lab;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.LessonDefinitions;

/** A submission is what one types; names and values of this attempt are written by their names, so that it fits others. */
public final class Submission {
    /** A shorter value may mean something else. */
    private static final int SHORTEST = 4;

    private static final String DRAW = ", answered for draw ";
    private static final Pattern HEADER = Pattern.compile("// (\\S+)" + DRAW + "(\\d{1,10})(\\R(?s:.*))?");

    private static final Pattern GIVEN = Pattern.compile("\\bgiven\\(\"([^\"]*)\"\\)");

    private Submission() {}

    /** What was typed in this attempt, and what it rests on, as a file. */
    static String text(Desk desk) throws InterruptedException {
        return text(desk, inputs(desk));
    }

    /** The same; empty if there is nothing to hand in. */
    static Optional<String> ofWork(Desk desk) throws InterruptedException {
        List<String> inputs = inputs(desk);
        return inputs.isEmpty() ? Optional.empty() : Optional.of(text(desk, inputs));
    }

    private static String text(Desk desk, List<String> inputs) {
        boolean isForOneDraw = desk.hasLab() && desk.lab().isForOneDraw();
        AnswerNote note = desk.standing().hasOpenedAnswer(desk.lesson().id().toString())
                ? AnswerNote.OPENED
                : AnswerNote.NOT_OPENED;
        return "// " + desk.lesson().id() + (isForOneDraw ? DRAW + desk.given().seed() : "") + "\n" + note.line()
                + InputReader.write(lines(inputs, desk.given().values()));
    }

    /**
     * What was typed in this attempt; where files are judged, Java that writes them, since they may be an editor's. Definitions
     * outlive an attempt: where Java is wanted, this lesson's come first, with those of other lessons that they use,
     * because the grader starts without any definitions.
     */
    private static List<String> inputs(Desk desk) throws InterruptedException {
        Map<String, String> files = desk.attemptNow()
                .map(attempt -> attempt.lab().files(attempt.bench()))
                .orElse(Map.of());
        if (!files.isEmpty()) {
            return FilesInJava.written(files);
        }
        List<String> typed = Waits.between(desk.typed().all());
        boolean wantsJava = desk.hasLab() && desk.lab().programs() > 0
                || typed.stream().anyMatch(input -> Language.of(input) == Language.JAVA);
        if (!wantsJava) {
            return typed;
        }
        String own = String.join("\n", desk.definitions());
        String java = typed.stream()
                .filter(input -> Language.of(input) == Language.JAVA)
                .collect(Collectors.joining("\n"));
        Stream<String> before = desk.languages().definitionsUsedBy(own + "\n" + java).stream()
                .filter(each -> fits(each, desk.given().values()))
                .filter(each -> typed.stream().noneMatch(input -> LessonDefinitions.isWrittenIn(input, each)));
        return Stream.concat(before, typed.stream()).toList();
    }

    /** Whoever asks for a value that is not given here was written for another exercise, and would only fail. */
    private static boolean fits(String definition, Map<String, String> given) {
        return GIVEN.matcher(definition).results().allMatch(asked -> given.containsKey(asked.group(1)));
    }

    /**
     * The seed of the attempt in which a submission's questions were answered, if it says so. "9" is right or wrong for the
     * values that the learner saw, whatever other values would make of it. An exercise that asks nothing has no such seed:
     * it may draw its faults from it, which nobody is to choose.
     */
    public static OptionalLong draw(Lab lab, String submission) {
        Matcher header = HEADER.matcher(InputReader.withoutMark(submission));
        boolean says = lab.isForOneDraw()
                && header.matches()
                && header.group(1).equals(lab.id().toString());
        return says ? OptionalLong.of(Long.parseLong(header.group(2))) : OptionalLong.empty();
    }

    /** What one types in a shell to have the file judged as a teacher would. */
    static String check(LessonId exercise, Path file) {
        String name = file.toString();
        return "quorumbook check " + exercise + " " + (name.contains(" ") ? '"' + name + '"' : name);
    }

    /** Writes the file over what there was, and makes the folders it lies in. */
    static void write(Path file, String text) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        Files.writeString(file, text, StandardCharsets.UTF_8);
    }

    /** The reason for a person; the JDK's messages are mostly the name of the file alone. */
    static String why(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "you may not write there";
        }
        return e instanceof FileAlreadyExistsException
                ? e.getMessage() + " is a file, where a folder should be"
                : String.valueOf(e.getMessage());
    }

    /**
     * The inputs with each given value written by its name: {@code ${name}} in a {@code zk} or {@code kafka-} line, an
     * expression in Java. What is typed of a command answers questions about this draw, and stays.
     */
    static List<String> lines(List<String> typed, Map<String, String> given) {
        Map<String, String> names = new LinkedHashMap<>();
        given.entrySet().stream()
                .filter(entry -> entry.getValue().length() >= SHORTEST)
                .sorted(Comparator.comparing((Map.Entry<String, String> entry) ->
                                entry.getValue().length())
                        .reversed())
                .forEach(entry -> names.putIfAbsent(entry.getValue(), entry.getKey()));
        GivenInJava java = new GivenInJava(names);
        return typed.stream()
                .map(input -> switch (Language.of(input)) {
                    case ZK, KAFKA -> general(input, names);
                    case JAVA -> java.general(input);
                    case COMMAND, ZK_SERVER, SHELL -> input;
                })
                .toList();
    }

    private static String general(String line, Map<String, String> names) {
        String general = line;
        for (Map.Entry<String, String> each : names.entrySet()) {
            general = general.replace(each.getKey(), "${" + each.getValue() + "}");
        }
        return general;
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
