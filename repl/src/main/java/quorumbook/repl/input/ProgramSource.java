package quorumbook.repl.input;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A program's text, in which single declarations can be added, replaced and removed. All other lines stay as they are. */
public final class ProgramSource {
    private final String text;
    private final InputReader reader;
    private final List<String> lines;
    private final List<Placed> placed = new ArrayList<>();

    /** An input in the lines from {@code start} to before {@code end}, counted from 0. */
    private record Placed(ParsedInput input, int start, int end) {}

    public ProgramSource(String text, InputReader reader) {
        this.text = text;
        this.reader = reader;
        this.lines = text.lines().toList();
        for (InputReader.Input each : reader.numbered(text)) {
            ParsedInput input = ParsedInput.of(each.text());
            int end = Math.min(
                    lines.size(),
                    each.line() + (int) each.text().stripTrailing().lines().count());
            placed.add(new Placed(
                    input, Math.max(0, end - (int) input.text().lines().count()), end));
        }
        placed.sort(Comparator.comparingInt(Placed::start));
    }

    public String text() {
        return text;
    }

    public List<ParsedInput> inputs() {
        return placed.stream().map(Placed::input).toList();
    }

    /** What a check needs. A variable below a statement or a command is one of the {@link #actions}, unless other code uses it. */
    public List<ParsedInput> declarations() {
        List<ParsedInput> all =
                inputs().stream().filter(ParsedInput::isDeclaration).toList();
        List<ParsedInput> leading =
                inputs().stream().takeWhile(ParsedInput::isDeclaration).toList();
        List<ParsedInput> used = ParsedInput.neededBy(
                all.stream().filter(each -> !each.isVariable()).toList(), all);
        return all.stream()
                .filter(each -> !each.isVariable() || leading.contains(each) || used.contains(each))
                .toList();
    }

    /** The other inputs, which run in their order. */
    public List<ParsedInput> actions() {
        return inputs().stream().filter(Predicate.not(declarations()::contains)).toList();
    }

    /** @param line counted from 1 */
    public Optional<ParsedInput> inputAt(int line) {
        return placed.stream()
                .filter(each -> each.start < line && line <= each.end)
                .map(Placed::input)
                .findFirst();
    }

    /**
     * The program with that declaration in place of its earlier versions, or else added.
     *
     * @param comments the lines to put above it, below those of the earlier version
     * @param alsoReplaced selects further declarations that it replaces
     */
    public ProgramSource with(ParsedInput declaration, List<String> comments, Predicate<ParsedInput> alsoReplaced) {
        List<Placed> old = matching(each ->
                each.isDeclaration() && (declaration.keys().containsAll(each.keys()) || alsoReplaced.test(each)));
        int place =
                Math.max(old.isEmpty() ? usualPlace(declaration) : old.get(0).start, earliestPlace(declaration, old));
        boolean staysInPlace = !old.isEmpty() && place == old.get(0).start;
        List<String> above =
                old.isEmpty() ? List.of() : lines.subList(startOfComments(lines, old.get(0).start), old.get(0).start);
        List<String> result = linesWithout(old, 0, place);
        // Comments at the very top are the task.
        boolean movesComments = !staysInPlace && !old.isEmpty() && above.size() < old.get(0).start;
        if (movesComments) {
            int first = old.get(0).start - above.size();
            result.subList(lines.get(first - 1).isBlank() ? first - 1 : first, old.get(0).start)
                    .clear();
        }
        if (!staysInPlace && !result.isEmpty() && !result.get(result.size() - 1).isBlank()) {
            result.add("");
        }
        result.addAll(movesComments ? above : List.of());
        comments.stream().filter(line -> !above.contains(line)).forEach(result::add);
        result.add(declaration.terminated());
        List<String> rest = linesWithout(old, place, lines.size());
        if (!staysInPlace
                && !rest.isEmpty()
                && !rest.get(0).isBlank()
                && !rest.get(0).startsWith("import ")) {
            result.add("");
        }
        result.addAll(rest);
        return of(result);
    }

    /** Imports go to the top, a variable before its first use, and the rest after the last declaration. */
    private int usualPlace(ParsedInput declaration) {
        List<Placed> declared = matching(ParsedInput::isDeclaration);
        return matching(each -> declaration.isImport() || (declaration.isVariable() && each.needs(declaration)))
                .stream()
                .map(each -> startOfComments(lines, each.start))
                .findFirst()
                .orElse(declared.isEmpty() ? lines.size() : declared.get(declared.size() - 1).end);
    }

    /** JShell accepts few forward references, except to a method without overloads. Of two implementations of a method, a check calls the later one. */
    private int earliestPlace(ParsedInput declaration, List<Placed> replaced) {
        Set<String> methods = declaration.methods();
        List<ParsedInput> needed = declaration.isVariable()
                ? ParsedInput.neededBy(List.of(declaration), declarations())
                : declarations().stream()
                        .filter(each -> declaration.needs(each)
                                && (!each.isMethod() || inputs().stream().anyMatch(each::overloads)))
                        .toList();
        return matching(each -> needed.contains(each)
                        || declaration.redefines(each)
                        || (!(declaration.isMethod() && each.isMethod())
                                && !Collections.disjoint(each.methods(), methods)))
                .stream()
                .filter(each -> !replaced.contains(each))
                .mapToInt(Placed::end)
                .max()
                .orElse(0);
    }

    public ProgramSource without(Predicate<ParsedInput> removed) {
        return matching(removed).isEmpty() ? this : of(linesWithout(matching(removed), 0, lines.size()));
    }

    /** Applies a change to each input. An input that becomes empty leaves blank lines, so that line numbers stay. */
    public ProgramSource map(Function<ParsedInput, String> change) {
        List<String> result = new ArrayList<>(lines);
        for (Placed each : placed) {
            String changed = change.apply(each.input);
            if (!changed.equals(each.input.text())) {
                Iterator<String> next = changed.lines().iterator();
                result.subList(each.start, each.end).replaceAll(old -> next.hasNext() ? next.next() : "");
            }
        }
        return result.equals(lines) ? this : of(result);
    }

    /** The comment lines above a declaration in a text. Empty if the text does not have it. */
    public static List<String> commentsAbove(ParsedInput declaration, String text) {
        List<String> before = text.substring(0, text.lastIndexOf('\n', text.indexOf(declaration.text())) + 1)
                .lines()
                .toList();
        int end = before.size();
        while (end > 0 && before.get(end - 1).isBlank()) {
            end--;
        }
        int start = startOfComments(before, end);
        return start == end ? List.of() : before.subList(start, before.size());
    }

    private static int startOfComments(List<String> lines, int end) {
        int start = end;
        for (int line = end - 1; line >= 0 && lines.get(line).matches("\\s*(?://(?!//)|/?\\*).*"); line--) {
            JavaOutline outline = JavaOutline.of(String.join("\n", lines.subList(line, end)));
            start = outline.hasCode() || outline.isOpen() ? start : line;
        }
        return start;
    }

    private List<Placed> matching(Predicate<ParsedInput> wanted) {
        return placed.stream().filter(each -> wanted.test(each.input)).toList();
    }

    private List<String> linesWithout(List<Placed> removed, int from, int to) {
        return IntStream.range(from, to)
                .filter(line -> removed.stream().noneMatch(each -> each.start <= line && line < endOf(each)))
                .mapToObj(lines::get)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** A declaration that lacks a brace runs on into the next ones, so its indentation decides where it ends. */
    private int endOf(Placed each) {
        if (!each.input.isUnclosed()) {
            return each.end;
        }
        return IntStream.range(each.start + 1, lines.size())
                .filter(line -> lines.get(line).matches("[^\\s{].*"))
                .map(line -> lines.get(line).startsWith("}") ? line + 1 : line)
                .findFirst()
                .orElse(lines.size());
    }

    private ProgramSource of(List<String> changed) {
        return new ProgramSource(String.join("\n", changed).stripTrailing() + "\n", reader);
    }
}
