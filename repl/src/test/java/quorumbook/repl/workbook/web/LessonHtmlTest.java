package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LessonHtmlTest {
    @Test
    void markdownIsRenderedButHtmlScriptsAndImagesAreNot() {
        String html = new LessonHtml()
                .of(
                        "**bold** <b onclick=x>raw</b> [link](javascript:x) ![plan](https://example.org/plan.png)\n\n<script>x</script>");

        assertThat(html)
                .contains("<strong>bold</strong>", "&lt;b onclick", "&lt;script&gt;", ">plan</a>")
                .doesNotContain("<b ", "<script", "<img", "javascript:");
    }
}
