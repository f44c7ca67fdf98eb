package quorumbook.repl.site;

import quorumbook.lessons.LessonId;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.workbook.html.LessonLinks;

/**
 * The location of a page in the site. All addresses are relative and name a file, so the site works in any folder and from {@code file://}.
 * English is at the root, and each other language is in a folder named after its tag.
 *
 * @param path relative to the language's folder
 */
public record Location(Site site, String language, String path) {
    static String pathOf(LessonId lesson) {
        return "lessons/" + lesson + ".html";
    }

    /** The page's path relative to the site's root. */
    String file() {
        return folder(language) + path;
    }

    /** The address of another page in this language. */
    public String to(String page) {
        return "../".repeat(depth(path)) + page;
    }

    public String to(LessonId lesson) {
        return to(pathOf(lesson));
    }

    public LessonLinks links() {
        return new LessonLinks(site.content(), this::to);
    }

    /** The address of this page in another language. */
    public String in(String otherLanguage) {
        return root() + folder(otherLanguage) + path;
    }

    public String asset(String name) {
        return root() + "assets/" + name;
    }

    private String root() {
        return "../".repeat(depth(file()));
    }

    private static String folder(String language) {
        return language.equals(Translator.ENGLISH.language()) ? "" : language + "/";
    }

    private static int depth(String path) {
        return (int) path.chars().filter(character -> character == '/').count();
    }
}
