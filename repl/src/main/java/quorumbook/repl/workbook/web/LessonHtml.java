package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.figure.FigureView;

/** Renders a lesson's Markdown and figures. HTML in them stays text, and an image becomes a link, so the page fetches nothing. */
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

    private Page lastPage = Page.empty();
    private String lastHtml = "";

    synchronized String of(Page page) {
        if (!page.equals(lastPage)) {
            lastHtml = page.parts().stream().map(this::of).collect(Collectors.joining());
            lastPage = page;
        }
        return lastHtml;
    }

    private String of(Part part) {
        if (part instanceof Part.Drawing drawing) {
            FigureView view =
                    FigureView.of(drawing.figure(), caption -> of(caption).replaceAll("</?p>", ""));
            return Templates.render("figure/view.jte", view);
        }
        return part instanceof Part.Markdown markdown ? of(markdown.source()) : "";
    }

    String of(String markdown) {
        Node document = parser.parse(markdown);
        document.accept(new ImagesToLinks());
        return renderer.render(document);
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
