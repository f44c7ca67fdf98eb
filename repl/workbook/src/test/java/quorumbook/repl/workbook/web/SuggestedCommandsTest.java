package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Span;

class SuggestedCommandsTest {
    /** As a text that was read from a server or a socket, it is no literal. */
    private final String foreign = String.join(" ", "/wipe", "zk1");

    @Test
    void ourMessagesSuggestTheirCommandsWithTheirArguments() {
        assertThat(SuggestedCommands.in(
                        Span.plain(Texts.of("/goto {0} returns to /shop. Then type /check extended.", "tree"))))
                .containsExactly("/goto tree", "/check extended");
        assertThat(SuggestedCommands.in(Span.command(Texts.of("{0}  or  {1}", "zk ls -R /shop", "/timeline 3"))))
                .containsExactly("zk ls -R /shop", "/timeline 3");
        assertThat(SuggestedCommands.in(Span.plain(Texts.of("/logs {0} 100 shows more lines.", "zk3"))))
                .containsExactly("/logs zk3 100");
    }

    @Test
    void dataAndMessagesOfOthersSuggestNothing() {
        assertThat(List.of(
                        Span.plain(foreign),
                        Span.code(foreign),
                        Span.plain(Texts.of(foreign)),
                        Span.bad(Texts.of("the znode holds {0}", foreign)),
                        Span.command("zk get /a\n" + foreign)))
                .flatMap(Piece::of)
                .noneMatch(Piece::isSuggestion);
    }
}
