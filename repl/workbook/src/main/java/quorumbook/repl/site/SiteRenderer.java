package quorumbook.repl.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CommonQuestions;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.figure.FigureView;
import quorumbook.repl.page.timeline.Markup;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.site.data.ExampleOutputs;
import quorumbook.repl.site.data.FailureExample;
import quorumbook.repl.site.data.LessonData;
import quorumbook.repl.workbook.html.Markdown;
import quorumbook.repl.workbook.html.ReferencePage;
import quorumbook.repl.workbook.search.SearchIndex;
import quorumbook.repl.workbook.web.RecordedRun;
import tools.jackson.databind.json.JsonMapper;

/** Renders every file of a site in memory. */
public final class SiteRenderer {
    private final Site site;
    private final SortedMap<String, String> files = new TreeMap<>();

    /** @param lesson the lesson of the example {@code failure}; the first lesson if there is no example */
    public record FrontPage(Location location, LessonId lesson, Optional<FailureExample.Shown> failure) {}

    public record Reference(Location location, ReferencePage content) {}

    private SiteRenderer(Site site) {
        this.site = site;
    }

    /** The text of each file, by its path below the site's root. */
    public static SortedMap<String, String> render(Site site, Path home) throws IOException {
        SiteRenderer renderer = new SiteRenderer(site);
        renderer.addAssets(Timeline.class, "picture.css");
        renderer.addAssets(FailurePage.class, "failure.css", "failure.js");
        renderer.addAssets(FigureView.class, "figure.css", "figure.js");
        renderer.addAssets(RecordedRun.class, "web.css", "web.js");
        renderer.addAssets(Markdown.class, "book.css");
        renderer.addAssets(Site.class, "site.css", "run.css", "run.js", "site.js", "search.js");
        List<CommonQuestions.Entry> questions = CommonQuestions.in(home);
        for (String language : site.languages()) {
            try (Translator.Scope ignored =
                    site.content().languages().load(language).selectForThread()) {
                renderer.addPages(questions);
            }
        }
        return renderer.files;
    }

    private void addAssets(Class<?> owner, String... names) throws IOException {
        for (String name : names) {
            try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name))) {
                String text = new String(in.readAllBytes(), UTF_8);
                // A page at file:// cannot load modules. A strict-mode block keeps names local, as a module does.
                files.put("assets/" + name, name.endsWith(".js") ? "'use strict';\n{\n" + text + "}\n" : text);
            }
        }
    }

    private void addPages(List<CommonQuestions.Entry> commonQuestions) {
        site.lessons().forEach(this::addLesson);
        Location questions = at("questions.html");
        Location glossary = at("glossary.html");
        add(
                questions,
                "questions",
                new Reference(questions, ReferencePage.questions(questions.links(), commonQuestions)));
        add(
                glossary,
                "glossary",
                new Reference(
                        glossary,
                        ReferencePage.glossary(
                                glossary.links(), id -> site.outputsOf(id).values())));
        add(at("search.html"), "search", at("search.html"));
        add(at("index.html"), "front", frontPage(at("index.html")));
        // Write the index as a script instead of JSON, because a page at file:// cannot call fetch().
        String index = JsonMapper.shared().writeValueAsString(SearchIndex.of(site.content(), Translator.current()));
        files.put(at("search-index.js").file(), "globalThis.searchIndex = " + index + ";\n");
    }

    private void addLesson(Lesson english) {
        ExampleOutputs outputs = site.outputsOf(english.id());
        Lesson lesson = Translator.current().lesson(english).filledWith(outputs.values());
        Location location = at(Location.pathOf(lesson.id()));
        Location runLocation = at("runs/" + lesson.id() + ".html");
        Optional<RecordedRun> run = new LessonData(english)
                .demo()
                .map(RecordedRun::of)
                .filter(recorded -> !recorded.stages().isEmpty());
        String script = site.given(lesson.id())
                .fill(Translator.current()
                        .comments(site.content().demoScript(lesson.id()).orElse("")));
        run.ifPresent(recorded -> add(runLocation, "run", RunPage.of(runLocation, lesson.title(), recorded, script)));
        LessonPage page =
                LessonPage.of(location, lesson, outputs.examples(), run.map(any -> location.to(runLocation.path())));
        add(location, "lesson", page);
    }

    private FrontPage frontPage(Location location) {
        return site.lessons().stream()
                .map(lesson -> new FrontPage(
                        location, lesson.id(), new FailureExample(site.content(), new LessonData(lesson)).shown()))
                .filter(page -> page.failure().isPresent())
                .findFirst()
                .orElse(new FrontPage(location, site.syllabus().first(), Optional.empty()));
    }

    private Location at(String path) {
        return new Location(site, Translator.current().language(), path);
    }

    private void add(Location location, String template, Object model) {
        files.put(location.file(), Templates.render("site/" + template + ".jte", model, Markup::escaped));
    }
}
