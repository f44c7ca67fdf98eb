package quorumbook.repl.workbook.program;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.CodeWrapping;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;

/** The initial text of an exercise's file: the task as a comment, followed by the starter code, in the current language. */
public record Starter(CourseContent content, LessonId lesson, TaskExtractors tasks) {
    /** The number of columns that the built-in editor shows beside its line numbers, in a window that is 80 columns wide. */
    private static final int WIDTH = 71;

    private static final String END_OF_TASK = "// " + "-".repeat(WIDTH - 3);
    private static final Pattern TASK_COMMENT = Pattern.compile("\\A(?://.*\n)+?" + END_OF_TASK + "\n+");

    /** Functions that extract the task from a lesson: {@code fullText} as plain text, and only its {@code rules} as Markdown. */
    public record TaskExtractors(Function<Lesson, String> fullText, Function<Lesson, String> rules) {}

    String code() {
        return content.starter(content.firstStage(lesson))
                .map(code -> CodeWrapping.of(code, WIDTH) + "\n")
                .orElse("");
    }

    List<ParsedInput> declarations() {
        return new ProgramSource(code(), InputReader.FOR_VALID_JAVA).declarations();
    }

    /** The names of the methods that the check calls: the exercise's required methods, and starter methods that the task quotes. */
    Set<String> requiredNames() {
        String task = tasks.fullText().apply(content.lesson(lesson)).replaceAll("\\s+", " ");
        Set<String> names = new HashSet<>(RequiredMethods.of(content.lab(lesson).orElseThrow()));
        declarations().stream()
                .filter(each -> each.isMethod() && task.contains(each.signature()))
                .forEach(each -> names.addAll(each.names()));
        return names;
    }

    List<ParsedInput> requiredMethods() {
        Set<String> names = requiredNames();
        return declarations().stream()
                .filter(each -> each.isMethod() && names.containsAll(each.names()))
                .toList();
    }

    /**
     * Puts this lesson's task as a comment above the code, replacing the task of another stage of the project. The first two lines are
     * reserved for a submission's header.
     */
    String withTask(String code) {
        String rules = tasks.rules().apply(Translator.current().lesson(content.lesson(lesson)));
        Page task = Page.builder()
                .markdown(replacePlaceholders(rules))
                .gap()
                .line(Span.plain("/task shows this task with your values and your last result."))
                .build();
        String comment = new PageWriter(new DisplayMode(
                        DisplayMode.Colours.OFF, DisplayMode.Symbols.GLYPHS, DisplayMode.Redrawing.IN_PLACE))
                .text(task, WIDTH - 3)
                .lines()
                .map(line -> ("// " + line).stripTrailing() + "\n")
                .collect(Collectors.joining());
        return "// " + lesson + "\n//\n" + comment + END_OF_TASK + "\n\n" + withoutTask(code);
    }

    /** Replaces placeholders by {@code $app} in commands and {@code given("app")} in Java, as the file outlives an attempt's values. */
    private static String replacePlaceholders(String task) {
        return task.replaceAll("\"\\$\\{(\\w+)}\"", "given(\"$1\")")
                .replaceAll("\"\\$\\{(\\w+)}", "given(\"$1\") + \"")
                .replaceAll("\\$\\{(\\w+)}", "\\$$1");
    }

    public static String withoutTask(String program) {
        return TASK_COMMENT.matcher(program).replaceFirst("");
    }

    /** The line at which an editor opens, counted from 1: the first TODO, or else the line below the task. */
    public static int lineToEdit(String program) {
        int code = program.length() - withoutTask(program).length();
        return program.substring(0, Math.max(code, program.indexOf("TODO", code)))
                .split("\n", -1)
                .length;
    }
}
