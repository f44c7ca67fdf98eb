package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;

/** A workbook with real servers as processes, whose prompt is the test's thread. */
abstract class WorkbookWithPage {
    static final Path HOME = Path.of(System.getProperty("quorumbook.home"));
    static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    /** With an answer it counts as attended, as a terminal does. */
    final CapturingScreen screen = new CapturingScreen("unused");

    AppContext app;
    Workbook workbook;

    PromptConversation dialogue;
    URI address;

    @BeforeEach
    void startWorkbook() {
        app = AppContext.begin(new Places(HOME, folder, folder), RuntimeChoice.PROCESSES);
        workbook = Workbook.inMemory(app, CourseContent.in(HOME), screen, () -> 1);

        dialogue = new PromptConversation(workbook);
    }

    @AfterEach
    void endWorkbook() {
        dialogue.close();
        workbook.close();
        app.close();
    }

    void type(String text) {
        assertThat(dialogue.submitAll(text)).as(screen::text).isEqualTo(InputResult.DONE);
    }

    void openPage() {
        type("/web --no-open");
        address = URI.create(Pattern.compile("http://127\\S+")
                .matcher(screen.text())
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group());
    }

    /** Does what an idle prompt does with a click, and returns the command. */
    String runClick() throws InterruptedException {
        String command = takeClick();
        type(command);
        return command;
    }

    String takeClick() throws InterruptedException {
        return Eventually.look(PATIENCE, dialogue.remoteCommands().orElseThrow()::take, Optional::isPresent)
                .value()
                .orElseThrow();
    }

    HttpResponse<String> get(URI uri) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    CompletableFuture<HttpResponse<String>> click(String form) {
        return post("action", form);
    }

    CompletableFuture<HttpResponse<String>> post(String path, String body) {
        return HTTP.sendAsync(
                HttpRequest.newBuilder(address.resolve(path))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Waits until the page's HTML has all of these. */
    String awaitPage(String... texts) throws InterruptedException {
        String html = Eventually.look(
                        PATIENCE,
                        Duration.ofMillis(100),
                        () -> get(address).body(),
                        page -> Stream.of(texts).allMatch(page::contains))
                .last()
                .orElse("");
        assertThat(html).contains(texts);
        return html;
    }
}
