package quorumbook.repl.site;

import java.util.ArrayList;
import java.util.List;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import tools.jackson.databind.json.JsonMapper;

/** The texts of one language, section by section. The browser searches for substrings, so Chinese needs no word list. */
final class SearchIndex {
    private final List<Section> sections = new ArrayList<>();

    /** @param address relative to the language's folder */
    record Section(String address, String page, String heading, String text) {}

    /** Hints and quiz questions are left out, so that a result gives nothing away. */
    void add(Lesson lesson, LessonPage page) {
        String path = page.location().path();
        int number = 0;
        StringBuilder text = new StringBuilder(lesson.id().name());
        for (Block block : lesson.blocks()) {
            if (block instanceof Block.Prose prose) {
                List<String> pieces = Markdown.textsAroundHeadings(prose.markdown());
                text.append(' ').append(pieces.get(0));
                for (String piece : pieces.subList(1, pieces.size())) {
                    add(path, page, number++, text.toString());
                    text = new StringBuilder(piece);
                }
            } else if (block instanceof Block.Run run) {
                text.append(' ').append(run.source());
            } else if (block instanceof Block.Predict predict) {
                text.append(' ').append(Markdown.text(predict.question()));
            }
        }
        add(path, page, number, text.toString());
    }

    private void add(String path, LessonPage page, int number, String text) {
        sections.add(
                number == 0
                        ? new Section(path, page.title(), "", text)
                        : new Section(
                                path + "#" + Markdown.sectionId(number),
                                page.title(),
                                page.headings().get(number - 1),
                                text));
    }

    void add(ReferencePage page) {
        Site site = page.location().site();
        for (ReferencePage.Entry entry : page.entries()) {
            String text = entry.text().isEmpty() ? site.title(entry.lessons().get(0)) : entry.text();
            sections.add(new Section(page.location().path() + "#" + entry.id(), entry.title(), "", text));
        }
    }

    /** A script and not JSON, because a page at {@code file://} cannot fetch. */
    String script() {
        return "const searchIndex = " + JsonMapper.shared().writeValueAsString(sections) + ";\n";
    }
}
