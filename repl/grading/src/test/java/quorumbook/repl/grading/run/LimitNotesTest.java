package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import quorumbook.repl.i18n.Translator;

class LimitNotesTest {
    private final Translator chinese = new Translator(
            "zh",
            Map.of(
                    "limit: time (stopped after {0} s: {1})",
                    "{0} 秒后停止：{1}",
                    "limit: time (the submission was ended after {0} s)",
                    "{0} 秒后结束",
                    "limit: {0}",
                    "限制：{0}",
                    "took more memory than it may",
                    "内存过多"),
            Map.of());

    @Test
    void aStoredNoteGetsItsTemplateBack() {
        assertThat(shown("limit: time (stopped after 10 s: while (true) {)")).isEqualTo("10 秒后停止：while (true) {");
        assertThat(shown("limit: time (the submission was ended after 300 s)")).isEqualTo("300 秒后结束");
        assertThat(shown("limit: memory (took more memory than it may)")).isEqualTo("限制：memory (内存过多)");
    }

    @Test
    void aNoteThatTheSubmissionCannotGetStaysAsItWasStored() {
        assertThat(shown("limit: time (stopped after 7 s: run())")).isEqualTo("limit: time (stopped after 7 s: run())");
    }

    private String shown(String stored) {
        return chinese.text(
                LimitNotes.translatable(stored, "// time limit: 5 s\n  while (true) {\n}\n", Limits.defaults()));
    }
}
