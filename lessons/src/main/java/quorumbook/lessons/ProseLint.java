package quorumbook.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/** Checks with a full Markdown parser that a site such as GitHub shows the same blocks as the workbook. Warns of discouraged words. */
final class ProseLint extends AbstractVisitor {
    private static final Pattern DISCOURAGED_WORDS =
            Pattern.compile("\\b(simply|just|obviously)\\b", Pattern.CASE_INSENSITIVE);

    private final Path file;
    private final Node document;
    private final Set<Integer> unmatchedFenceLines;
    private final List<Problem> problems = new ArrayList<>();
    private final TextContentRenderer plainText = TextContentRenderer.builder().build();

    ProseLint(Path file, List<String> lines, LessonFile lessonFile) {
        this.file = file;
        this.unmatchedFenceLines = new TreeSet<>();
        for (LessonFile.Piece piece : lessonFile.pieces()) {
            if (piece instanceof LessonFile.Fence) {
                unmatchedFenceLines.add(piece.line());
            }
        }
        Parser parser = Parser.builder()
                .extensions(List.of(TablesExtension.create()))
                .includeSourceSpans(IncludeSourceSpans.BLOCKS)
                .build();
        document = parser.parse(String.join("\n", withoutFrontMatter(lines, lessonFile)));
    }

    void addTo(List<Problem> all) {
        document.accept(this);
        for (int line : unmatchedFenceLines) {
            all.add(Problem.error(
                    file,
                    line,
                    "Markdown does not see a block here (HTML around it?)",
                    "a blank line before the block"));
        }
        all.addAll(problems);
    }

    @Override
    public void visit(FencedCodeBlock fence) {
        int line = line(fence);
        if (!unmatchedFenceLines.remove(line) && fence.getInfo().strip().contains(" ")) {
            problems.add(Problem.error(
                    file,
                    line,
                    "'" + fence.getInfo() + "' is inside a list or a quote",
                    "begin it at the left margin"));
        }
    }

    @Override
    public void visit(Paragraph paragraph) {
        String text = plainText.render(paragraph);
        Matcher discouraged = DISCOURAGED_WORDS.matcher(text);
        if (discouraged.find()) {
            problems.add(Problem.warning(
                    file,
                    line(paragraph),
                    "'" + discouraged.group() + "' tells who is stuck that it is easy",
                    "take the word out"));
        }
    }

    private static int line(Node node) {
        return node.getSourceSpans().get(0).getLineIndex() + 1;
    }

    /** Replaces the front matter with blank lines, so that line numbers stay the same. */
    private static List<String> withoutFrontMatter(List<String> lines, LessonFile lessonFile) {
        List<String> body = new ArrayList<>(lines);
        int first =
                lessonFile.pieces().isEmpty() ? 0 : lessonFile.pieces().get(0).line();
        for (int i = 0; i < first - 1; i++) {
            body.set(i, "");
        }
        return body;
    }
}
