package quorumbook.repl.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.workbook.program.Starter;

/**
 * Adapts a lesson's task, as Markdown, for a reader who has only a source file. Leaves out how to try a program at the prompt, and adds the
 * questions and SQL tables that the lesson has shown earlier. Uses code spans and punctuation, so it works in any language.
 *
 * @param lesson in the current language
 * @param methods the names of the methods that the learner has to write
 */
public record TaskText(Lesson lesson, String solutionClass, String testClass, List<String> methods) {
    public static final Starter.TaskExtractors FOR_STARTERS =
            new Starter.TaskExtractors(each -> Reading.task(each).plainText(), TaskText::withoutCheckDetails);

    /** Text that mentions the prompt is recognised by this phrase or its translation. An untranslated paragraph has the English phrase. */
    private static final String PROMPT = "the prompt";

    private static final Pattern MARKDOWN_BLOCK = Pattern.compile("(?ms)^```.*?^```$|\\S.*?(?=\n\\s*\n|\\z)");
    private static final Pattern LIST_ITEM = Pattern.compile("(?s)(\\s*(?:[-*]|\\d+\\.) +|)(.*)");
    private static final Pattern SENTENCE = endingWith("[.!?](?=\\s)|[\\u3002\\uFF01\\uFF1F]");
    private static final Pattern CLAUSE = endingWith("[;\\uFF1B]");
    private static final Pattern TABLE_STATEMENT =
            Pattern.compile("\"((?:CREATE TABLE|INSERT INTO) (\\w+)[^\"?\\\\]*)\"");

    private static Pattern endingWith(String punctuation) {
        return Pattern.compile("(?s)(?:`[^`]*+`|\\w++|.)+?(?:" + punctuation + "|\\z)\\s*");
    }

    /** The task without the details of its check, for the file that {@code /edit} opens. */
    static String withoutCheckDetails(Lesson lesson) {
        return joined(parts(withoutHeading(lesson)));
    }

    public String markdown() {
        String task = withoutHeading(lesson);
        List<String> parts = new ArrayList<>(List.of(whereToWrite()));
        if (!sql().isEmpty()) {
            parts.add("```sql\n" + String.join(";\n", sql()) + ";\n```");
        }
        parts.addAll(parts(task));
        lesson.predictions().stream()
                .filter(question -> !task.contains(question.question().strip()))
                .map(TaskText::withAnswerLine)
                .forEach(parts::add);
        Reading.details(lesson).ifPresent(details -> parts.addAll(parts(details)));
        return joined(parts).replace("`/check`", code(testClass));
    }

    private static String withoutHeading(Lesson lesson) {
        return Reading.task(lesson).translatedText().replaceFirst("^#.*", "");
    }

    private static List<String> parts(String markdown) {
        String[] sections = markdown.split("\n(?=## )");
        return IntStream.range(0, sections.length)
                .filter(at -> at == 0 || matches(MARKDOWN_BLOCK, sections[at]).noneMatch(TaskText::isTableOfCommands))
                .mapToObj(at -> sections[at])
                .flatMap(section -> matches(MARKDOWN_BLOCK, section))
                .map(part -> adapted(part.strip()))
                .toList();
    }

    private static String joined(List<String> parts) {
        return parts.stream().filter(Predicate.not(String::isBlank)).collect(Collectors.joining("\n\n"));
    }

    /** The statements with which the lesson's examples create and fill the tables that the task names. */
    public List<String> sql() {
        String task = Reading.task(lesson).translatedText();
        return lesson.runs().stream()
                .flatMap(run -> TABLE_STATEMENT.matcher(run.source()).results())
                .filter(statement ->
                        task.contains(code(statement.group(2))) || task.contains("`" + statement.group(2) + "("))
                .map(statement -> statement.group(1))
                .toList();
    }

    /**
     * The question with the comment that answers it. A last paragraph that ends in a colon is dropped, because it introduces an example.
     */
    private static String withAnswerLine(Block.Predict question) {
        return question.question().strip().replaceFirst("\n\n.*[:\\uFF1A]$", "") + "\n\n"
                + code(SolutionFiles.COMMAND_PREFIX + " /predict " + question.id() + " …");
    }

    private static String adapted(String part) {
        if (part.startsWith("```")) {
            return part.startsWith("```command") && part.lines().anyMatch(TaskText::isPromptCommand) ? "" : part;
        }
        if (part.startsWith("|")) {
            return isTableOfCommands(part) ? "" : part;
        }
        return Stream.of(part.split("\n(?=\\s*(?:[-*]|\\d+\\.) )"))
                .map(paragraph -> adaptedParagraph(paragraph))
                .filter(Predicate.not(String::isBlank))
                .collect(Collectors.joining("\n"));
    }

    /**
     * Removes the text about the prompt. If the first sentence is about the prompt, the whole paragraph is dropped, except in a list item,
     * where a requirement may follow.
     */
    private static String adaptedParagraph(String paragraph) {
        Matcher item = LIST_ITEM.matcher(paragraph);
        String marker = item.matches() ? item.group(1) : "";
        // A zk command may be part of the task, so it is left out only if the paragraph also refers to the prompt in
        // another way.
        Predicate<String> isLeftOut =
                clause -> needsPrompt(clause) || (clause.contains("`zk ") && needsPrompt(paragraph));
        List<String> sentences = matches(SENTENCE, paragraph.substring(marker.length()))
                .map(sentence -> sentence.contains("`/edit`") ? " " : cut(sentence, isLeftOut))
                .toList();
        String text = String.join("", sentences).strip();
        return text.isEmpty() || (marker.isEmpty() && sentences.get(0).isEmpty()) ? "" : marker + text;
    }

    /** Ends the sentence before the first clause that is to be left out. */
    private static String cut(String sentence, Predicate<String> isLeftOut) {
        String kept = matches(CLAUSE, sentence).takeWhile(isLeftOut.negate()).collect(Collectors.joining());
        return kept.equals(sentence)
                ? kept
                : kept.replaceFirst(";\\s*$", ". ").replaceFirst("\\uFF1B\\s*$", Character.toString(0x3002));
    }

    private String whereToWrite() {
        List<String> names = methods.stream().map(TaskText::code).toList();
        String all = names.size() < 2
                ? String.join("", names)
                : Message.of(
                        "{0} and {1}",
                        String.join(", ", names.subList(0, names.size() - 1)), names.get(names.size() - 1));
        return Translator.current()
                .text(
                        names.isEmpty()
                                ? Message.of("Write your code in {0}.", code(solutionClass))
                                : Message.of("Complete {0} in {1}.", all, code(solutionClass)));
    }

    private static boolean isTableOfCommands(String part) {
        return part.startsWith("|") && part.lines().skip(2).allMatch(TaskText::needsPrompt);
    }

    private static boolean needsPrompt(String text) {
        return text.contains("Ctrl-C")
                || Stream.of(PROMPT, Translator.current().text(PROMPT)).anyMatch(text.replace('\n', ' ')::contains)
                || CodeSpans.in(text).anyMatch(TaskText::isPromptCommand);
    }

    /**
     * Whether the command works only at the prompt. Commands that a hand-in saves also work as comments in a class. An IDE has its own
     * equivalents of /edit and /check.
     */
    private static boolean isPromptCommand(String line) {
        return Command.ofInput(line)
                .filter(command -> !command.isSaved() && !line.equals("/check") && !line.equals("/edit"))
                .isPresent();
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
