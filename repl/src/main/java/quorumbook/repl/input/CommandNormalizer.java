package quorumbook.repl.input;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import quorumbook.repl.input.CommandWords.Quoting;
import quorumbook.repl.input.CommandWords.Word;

/** Gives a command plain quotes and spaces, and removes a comment and a semicolon from the end of a tool's command. */
final class CommandNormalizer {
    /** Nobody types a longer command, and the search for closing quotes is quadratic. */
    private static final int LONGEST = 16 << 10;

    private static final int NONE = -1;
    private static final List<String> ZK_COMMANDS_WITH_VALUE = List.of("create", "set", "addauth");
    private static final List<String> ZK_OPTIONS_WITH_VALUE = List.of("-server", "-t", "-v");
    private static final Pattern OPTION_OR_OPERATOR = Pattern.compile("--?[A-Za-z].*|[|<>].*|;");
    private static final Pattern ACL = Pattern.compile("\\w+:.*:\\w*;?|\\$\\{?\\w+}?;?");
    private static final Pattern TAKES_ARGUMENT = Pattern.compile("-.*|\\|?grep|<|>>?");
    private static final Pattern KAFKA_TOOL = Pattern.compile("(?:.*\\|)?" + Language.KAFKA_TOOL);

    private final List<Word> words;
    private final Consumer<Correction> corrections;

    /** The index of a znode's value, which may be any word, such as {@code #1}. */
    private int value = NONE;

    private boolean isValueOptional;

    private CommandNormalizer(String command, Quoting quoting, Consumer<Correction> corrections) {
        this.words = new ArrayList<>(CommandWords.of(command, quoting));
        this.corrections = corrections;
    }

    /**
     * @param command without its here-document
     * @param language {@code ZK} also for a zkCli command without the word {@code zk}
     */
    static String normalize(String command, Language language, Consumer<Correction> corrections) {
        if (command.length() > LONGEST) {
            return command;
        }
        CommandNormalizer line =
                new CommandNormalizer(command, language == Language.ZK ? Quoting.ZK_CLI : Quoting.SHELL, corrections);
        if (language == Language.ZK) {
            line.findValue();
            line.removeComment(0);
            line.removeSemicolon();
        } else if (language == Language.KAFKA || language == Language.ZK_SERVER) {
            line.removeComment(line.tool());
        }
        return line.text();
    }

    private String word(int index) {
        return index >= 0 && index < words.size() ? words.get(index).text() : "";
    }

    /** What {@code echo} prints before the tool is data. */
    private int tool() {
        for (int index = 0; index < words.size(); index++) {
            if (word(index).length() <= ShellLines.LONGEST
                    && KAFKA_TOOL.matcher(word(index)).matches()) {
                return index;
            }
        }
        return 0;
    }

    private void findValue() {
        List<Integer> operands = new ArrayList<>();
        for (int index = word(0).equals("zk") ? 1 : 0; index < words.size(); index++) {
            if (ZK_OPTIONS_WITH_VALUE.contains(word(index))) {
                index++;
            } else if (!word(index).startsWith("-") && !word(index).isEmpty()) {
                operands.add(index);
            }
        }
        if (operands.size() > 2 && ZK_COMMANDS_WITH_VALUE.contains(word(operands.get(0)))) {
            value = operands.get(2);
            isValueOptional = word(operands.get(0)).equals("create");
            joinValue();
        }
    }

    /** A special space between two words of a value is part of the value, as it is for zkCli. */
    private void joinValue() {
        while (value + 1 < words.size()
                && !Typography.isQuote(word(value).charAt(0))
                && !startsComment(word(value))
                && words.get(value + 1).gap().chars().allMatch(each -> Typography.isSpecialSpace((char) each))
                && !mayFollowValue(word(value + 1))) {
            Word first = words.get(value);
            Word second = words.remove(value + 1);
            words.set(value, new Word(first.gap(), first.text() + second.gap() + second.text(), first.corrections()));
        }
    }

    private static boolean mayFollowValue(String word) {
        return word.isEmpty()
                || startsComment(word)
                || OPTION_OR_OPERATOR.matcher(word).matches()
                || ACL.matcher(word).matches();
    }

    private static boolean startsComment(String word) {
        return word.startsWith("#") || word.startsWith("//");
    }

    private void removeComment(int after) {
        for (int index = after + 1; index < words.size(); index++) {
            if (startsComment(word(index)) && isComment(index)) {
                words.subList(index, words.size()).clear();
                corrections.accept(Correction.COMMENTS);
            }
        }
    }

    private boolean isComment(int index) {
        String next = word(index + 1);
        if (index == value) {
            // As a value, it would make the next word an invalid ACL.
            return isValueOptional && !mayFollowValue(next);
        }
        if (word(index).startsWith("#")) {
            return true;
        }
        String before = word(index - 1);
        boolean mayBeArgument = index < value || TAKES_ARGUMENT.matcher(before).matches();
        return !mayBeArgument
                || (word(index).equals("//")
                        && !next.isEmpty()
                        && !OPTION_OR_OPERATOR.matcher(next).matches());
    }

    /** It stays if it is the whole value, or one of several in the value, as in {@code a=1;b=2;}. */
    private void removeSemicolon() {
        int last = words.size() - (word(words.size() - 1).isEmpty() ? 2 : 1);
        String text = word(last);
        if (!text.endsWith(";")) {
            return;
        }
        String rest = text.substring(0, text.length() - 1);
        boolean isQuoted = Typography.isQuote(text.charAt(0));
        boolean isData = isQuoted
                ? rest.length() < 2 || !rest.endsWith(text.substring(0, 1))
                : rest.contains(";") || (last == value && rest.isEmpty());
        if (!isData) {
            Word word = words.get(last);
            words.set(last, new Word(word.gap(), rest, word.corrections()));
            corrections.accept(Correction.SEMICOLONS);
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (Word word : words) {
            String gap = Typography.withPlainSpaces(word.gap());
            if (!gap.equals(word.gap())) {
                corrections.accept(Correction.SPACES);
            }
            word.corrections().forEach(corrections);
            text.append(gap).append(word.text());
        }
        return text.toString();
    }
}
