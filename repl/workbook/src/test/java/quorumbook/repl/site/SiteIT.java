package quorumbook.repl.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.timeline.Browser;
import quorumbook.repl.workbook.search.LessonSearch;
import quorumbook.repl.workbook.search.SearchIndex;
import quorumbook.repl.workbook.search.SearchQueries;
import tools.jackson.databind.json.JsonMapper;

/** The built-in course's site in Chromium, from {@code file://}. */
class SiteIT {
    private static final int DESKTOP = 1280;
    private static final int PHONE = 375;
    private static final String ELECTION = "zookeeper/later-election.html";
    private static final Map<String, Integer> KEY_CODES = Map.of("Enter", 13, "ArrowLeft", 37, "ArrowRight", 39);

    @TempDir
    static Path folder;

    private static Browser browser;
    private static Map<String, String> files;
    private static URI root;

    @BeforeAll
    static void writeSiteAndStartBrowser() throws Exception {
        browser = Browser.need("site", folder);
        Places places = Places.ofThisUser();
        files = SiteRenderer.render(Site.of(CourseContent.in(places.home()), places, Optional.empty()), places.home());
        new SiteFolder(folder.resolve("a site")).write(files);
        root = folder.resolve("a site").toUri();
    }

    @AfterAll
    static void endBrowser() throws InterruptedException {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void noScriptFailedAndNoRequestLeftTheFolder() {
        assertThat(browser.heard("Runtime.exceptionThrown")).isEmpty();
        assertThat(browser.heard("Log.entryAdded")).isEmpty();
        assertThat(browser.heard("Network.requestWillBeSent"))
                .extracting(sent -> sent.get("request").get("url").asString())
                .allMatch(url -> url.startsWith(root.toString()) || url.startsWith("data:"));
    }

    @Test
    void everyPageFitsAPhoneAndEveryLinkHasItsTarget() throws InterruptedException {
        Set<String> links = new HashSet<>();
        Set<String> targets = new HashSet<>();
        for (String page :
                files.keySet().stream().filter(name -> name.endsWith(".html")).toList()) {
            open(page, PHONE);
            assertThat(browser.value("document.documentElement.scrollWidth").asInt())
                    .as(page)
                    .isLessThanOrEqualTo(PHONE);
            links.addAll(each("a, iframe, form[action]", "each.href ?? each.src ?? each.action"));
            targets.add(root + page);
            each("[id]", "each.id").forEach(id -> targets.add(root + page + "#" + id));
            if (page.endsWith("search.html")) {
                browser.value(
                                "searchIndex.lessons.flatMap(lesson => lesson.passages.map(each => new URL("
                                        + "`lessons/${lesson.id}.html${each.section ? '#section-' + each.section : ''}`, location).href))")
                        .forEach(address -> links.add(address.asString()));
            }
        }
        links.removeIf(link -> link.startsWith("https://") || link.startsWith("http://"));
        assertThat(links).hasSizeGreaterThan(files.size());
        links.removeAll(targets);
        assertThat(links).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"index.html", "zh/index.html"})
    void theFrontPageOpensAtTheFirstStepOfTheWrongCounterWithItsButtonsInSight(String page) throws Exception {
        open(page, DESKTOP);
        assertThat(each(".failure .controls button", "each.getBoundingClientRect().bottom <= innerHeight"))
                .containsExactly("true", "true", "true");
        assertThat(each(".failure .controls input", "each.value")).containsExactly("0");
        assertThat(texts(".failure .source [aria-current]"))
                .singleElement()
                .asString()
                .contains("zk.getData(");

        press("ArrowRight");

        assertThat(texts(".failure .source [aria-current]"))
                .singleElement()
                .asString()
                .contains("zk.setData(");
    }

    @Test
    void playTakesARecordedRunToItsEndAndChangesTheCaption() throws InterruptedException {
        open("runs/kafka/high-watermark.html", DESKTOP);
        List<String> captions = texts("#captions p");
        assertThat(texts("#captions [aria-current]")).containsExactly(captions.get(0));

        browser.value("play.click()");

        assertThat(Eventually.holds(
                        Duration.ofSeconds(120), () -> texts("#mode, #play").equals(List.of("▶ Play", "The end"))))
                .isTrue();
        assertThat(texts("#captions [aria-current]")).containsExactly(captions.get(captions.size() - 1));
    }

    @Test
    void aRecordedElectionIsSteppedThroughByKeyboard() throws Exception {
        open("runs/" + ELECTION, PHONE);
        assertThat(texts(".servers .title span")).singleElement().asString().contains("zk5", "4 of 5 running");

        stepUntil("document.querySelector('#zk5.off') && document.querySelectorAll('.ballot').length === 3");
        stepUntil("document.querySelector('#zk3.leading')");
    }

    @Test
    void theRecordedRunsOfKafkaShowTheIsrAndTheHighWatermark() throws Exception {
        open("runs/kafka/min-in-sync.html", DESKTOP);
        assertThat(texts(".tag.degraded")).containsExactly("ISR 2 of 3");
        stepUntil("document.querySelector('#events .current')?.textContent.includes('the ISR shrank')");

        open("runs/kafka/high-watermark.html", DESKTOP);
        stepUntil("document.querySelector('.tag.degraded')");
        List<String> behind = texts(".replica small");
        stepUntil("document.body.dataset.mode === 'live'");
        assertThat(texts(".replica small")).hasSize(3).isNotEqualTo(behind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void searchGivesTheResultsOfThePrompt(String language) throws InterruptedException {
        CourseContent content = CourseContent.in(Places.ofThisUser().home()).withLanguage(language);
        LessonSearch prompt = new LessonSearch(SearchIndex.of(content, content.translator()));
        open(language.equals("en") ? "search.html" : "zh/search.html", DESKTOP);

        for (String query : SearchQueries.of(content)) {
            LessonSearch.Results expected = prompt.find(query);
            browser.value("query.value = %s; query.dispatchEvent(new Event('input'))"
                    .formatted(JsonMapper.shared().writeValueAsString(query)));

            assertThat(each("#count", "String(each.textContent === each.dataset.textUnknown)"))
                    .as(query)
                    .containsExactly(String.valueOf(expected.isUnknownError()));
            assertThat(texts("#results .entry > strong"))
                    .as(query)
                    .isEqualTo(expected.entries().stream()
                            .map(entry -> String.join(", ", entry.terms()))
                            .toList());
            assertThat(each("#results > li > a", "each.getAttribute('href')"))
                    .as(query)
                    .isEqualTo(expected.hits().stream()
                            .map(hit -> Location.pathOf(hit.lesson())
                                    + (hit.passage().section() == 0
                                            ? ""
                                            : "#section-" + hit.passage().section()))
                            .toList());
        }
    }

    @Test
    void theResultsAreThereAfterGoingBack() throws InterruptedException {
        open("search.html?q=%3Cqqq+zzz%3D%28%3E", DESKTOP);
        assertThat(texts("#count")).singleElement().asString().startsWith("Nothing was found");
        browser.value("query.select()");
        browser.ask("Input.insertText", Map.of("text", "acks"));
        List<String> results = texts("#results > li");
        open("lessons/kafka/acks.html", DESKTOP);

        browser.back();

        assertThat(results).isNotEmpty();
        assertThat(Eventually.holds(
                        Duration.ofSeconds(30), () -> texts("#results > li").equals(results)))
                .isTrue();
    }

    @Test
    void aPredictionIsKeptAndAnOptionExplainsItself() throws InterruptedException {
        open("lessons/kafka/min-in-sync.html", DESKTOP);
        assertThat(each("[data-question=slow-follower] input", "each.value"))
                .containsExactly("immediate", "delayed", "rejected");
        browser.value("document.querySelector('input[value=rejected]').click()");
        browser.value("document.querySelector('[data-question=slow-follower] button').click()");
        open("index.html", DESKTOP);
        open("lessons/kafka/min-in-sync.html", DESKTOP);
        assertThat(visible(".locked code")).containsExactly("/predict slow-follower rejected");
        assertThat(visible(".quiz details p, .hints p")).isEmpty();

        browser.value("document.querySelector('.quiz .wrong summary').focus()");
        press("Enter");

        assertThat(visible(".quiz details p")).singleElement().asString().startsWith("✗");
    }

    @ParameterizedTest
    @CsvSource({
        "kafka/n-minus-one, writes-min-1, yes no, no no no no",
        "kafka/n-minus-one, lost, many, 12",
        "zookeeper/sessions, gone-after, soon, 2.5 s",
        "zookeeper/node-kinds, left-after-close, all, ephemeral persistent-sequential",
        "kafka/topics-and-order, moving-keys, nobody, none"
    })
    void aTypedPredictionIsLockedInOnlyIfItIsPossible(
            String lesson, String question, String impossible, String possible) throws InterruptedException {
        open("lessons/" + lesson + ".html", DESKTOP);
        String form = "[data-question=" + question + "]";
        for (String answer : List.of(impossible, possible)) {
            assertThat(visible(form + " .locked")).isEmpty();
            browser.value("document.querySelector('%s input').select()".formatted(form));
            browser.ask("Input.insertText", Map.of("text", answer));
            press("Enter");
        }

        assertThat(visible(form + " .locked code")).containsExactly("/predict " + question + " " + possible);
    }

    @Test
    void anUngradedPredictionRevealsItsResultOnceItIsLockedIn() throws Exception {
        Path course = folder.resolve("course");
        Files.createDirectories(course.resolve("shop"));
        Files.writeString(course.resolve("syllabus.yaml"), "tracks: [{name: shop, title: Shop, lessons: [a]}]");
        Files.writeString(course.resolve("shop/a.md"), "---\ntitle: A\n---\nText.\n\n" + SiteOfACourseTest.UNGRADED);
        Places places = new Places(Places.ofThisUser().home(), folder.resolve("data"), folder.resolve("state"));
        Site site = Site.of(CourseContent.of(places, Optional.of(course)), places, Optional.empty());
        new SiteFolder(Path.of(root).resolve("shop")).write(SiteRenderer.render(site, places.home()));
        open("shop/lessons/shop/a.html", DESKTOP);
        assertThat(visible(".locked p")).isEmpty();

        browser.value(
                "document.querySelector('.prediction input').click(); document.querySelector('.prediction button').click()");

        assertThat(visible(".locked p"))
                .satisfiesExactly(
                        verdict -> assertThat(verdict).startsWith("✗").endsWith("ZooKeeper creates no parents."),
                        result ->
                                assertThat(result).startsWith("The result: no").endsWith("It has no parent."));
    }

    @Test
    void darkModeAndPrintHaveTheirOwnStyle() throws InterruptedException {
        open("lessons/" + ELECTION, DESKTOP);
        List<String> light = each("body", "getComputedStyle(each).backgroundColor");

        browser.prefer("dark");
        assertThat(each("body", "getComputedStyle(each).backgroundColor")).isNotEqualTo(light);

        browser.ask("Emulation.setEmulatedMedia", Map.of("media", "print"));
        assertThat(visible("nav, iframe, .hints")).isEmpty();
        assertThat(visible(".example .output")).isNotEmpty();
    }

    private static void open(String page, int width) throws InterruptedException {
        browser.prefer("light");
        browser.open(
                URI.create(root + page),
                Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
    }

    private static void stepUntil(String condition) throws InterruptedException {
        String frame = "document.getElementById('stage').dataset.shown + document.body.dataset.mode";
        while (!browser.value("Boolean(" + condition + ")").asBoolean()) {
            assertThat(browser.value("document.body.dataset.mode").asString())
                    .as("the run ended before " + condition)
                    .isEqualTo("frozen");
            String before = browser.value(frame).asString();
            press("ArrowRight");
            assertThat(Eventually.holds(
                            Duration.ofSeconds(30),
                            () -> !browser.value(frame).asString().equals(before)))
                    .isTrue();
        }
    }

    private static void press(String key) {
        int code = KEY_CODES.getOrDefault(key, 0);
        String text = key.equals("Enter") ? "\r" : "";
        browser.ask(
                "Input.dispatchKeyEvent",
                Map.of("type", "keyDown", "key", key, "windowsVirtualKeyCode", code, "text", text));
        browser.ask("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key, "windowsVirtualKeyCode", code));
    }

    private static List<String> texts(String selector) {
        return each(selector, "each.textContent.trim()");
    }

    private static List<String> visible(String selector) {
        return each(selector, "each.checkVisibility() ? each.textContent.trim() || each.tagName : ''").stream()
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static List<String> each(String selector, String expression) {
        return browser.value("[...document.querySelectorAll('%s')].map(each => %s)".formatted(selector, expression))
                .valueStream()
                .map(value -> value.asString())
                .toList();
    }
}
