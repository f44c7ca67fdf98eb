package quorumbook.lessons.figure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses the text of a {@code figure} block: the title, the state at the start, and the steps. */
public final class FigureParser {
    private static final Pattern STEP = Pattern.compile("(\\d{1,3})\\.(?: +(.*))?");
    private static final int MIN_STEPS = 2;
    private static final int MAX_STEPS = 9;

    private final StatementParser statements;
    private final List<Scene> scenes = new ArrayList<>(List.of(new Scene("")));
    private final List<Mistake> mistakes = new ArrayList<>();
    private String title = "";

    /** @param figure empty if there is a mistake */
    public record Result(Optional<Figure> figure, List<Mistake> mistakes) {}

    /** @param line 0 is the line that opens the fence */
    public record Mistake(int line, String description, String correction) {}

    private FigureParser(Figure.Kind kind) {
        this.statements = new StatementParser(kind);
    }

    public static Result parse(String kindWord, String text) {
        for (Figure.Kind kind : Figure.Kind.values()) {
            if (kind.word().equals(kindWord)) {
                return new FigureParser(kind).parse(kind, text.lines().toList());
            }
        }
        List<String> kinds =
                Stream.of(Figure.Kind.values()).map(Figure.Kind::word).toList();
        String description =
                kindWord.isEmpty() ? "the figure has no kind" : "'" + kindWord + "' is not a kind of figure";
        return new Result(
                Optional.empty(),
                List.of(new Mistake(0, description, "```figure and one of: " + String.join(", ", kinds))));
    }

    private Result parse(Figure.Kind kind, List<String> lines) {
        for (int index = 0; index < lines.size(); index++) {
            try {
                read(lines.get(index).replace('\t', ' ').stripTrailing());
            } catch (FigureMistake mistake) {
                mistakes.add(new Mistake(index + 1, String.valueOf(mistake.getMessage()), mistake.correction()));
            }
        }
        int steps = scenes.size() - 1;
        List<String> names = statements.names();
        if (steps < MIN_STEPS || steps > MAX_STEPS) {
            mistakes.add(new Mistake(
                    0,
                    "the figure has too %s steps: %d".formatted(steps < MIN_STEPS ? "few" : "many", steps),
                    "three to seven steps, each a line such as '1. The client connects.'"));
        }
        if (names.isEmpty() && mistakes.isEmpty()) {
            mistakes.add(
                    new Mistake(0, "the figure has nothing to draw", "rows below the title: NAME [status]: content"));
        }
        if (!mistakes.isEmpty()) {
            return new Result(Optional.empty(), List.copyOf(mistakes));
        }
        List<Figure.Frame> frames = IntStream.rangeClosed(1, steps)
                .mapToObj(step -> scenes.get(step).frame(scenes.get(step - 1), names))
                .toList();
        Scene start = scenes.get(0);
        return new Result(Optional.of(new Figure(kind, title, start.frame(start, names), frames)), List.of());
    }

    private void read(String line) throws FigureMistake {
        Matcher step = STEP.matcher(line.strip());
        Scene scene = scenes.get(scenes.size() - 1);
        if (line.isEmpty()) {
            return;
        }
        if (step.matches()) {
            scenes.add(scene.next(step.group(2) == null ? "" : step.group(2)));
            checkStep(step);
        } else if (title.isEmpty() && scenes.size() == 1) {
            title = line.strip();
        } else if (scenes.size() > 1 && !line.startsWith(" ")) {
            throw new FigureMistake(
                    "this line is neither a step nor indented below one",
                    "keep a caption on one line, and indent the changes below it");
        } else {
            statements.apply(line.strip(), scene);
        }
    }

    private void checkStep(Matcher step) throws FigureMistake {
        int expected = scenes.size() - 1;
        if (title.isEmpty() && expected == 1) {
            throw new FigureMistake("the figure has no title", "a line of plain text before all others");
        }
        if (Integer.parseInt(step.group(1)) != expected) {
            throw new FigureMistake("step " + expected + " has the number " + step.group(1), expected + ".");
        }
        if (step.group(2) == null) {
            throw new FigureMistake("step " + expected + " has no caption", "a sentence after its number");
        }
    }
}
