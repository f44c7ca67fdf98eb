package quorumbook.repl.grading.report;

import java.util.ArrayList;
import java.util.List;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** Splits a hint's Markdown into spans of text and of code. All other Markdown formatting is dropped. */
public final class HintSpans extends AbstractVisitor {
    private static final Parser PARSER = Parser.builder().build();

    private final List<Span> spans = new ArrayList<>();

    public record Span(String text, boolean isCode) {}

    private HintSpans() {}

    public static List<Span> of(String hint) {
        HintSpans visitor = new HintSpans();
        PARSER.parse(hint).accept(visitor);
        return visitor.spans;
    }

    @Override
    public void visit(Text text) {
        spans.add(new Span(text.getLiteral(), false));
    }

    @Override
    public void visit(Code code) {
        spans.add(new Span(code.getLiteral(), true));
    }

    @Override
    public void visit(SoftLineBreak end) {
        spans.add(new Span(" ", false));
    }

    @Override
    public void visit(HardLineBreak end) {
        spans.add(new Span(" ", false));
    }
}
