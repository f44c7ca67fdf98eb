package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.page.timeline.Browser;
import tools.jackson.databind.json.JsonMapper;

/** Keys, clicks and waits on the live page. */
public interface PageActions {
    Path PICTURES = Path.of("target", "web");
    int CTRL = 2;
    Map<String, Integer> KEY_CODES = Map.of(
            "ArrowUp", 38, "Enter", 13, "Escape", 27, "ArrowLeft", 37, "ArrowRight", 39, "ArrowDown", 40, "Tab", 9);

    Browser browser();

    default Map<String, ?> window(int width, int height) {
        return Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false);
    }

    default void await(String condition) throws InterruptedException {
        boolean holds = Eventually.look(
                        WorkbookWithPage.PATIENCE,
                        Duration.ofMillis(100),
                        () -> browser().value("!!(" + condition + ")").asBoolean(),
                        is -> is)
                .satisfied();
        assertThat(holds).as(() -> condition + " on\n" + text("body")).isTrue();
    }

    default void awaitText(String selector, String text) throws InterruptedException {
        await(element(selector) + "?.textContent.includes("
                + JsonMapper.shared().writeValueAsString(text) + ")");
    }

    default String text(String selector) {
        return browser().value(element(selector) + ".innerText").asString();
    }

    default String element(String selector) {
        return "document.querySelector(" + JsonMapper.shared().writeValueAsString(selector) + ")";
    }

    /** The place and size of the lesson and the prompt, which leave the rest to the editor or the cluster. */
    default String placesOfPanels() {
        return browser()
                .value(
                        "JSON.stringify([...document.querySelectorAll('#lesson, #console')].map(panel => panel.getBoundingClientRect()))")
                .asString();
    }

    /** Clicks with the mouse, so the element must be visible and on top. */
    default void clickOn(String selector) {
        clickOn(selector, 1);
    }

    /** @param count 2 for the second click of a double click */
    default void clickOn(String selector, int count) {
        // The page scrolls in the frames after an update, so a position that is read at once may be outdated by the
        // click.
        var box = browser().value("""
                (async () => {
                  for (let before, equalFrames = 0; ; await new Promise(requestAnimationFrame)) {
                    const target = %s;
                    target.scrollIntoView({block: 'nearest'});
                    const box = JSON.stringify(target.getBoundingClientRect());
                    equalFrames = box === before ? equalFrames + 1 : 0;
                    if (equalFrames === 3) return JSON.parse(box);
                    before = box;
                  }
                })()""".formatted(element(selector)));
        double x = box.get("x").asDouble() + box.get("width").asDouble() / 2;
        double y = box.get("y").asDouble() + box.get("height").asDouble() / 2;
        for (String type : List.of("mousePressed", "mouseReleased")) {
            browser()
                    .ask(
                            "Input.dispatchMouseEvent",
                            Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", count));
        }
    }

    /** Clicks the main button for as long as it scrolls or steps through a figure. */
    default void readOn() throws InterruptedException {
        browser()
                .ask(
                        "Emulation.setEmulatedMedia",
                        Map.of("features", List.of(Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
        await("!('busy' in heading.dataset)");
        while (!nextOfMainButton().equals("offer")) {
            clickOn("#main");
        }
    }

    private String nextOfMainButton() throws InterruptedException {
        browser()
                .value(
                        "window.isDrawn = false; requestAnimationFrame(() => requestAnimationFrame(() => isDrawn = true))");
        await("isDrawn");
        return browser().value("document.body.dataset.next").asString();
    }

    default void reload() throws InterruptedException {
        browser().navigateBy(() -> browser().ask("Page.reload", Map.of()));
        await("document.body?.dataset.mode === 'live'");
    }

    /** Replaces the editor's text, as a paste does. */
    default void write(String text) {
        // A tooltip may cover the middle of the editor.
        clickOn("#editor .cm-line");
        press("a", CTRL);
        insert(text);
    }

    default void insert(String text) {
        browser().ask("Input.insertText", Map.of("text", text));
    }

    default void press(String key) {
        press(key, 0);
    }

    default void press(String key, int modifiers) {
        int code =
                key.length() == 1 ? Character.toUpperCase(key.charAt(0)) : Objects.requireNonNull(KEY_CODES.get(key));
        String text = key.equals("Enter") ? "\r" : "";
        browser()
                .ask(
                        "Input.dispatchKeyEvent",
                        Map.of(
                                "type",
                                "keyDown",
                                "key",
                                key,
                                "windowsVirtualKeyCode",
                                code,
                                "text",
                                text,
                                "modifiers",
                                modifiers));
        browser().ask("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key, "windowsVirtualKeyCode", code));
    }

    /** Keeps screenshots of both colour schemes in {@code target/web}; the page must fit each window. */
    default void assertFitsAProjector(String name) throws IOException {
        picture(name + "-dark", "dark", 1920, 1080);
        picture(name, "light", 1280, 720);
    }

    default void picture(String name, String scheme, int width, int height) throws IOException {
        browser().prefer(scheme);
        browser().ask("Emulation.setDeviceMetricsOverride", window(width, height));
        browser().picture(PICTURES.resolve(name + ".png"));
        assertThat(browser().value("document.documentElement.scrollWidth").asInt())
                .isEqualTo(width);
        assertThat(browser().value("document.documentElement.scrollHeight").asInt())
                .isEqualTo(height);
    }
}
