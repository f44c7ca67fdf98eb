package quorumbook.repl.page.timeline;

/** Escapes untrusted text for HTML and SVG, so that a browser displays it and never interprets it as markup. */
public final class Markup {
    private Markup() {}

    /** Escapes the text for use in an element's content or in a quoted attribute. */
    public static String escaped(String text) {
        StringBuilder safe = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(c -> {
            switch (c) {
                case '&' -> safe.append("&amp;");
                case '<' -> safe.append("&lt;");
                case '>' -> safe.append("&gt;");
                case '"' -> safe.append("&quot;");
                case '\'' -> safe.append("&#39;");
                default -> safe.append(isSafeToDisplay(c) ? Character.toString(c) : "\ufffd");
            }
        });
        return safe.toString();
    }

    /** False for invisible characters and for those that change the writing direction, because they could disguise the text. */
    private static boolean isSafeToDisplay(int c) {
        return c == '\n'
                || c == '\t'
                || switch (Character.getType(c)) {
                    case Character.CONTROL, Character.SURROGATE, Character.UNASSIGNED -> false;
                    // Many editors and tools treat these two as line breaks.
                    case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
                    case Character.FORMAT -> c == 0x200c || c == 0x200d;
                    default -> true;
                };
    }
}
