package quorumbook.repl.workbook.web;

import java.util.List;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders a lesson's Markdown. HTML in it stays text, and an image becomes a link, so the page fetches nothing. */
final class LessonHtml {
    private final Parser parser =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private final HtmlRenderer renderer = HtmlRenderer.builder()
            .extensions(List.of(TablesExtension.create()))
            .escapeHtml(true)
            .sanitizeUrls(true)
            .softbreak(" ")
            .attributeProviderFactory(context -> (node, tag, attributes) -> {
                if (node instanceof Link) {
                    attributes.put("target", "_blank");
                    attributes.put("rel", "noreferrer");
                }
            })
            .build();

    private String lastMarkdown = "";
    private String lastHtml = "";

    synchronized String of(String markdown) {
        if (!markdown.equals(lastMarkdown)) {
            Node document = parser.parse(markdown);
            document.accept(new ImagesToLinks());
            lastHtml = renderer.render(document);
            lastMarkdown = markdown;
        }
        return lastHtml;
    }

    private static final class ImagesToLinks extends AbstractVisitor {
        @Override
        public void visit(Image image) {
            visitChildren(image);
            Link link = new Link(image.getDestination(), image.getTitle());
            while (image.getFirstChild() != null) {
                link.appendChild(image.getFirstChild());
            }
            image.insertAfter(link);
            image.unlink();
        }
    }
}
