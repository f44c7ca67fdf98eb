package quorumbook.repl.net.http;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.util.function.UnaryOperator;

/** Renders the templates in {@code src/main/jte}, which escape every value for its place in the HTML. */
public final class Templates {
    private static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(ContentType.Html);

    private Templates() {}

    /** Renders a template that has one parameter. */
    public static String render(String template, Object model) {
        StringOutput output = new StringOutput();
        ENGINE.render(template, model, output);
        return output.toString();
    }

    /** @param escape replaces jte's escaping, so its result must be safe in an element and in a quoted attribute */
    public static String render(String template, Object model, UnaryOperator<String> escape) {
        StringOutput output = new StringOutput();
        ENGINE.render(template, model, new OwaspHtmlTemplateOutput(output) {
            @Override
            public void writeUserContent(String value) {
                writeContent(escape.apply(value));
            }
        });
        return output.toString();
    }
}
