package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;
import quorumbook.labs.machine.Platform;
import quorumbook.repl.cli.terminal.ProgressScreen;
import quorumbook.repl.grading.batch.GradeRequest;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;

/** Shows the questions of {@code grade} in the terminal, each with the command that answers it. */
final class GradeQuestions {
    private static final int MAX_GROUPS = 5;
    private static final int MAX_CHOICES = 12;

    private GradeQuestions() {}

    /** Shows the first question of each group. {@code options} are those that a command needs to find the same grades folder. */
    static Page page(List<Question> questions, List<String> options) {
        if (questions.isEmpty()) {
            return Page.empty();
        }
        Page.Builder page = Page.builder()
                .gap()
                .line(Span.strong(
                        "Questions: %d. Their points are not exported until you answer.".formatted(questions.size())));
        List<List<Question>> groups = Question.inGroups(questions);
        for (List<Question> group : groups.subList(0, Math.min(MAX_GROUPS, groups.size()))) {
            Question first = group.get(0);
            page.indented(2, Span.warning("- " + first.text()));
            choices(first).forEach(line -> page.indented(6, Span.plain("    " + line)));
            page.verbatim(
                    Tone.CODE, "  " + command(options, List.of("--answer", first.id() + "=" + first.answerToShow())));
            if (group.size() > 1) {
                page.indented(
                        2,
                        Span.plain(
                                "  %d more of this kind are in the report. To answer all %d at once, write %s before the =."
                                        .formatted(group.size() - 1, group.size(), first.group())));
            }
        }
        if (groups.size() > MAX_GROUPS) {
            page.line(Span.plain("The report has the other questions. With --web, you can answer them there."));
        }
        return page.build();
    }

    private static List<String> choices(Question question) {
        List<String> lines = new ArrayList<>();
        question.choices().stream().limit(MAX_CHOICES).forEach(each -> lines.add(each.value() + ": " + each.meaning()));
        if (question.choices().size() > MAX_CHOICES) {
            lines.add(question.choices().stream()
                    .skip(MAX_CHOICES)
                    .map(Question.Choice::value)
                    .collect(Collectors.joining(", ", "or ", "")));
        }
        return lines;
    }

    private static String command(List<String> options, List<String> answers) {
        return Stream.concat(options.stream(), answers.stream())
                .map(ShellWord::of)
                .collect(Collectors.joining(" ", Platform.LAUNCHER + " grade ", ""));
    }

    /** Asks at the terminal. Empty if the teacher types nothing. */
    static Optional<String> ask(Question question, ProgressScreen screen) {
        screen.idle();
        Page.Builder page = Page.builder().line(Span.strong(question.text()));
        choices(question).forEach(line -> page.indented(4, Span.plain("  " + line)));
        screen.show(page.build());
        return Optional.ofNullable(System.console())
                .map(console -> console.readLine("%s (or Enter to stop): ", question.answerToShow()))
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }

    /** Returns the questions with the command to run instead, which repeats the other arguments of this command. */
    static String explain(
            GradeRequest.UnclearException unclear,
            ParseResult parsed,
            List<Path> submissions,
            List<String> typedAtPrompt) {
        List<String> arguments = new ArrayList<>(parsed.originalArgs());
        arguments.remove("grade");
        arguments.addAll(typedAtPrompt);
        List<String> answers = new ArrayList<>();
        if (unclear.withoutAssignment().isEmpty()) {
            unclear.questions()
                    .forEach(each -> answers.addAll(List.of("--answer", each.id() + "=" + each.answerToShow())));
        } else {
            removeSelection(arguments);
            submissions.stream()
                    .filter(each -> !unclear.withoutAssignment().contains(each))
                    .forEach(other -> arguments.removeIf(
                            each -> each.replaceFirst("[/\\\\]$", "").equals(other.toString())));
            answers.addAll(List.of("--assignment", "NAME"));
        }

        List<String> lines = new ArrayList<>();
        for (Question each : unclear.questions()) {
            lines.add(each.text());
            choices(each).forEach(line -> lines.add("  " + line));
        }
        lines.add("Nothing is written. Put your answer in place of the capitals, and run:");
        lines.add("  " + command(arguments, answers));
        return String.join("\n", lines);
    }

    private static void removeSelection(List<String> arguments) {
        for (int i = arguments.size() - 1; i >= 0; i--) {
            if (arguments.get(i).matches("(?s)--(assignment|exercise)(=.*)?")) {
                arguments
                        .subList(i, arguments.get(i).contains("=") ? i + 1 : i + 2)
                        .clear();
            }
        }
    }
}
