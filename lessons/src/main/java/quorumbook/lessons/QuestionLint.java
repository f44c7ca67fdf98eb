package quorumbook.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds flaws that make a well-formed question hard to display, or easy to guess. */
final class QuestionLint {
    private static final int MAX_CODE_LINES = 10;
    private static final int MAX_CODE_COLUMNS = 76;
    private static final int MAX_PERCENT_LONGER = 20;
    private static final int TOLERATED_EXTRA_CHARACTERS = 8;
    private static final Pattern REFERS_TO_OTHER_OPTIONS =
            Pattern.compile("(?i)\\b(all|none|both) of (the above|these)\\b");

    private final Path file;
    private final Question question;
    private final List<Problem> problems = new ArrayList<>();

    private QuestionLint(Path file, Question question) {
        this.file = file;
        this.question = question;
    }

    static List<Problem> of(Path file, Question question) {
        QuestionLint lint = new QuestionLint(file, question);
        lint.checkPlaceholders();
        lint.checkOptions();
        lint.checkLengthOfRightOption();
        lint.checkCode();
        return lint.problems;
    }

    private void checkPlaceholders() {
        String prose = question.code().stream().reduce(question.text(), (text, code) -> text.replace(code, ""));
        if (Stream.concat(
                        Stream.of(prose),
                        question.options().stream().map(option -> option.text() + option.explanation()))
                .anyMatch(text -> text.contains("${"))) {
            error("has a placeholder, but /review asks it without an attempt", "write a fixed example value");
        }
    }

    private void checkOptions() {
        List<Question.Option> options = question.options();
        if (options.stream().map(Question.Option::text).distinct().count() < options.size()) {
            error("has the same option twice", "reword or delete one");
        }
        if (options.stream().map(Question.Option::explanation).distinct().count() < options.size()) {
            warning("has the same explanation twice", "say for each option why it is right or wrong");
        }
        if (options.stream()
                .anyMatch(
                        option -> REFERS_TO_OTHER_OPTIONS.matcher(option.text()).find())) {
            warning("has an option that refers to the others, but they are shuffled", "an option that stands alone");
        }
    }

    private void checkLengthOfRightOption() {
        int rightLength = 0;
        int longestWrong = 0;
        for (Question.Option option : question.options()) {
            if (option.isRight()) {
                rightLength = option.text().length();
            } else {
                longestWrong = Math.max(longestWrong, option.text().length());
            }
        }
        if (rightLength - longestWrong
                > Math.max(TOLERATED_EXTRA_CHARACTERS, longestWrong * MAX_PERCENT_LONGER / 100)) {
            warning(
                    "can be guessed, because the right option is much longer than the others",
                    "options of like length");
        }
    }

    private void checkCode() {
        List<String> code = question.code().stream().flatMap(String::lines).toList();
        if (code.size() > MAX_CODE_LINES || code.stream().anyMatch(line -> line.length() > MAX_CODE_COLUMNS)) {
            warning(
                    "has more code than fits on a screen with its options",
                    "at most %d lines of %d characters; write ... for what you leave out"
                            .formatted(MAX_CODE_LINES, MAX_CODE_COLUMNS));
        }
    }

    private void error(String description, String correction) {
        problems.add(
                Problem.error(file, question.line(), "question '" + question.id() + "' " + description, correction));
    }

    private void warning(String description, String correction) {
        problems.add(
                Problem.warning(file, question.line(), "question '" + question.id() + "' " + description, correction));
    }
}
