package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.search.LessonSearch;
import quorumbook.repl.workbook.search.SearchIndex;

@Isolated("the prompt's language is that of all threads")
class LanguageCommandTest extends AtThePrompt {
    @AfterEach
    void backToEnglish() {
        Translator.ENGLISH.select();
    }

    @Test
    void switchingKeepsTheAttemptAndThePlaceInTheLesson() {
        dialogue.submit("/next");
        AttemptSession session = workbook.session();
        String english = workbook.lesson().reading().page().plainText();

        assertThat(dialogue.submit("/language 中文")).isEqualTo(InputResult.DONE);
        assertThat(dialogue.submit("/language xx")).isEqualTo(InputResult.FAILED);
        assertThat(Translator.current().language()).isEqualTo("zh");
        dialogue.submit("/language en");

        assertThat(workbook.session()).isSameAs(session);
        assertThat(workbook.lesson().reading().page().plainText()).isEqualTo(english);
    }

    @Test
    void searchFindsTranslatedAndEnglishWords() {
        LessonId tree = LessonId.of("zookeeper/tree");
        String title = workbook.content().title(tree);
        new Translator("zh", Map.of(title, "一棵树"), Map.of()).select();

        for (String words : List.of("棵树", title)) {
            assertThat(new LessonSearch(SearchIndex.of(workbook.content(), Translator.current()))
                            .find(words)
                            .hits())
                    .map(LessonSearch.Hit::lesson)
                    .contains(tree);
        }
    }
}
