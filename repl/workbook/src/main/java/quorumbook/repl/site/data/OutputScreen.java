package quorumbook.repl.site.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;

/** Collects the output of an example, and formats it in each language as a terminal of 80 columns does. Thread-safe. */
final class OutputScreen implements Screen {
    private static final int MAX_LINES = 60;

    private final PageWriter writer = new PageWriter(DisplayMode.plain());
    private final List<Supplier<String>> pieces = new ArrayList<>();
    private boolean isLineUnfinished;

    @Override
    public synchronized void show(Page page) {
        String lineEnd = isLineUnfinished ? "\n" : "";
        pieces.add(() -> lineEnd + writer.text(page, DisplayMode.UNKNOWN_COLUMNS));
        isLineUnfinished = false;
    }

    @Override
    public synchronized void stream(Stream stream, String text) {
        pieces.add(() -> Translator.current().value(text));
        isLineUnfinished = text.isEmpty() ? isLineUnfinished : !text.endsWith("\n");
    }

    @Override
    public void showEvent(Page page) {
        show(page);
    }

    @Override
    public void busy(String phase) {}

    @Override
    public void idle() {}

    @Override
    public Optional<String> ask(String prompt) {
        return Optional.empty();
    }

    /** Grows with each piece of output. */
    synchronized int size() {
        return pieces.size();
    }

    /** Removes the output so far, and returns its lines in English and in each of the languages in which they differ. */
    synchronized Map<String, List<String>> take(List<Translator> languages) {
        List<String> english = lines(Translator.ENGLISH);
        Map<String, List<String>> output = new TreeMap<>(Map.of(Translator.ENGLISH.language(), english));
        for (Translator language : languages) {
            List<String> lines = lines(language);
            if (!lines.equals(english)) {
                output.put(language.language(), lines);
            }
        }
        pieces.clear();
        isLineUnfinished = false;
        return output;
    }

    private List<String> lines(Translator language) {
        try (Translator.Scope ignored = language.selectForThread()) {
            StringBuilder text = new StringBuilder();
            pieces.forEach(piece -> text.append(piece.get()));
            List<String> lines = new ArrayList<>(text.toString()
                    .stripTrailing()
                    .lines()
                    .map(String::stripTrailing)
                    .dropWhile(String::isEmpty)
                    .toList());
            if (lines.size() > MAX_LINES) {
                lines.subList(MAX_LINES / 2, lines.size() - MAX_LINES / 2).clear();
                lines.add(MAX_LINES / 2, "…");
            }
            return lines;
        }
    }
}
