package quorumbook.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one {@code quiz} block: optional header lines, the question, and a task list of options with a quoted explanation each. */
final class QuestionParser {
    private static final List<String> HEADER_KEYS = List.of("recording", "fails", "shows");
    private static final Pattern HEADER = Pattern.compile("([a-z]+): +(\\S.*)");
    private static final Pattern OPTION = Pattern.compile("[-*] +\\[([ xX]?)] *(.*)");

    private final Path file;
    private final LessonFile.Fence fence;
    private final List<String> lines;
    private final List<Problem> problems = new ArrayList<>();

    /** @param question empty if there is a problem, because a learner could not answer an invalid question */
    record Result(Optional<Question> question, List<Problem> problems) {}

    private QuestionParser(Path file, LessonFile.Fence fence) {
        this.file = file;
        this.fence = fence;
        this.lines = fence.text().lines().toList();
    }

    static Result parse(Path file, LessonFile.Fence fence) {
        QuestionParser parser = new QuestionParser(file, fence);
        Question question = parser.question();
        return new Result(
                parser.problems.isEmpty() ? Optional.of(question) : Optional.empty(), List.copyOf(parser.problems));
    }

    static boolean hasOptions(LessonFile.Fence fence) {
        return fence.text().lines().anyMatch(OPTION.asMatchPredicate());
    }

    private Question question() {
        int textFrom = 0;
        while (textFrom < lines.size() && HEADER.matcher(lines.get(textFrom)).matches()) {
            textFrom++;
        }
        int optionsFrom = nextOption(textFrom);
        String text = String.join("\n", lines.subList(textFrom, optionsFrom)).strip();
        Question question =
                new Question(FenceInfo.name(fence), text, options(optionsFrom), header(textFrom), fence.line());
        if (text.lines().filter(line -> line.startsWith("```")).count() % 2 == 1) {
            error(-1, "the code in this question ends the block", "four backticks around the question: ````quiz");
        } else {
            checkParts(question);
        }
        return question;
    }

    private void checkParts(Question question) {
        if (!LessonId.isWord(question.id())) {
            error(-1, "this question has no valid id", "lower case letters, digits and '-': quiz lost-update");
        }
        if (question.text().isEmpty()) {
            error(-1, "this question asks nothing", "write the question above its options");
        }
        int count = question.options().size();
        long rightCount =
                question.options().stream().filter(Question.Option::isRight).count();
        if (count < 2 || count > Question.MAX_OPTIONS) {
            error(
                    -1,
                    "a question needs 2 to %d options, and this one has %d".formatted(Question.MAX_OPTIONS, count),
                    "begin each option with '- [ ] ' at the left margin, and the right one with '- [x] '");
        } else if (rightCount != 1) {
            error(-1, rightCount + " options are marked as right", "mark exactly one with '- [x] '");
        }
    }

    private Optional<Question.RecordedFailure> header(int end) {
        Map<String, String> values = new HashMap<>();
        for (int at = 0; at < end; at++) {
            String[] entry = lines.get(at).split(":", 2);
            values.put(entry[0], entry[1].strip());
            if (!HEADER_KEYS.contains(entry[0])) {
                error(at, "'" + entry[0] + ":' means nothing in a question", "one of " + HEADER_KEYS);
            }
        }
        if (end > 0 && !values.keySet().containsAll(HEADER_KEYS)) {
            error(
                    0,
                    "a question about a recording needs three lines",
                    "recording: WRONG-ANSWER, fails: CHECK, shows: TEXT OF THE FAILURE");
        }
        return Optional.ofNullable(values.get("recording"))
                .map(answer -> new Question.RecordedFailure(
                        answer, values.getOrDefault("fails", ""), values.getOrDefault("shows", "")));
    }

    private List<Question.Option> options(int from) {
        List<Question.Option> options = new ArrayList<>();
        for (int at = from; at < lines.size(); at = nextOption(at + 1)) {
            options.add(option(at, nextOption(at + 1)));
        }
        return options;
    }

    private int nextOption(int from) {
        int at = from;
        while (at < lines.size() && !OPTION.matcher(lines.get(at)).matches()) {
            at++;
        }
        return at;
    }

    private Question.Option option(int from, int to) {
        Matcher first = Optional.of(OPTION.matcher(lines.get(from)))
                .filter(Matcher::matches)
                .orElseThrow();
        StringBuilder text = new StringBuilder(first.group(2));
        StringBuilder explanation = new StringBuilder();
        for (String line : lines.subList(from + 1, to)) {
            String strippedLine = line.strip();
            if (strippedLine.startsWith(">") || !explanation.isEmpty()) {
                explanation.append(' ').append(strippedLine.replaceFirst("^> *", ""));
            } else {
                text.append(' ').append(strippedLine);
            }
        }
        Question.Option option =
                new Question.Option(oneLine(text), first.group(1).equalsIgnoreCase("x"), oneLine(explanation));
        if (option.text().isEmpty()) {
            error(from, "this option is empty", "write it after the brackets");
        } else if (option.explanation().isEmpty()) {
            error(from, "this option has no explanation", "add a line below it: '  > Why it is right or wrong.'");
        }
        return option;
    }

    private static String oneLine(StringBuilder text) {
        return text.toString().strip().replaceAll(" +", " ");
    }

    /** Reports a problem at the line with this index in the block. The index -1 is the opening fence. */
    private void error(int index, String description, String correction) {
        problems.add(Problem.error(file, fence.line() + 1 + index, description, correction));
    }
}
