package quorumbook.repl.page.look;

import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Span;

/** A piece of text in one style. */
public record Run(Ink ink, String text) {
    static Run plain(String text) {
        return new Run(Ink.PLAIN, text);
    }

    static Run of(Span span, Look look) {
        Translator translator = Translator.current();
        String text = span.tone().isCode() ? translator.value(span.text()) : translator.text(span.text());
        return new Run(Ink.of(span.tone()), look.words(Harmless.inLine(text)));
    }
}
