package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.page.Span;

class PieceTest {
    @Test
    void anIdStaysAsItMustBeTypedEvenIfItIsAlsoATranslatedWord() {
        try (Translator.Scope ignored = new Translator("de", Map.of("lost", "verloren"), Map.of()).selectForThread()) {
            assertThat(html(Span.code("lost"))).contains(">lost<");
            assertThat(html(Span.plain("lost"))).contains(">verloren<");
        }
    }

    private static String html(Span span) {
        return Templates.render("web/pieces.jte", Piece.of(span));
    }
}
