package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.lessons.Block;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.figure.Figure;
import quorumbook.lessons.figure.FigureParser;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.workbook.html.Markdown;

class LessonHtmlTest {
    private final Markdown markdown =
            new LessonHtml(CourseContent.in(WorkbookWithPage.HOME)).markdown(LessonId.of("zookeeper/tree"));

    @Test
    void markdownIsRenderedButHtmlScriptsAndImagesAreNot() {
        String html = markdown.html(
                "**bold** <b onclick=x>raw</b> [link](javascript:x) ![plan](https://example.org/plan.png)\n\n<script>x</script>");

        assertThat(html)
                .contains("<strong>bold</strong>", "&lt;b onclick", "&lt;script&gt;", ">plan</a>")
                .doesNotContain("<b ", "<script", "<img", "javascript:");
    }

    @Test
    void aFigureHasAllItsStepsAndItsTextsStayText() {
        Figure figure = FigureParser.parse("lanes", """
                        <i>title
                        <u>a
                        b
                        1. A **first** <script>x</script>
                           <u>a -> b: <img src=x>
                        2. Second.
                           b [<s>down]
                        """).figure().orElseThrow();

        String html = LessonHtml.of(new Block.Figure(figure, 1), markdown);

        assertThat(html)
                .containsSubsequence("<strong>first</strong>", "&lt;u&gt;a sends a message to b", "Second.")
                .doesNotContain("<i>title", "<u>", "<script", "<img", "<s>");
    }
}
