package quorumbook.repl.workbook.html;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.input.Language;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.page.look.Lexer;
import quorumbook.repl.page.look.TextStyle;
import quorumbook.repl.page.timeline.Markup;

/**
 * Renders the Markdown of one lesson for one page. HTML in it stays text. A link is kept only if it leads to the web or to a
 * lesson of the course, and an image becomes such a link, so the page fetches nothing.
 */
public final class Markdown {
    private static final List<Extension> TABLES = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(TABLES).build();
    private static final Pattern LESSON = Pattern.compile("(?:\\./|\\.\\./([a-z0-9-]+)/)?([a-z0-9-]+)\\.md(?:#.*)?");

    /** Matches a hyphenated word, such as an option, that fits a narrow column. A browser must not wrap such a word at a hyphen. */
    private static final Pattern NON_WRAPPING_WORD = Pattern.compile("(?=.*-)\\S{1,34}");

    private final LessonLinks links;
    private final String track;
    private final boolean hasPrompt;
    private int sectionCount;

    /** While the section "Try your program" is rendered, the number of its next command block, from 1. Otherwise 0. */
    private int nextTryBlockNumber;

    private final HtmlRenderer renderer = HtmlRenderer.builder()
            .extensions(TABLES)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .softbreak(" ")
            .nodeRendererFactory(context -> new CodeRenderer(context.getWriter()))
            .attributeProviderFactory(context -> (node, tag, attributes) -> {
                if (beginsSection(node)) {
                    attributes.put("id", "section-" + ++sectionCount);
                } else if (node instanceof Link) {
                    attributes.put("rel", "noreferrer");
                }
            })
            .build();

    /** @param track the lesson's track, to which its links are relative */
    public Markdown(LessonLinks links, String track) {
        this(links, track, false);
    }

    /** @param hasPrompt whether the page has an input, into which a button can put a command */
    public Markdown(LessonLinks links, String track, boolean hasPrompt) {
        this.hasPrompt = hasPrompt;
        this.links = links;
        this.track = track;
    }

    public String html(String markdown) {
        Node document = PARSER.parse(markdown);
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                visitChildren(link);
                replace(link, link.getDestination());
            }

            @Override
            public void visit(Image image) {
                visitChildren(image);
                replace(image, image.getDestination());
            }
        });
        return renderer.render(document);
    }

    /** Renders the lesson's section "Try your program", in which each command block has a button that runs the block. */
    public String linesToTry(String markdown) {
        nextTryBlockNumber = 1;
        String html = html(markdown);
        nextTryBlockNumber = 0;
        return html;
    }

    /** Renders one paragraph, without the enclosing {@code <p>} element. */
    public String inline(String markdown) {
        return html(markdown).replace("<p>", "").replace("</p>", "").strip();
    }

    private static boolean beginsSection(Node node) {
        return node instanceof Heading heading && heading.getLevel() == 2 && node.getParent() instanceof Document;
    }

    private void replace(Node old, String destination) {
        Optional<Link> link = address(destination).map(address -> new Link(address, null));
        link.ifPresent(old::insertBefore);
        while (old.getFirstChild() != null) {
            Node child = old.getFirstChild();
            link.ifPresentOrElse(parent -> parent.appendChild(child), () -> old.insertBefore(child));
        }
        old.unlink();
    }

    private Optional<String> address(String destination) {
        Matcher lesson = LESSON.matcher(destination);
        if (lesson.matches()) {
            return LessonId.parse((lesson.group(1) == null ? track : lesson.group(1)) + "/" + lesson.group(2))
                    .filter(links::has)
                    .map(links::to);
        }
        return Optional.of(destination).filter(address -> address.matches("(https?://|mailto:).+"));
    }

    /** The source as HTML, highlighted as at the prompt. */
    public static String code(String language, String source) {
        if (!Set.of("java", "zk", "kafka", "command", "sh").contains(language)) {
            return Markup.escaped(source);
        }
        return (language.equals("java") ? Lexer.JAVA : Lexer.COMMAND)
                .runs(source).stream()
                        .map(styled -> styled.style() == TextStyle.PLAIN
                                ? Markup.escaped(styled.text())
                                : Markup.escaped(styled.text())
                                        .replaceAll(
                                                "[^\n]+", "<span class=\"" + style(styled.style()) + "\">$0</span>"))
                        .collect(Collectors.joining());
    }

    /** Like {@link #code}, with an element for each line, so that a wrapped line keeps its indentation. */
    public static String codeLines(String language, String source) {
        return code(language, source)
                .lines()
                .map(line -> "<span class=\"code-line\" style=\"--indent:%s\">%s</span>"
                        .formatted(line.length() - line.stripLeading().length(), line.isEmpty() ? "<br>" : line))
                .collect(Collectors.joining());
    }

    /** The CSS class in {@code book.css} for that kind of token. */
    public static String style(TextStyle style) {
        return "ink-" + style.name().toLowerCase(Locale.ROOT);
    }

    /** Whether the text is one command line for the prompt. An abbreviated command does not count, as it looks like a path (/app). */
    public static boolean isCommand(String text) {
        boolean isKnown = switch (Language.of(text)) {
            case COMMAND ->
                Command.ofInput(text)
                        .filter(command -> new CommandArguments(text).first().equals("/" + command.word()))
                        .isPresent();
            case ZK, KAFKA, ZK_SERVER -> true;
            case SHELL, JAVA -> false;
        };
        return isKnown && text.lines().count() == 1;
    }

    private final class CodeRenderer implements NodeRenderer {
        private final HtmlWriter writer;

        CodeRenderer(HtmlWriter writer) {
            this.writer = writer;
        }

        @Override
        public Set<Class<? extends Node>> getNodeTypes() {
            return Set.of(FencedCodeBlock.class, Code.class);
        }

        @Override
        public void render(Node node) {
            if (node instanceof Code code) {
                renderInline(code.getLiteral());
            } else {
                renderBlock((FencedCodeBlock) node);
            }
        }

        private void renderInline(String code) {
            writer.tag("code", isCommand(code) ? Map.of("class", "suggestion") : Map.of());
            for (String word : code.split("(?<= )|(?= )", -1)) {
                if (hasPrompt && NON_WRAPPING_WORD.matcher(word).matches()) {
                    writer.raw("<span class=\"one-word\">" + Markup.escaped(word) + "</span>");
                } else {
                    writer.text(word);
                }
            }
            writer.tag("/code");
        }

        private void renderBlock(FencedCodeBlock block) {
            // The tabindex makes the block focusable, so that it can be scrolled with the keyboard.
            writer.raw("<pre tabindex=\"0\"><code>%s</code></pre>\n"
                    .formatted(code(block.getInfo().strip(), block.getLiteral().stripTrailing())));
            String language = block.getInfo().strip();
            boolean beginsWithCommand = !language.equals("sh")
                    && isCommand(block.getLiteral().lines().findFirst().orElse(""));
            if (nextTryBlockNumber > 0 && language.equals("command")) {
                writer.raw(Templates.render("web/stepButton.jte", nextTryBlockNumber++));
            } else if (hasPrompt && (beginsWithCommand || language.equals("command"))) {
                writer.raw(Templates.render("book/templateButton.jte", Texts.of("Copy to the prompt")));
            }
        }
    }
}
