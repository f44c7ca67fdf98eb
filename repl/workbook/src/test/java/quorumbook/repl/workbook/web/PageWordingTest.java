package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.lessons.Block;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.i18n.Translator;

class PageWordingTest {
    private final CourseContent content = CourseContent.in(WorkbookWithPage.HOME);

    @Test
    void whatOnlyATerminalNeedsIsLeftOut() {
        String text =
                "Answer question 1 (`/predict a-b 7`). `/edit` opens the\nfile. Use `/edit zoo.cfg` (a file). Type `/check`.";

        assertThat(PageWording.of(text, PageWording.TASK_BUTTONS))
                .isEqualTo("Answer question 1. Use `/edit zoo.cfg` (a file). Click **Check**.");
        assertThat(PageWording.of("Type `/check`.", Map.of())).isEqualTo("Type `/check`.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void noLessonNamesTheCommandForAFieldOrTheEditor(String language) {
        Translator translator = content.languages().load(language);
        LessonHtml renderer = new LessonHtml(content);
        try (var unused = translator.selectForThread()) {
            for (LessonId id : content.syllabus().lessons()) {
                renderer.of(translator.lesson(content.lesson(id))).forEach((block, html) -> {
                    if (block instanceof Block.Prose) {
                        assertThat(html).as("%s", id).doesNotContain(">/predict", ">/edit<", ">/web<", "<li></li>");
                    }
                });
            }
        }
    }

    @Test
    void aMessageNamesAQuestionByItsLabelExceptInACommand() {
        QuestionNames names = QuestionNames.of(content.lesson(LessonId.of("zookeeper/node-kinds")));

        assertThat(names.replaceIdsIn("left-after-close is wrong: /predict left-after-close x"))
                .isEqualTo("Question 3 is wrong: /predict left-after-close x");
        assertThat(names.replaceIdsIn("You have not answered the question after-plain yet."))
                .isEqualTo("You have not answered Question 2 yet.");
    }
}
