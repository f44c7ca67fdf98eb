package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.RuntimeChoice;

/** What {@code /web} does to the workbook's own process and prompt. */
class WebPromptIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    @Test
    void aClickIsEchoedAtThePromptAndAHalfTypedLineReturnsWithItsCursor() throws Exception {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed: no click was run in a terminal");
        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES)) {
            see(tmux, "first-steps> ");
            see(tmux.enter("/goto tree"), "zk1 standalone");
            URI address = openPage(tmux);
            see(tmux.type("zk create /hlf").press("Left", "Left"), "tree> zk create /hlf");
            click(address, "pause");
            assertThat(see(tmux, "zk1 paused  ")).contains("tree> /pause zk1\n");
            click(address, "resume");
            see(tmux, "zk1 resumed  ");
            see(tmux.enter("a"), "Created /half");

            see(tmux.type("dropped").press("C-c").enter("6 * 7"), "42");
            Path saved = folder.resolve("saved.jsh");
            tmux.enter("/save " + saved).enter("/exit");
            assertThat(Eventually.holds(PATIENCE, tmux::hasEnded)).isTrue();
            assertThat(Files.readAllLines(saved)).containsSubsequence("/pause zk1", "/resume zk1", "zk create /half");
        }
    }

    @Test
    void thePageStopsAnInputAndItsCommandsWaitForNoPager() throws Exception {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed: no click was run in a terminal");
        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES)) {
            see(tmux, "first-steps> ");
            URI address = openPage(tmux);
            see(
                    tmux.resize(80, 12)
                            .enter("{ System.out.println(\"wait\" + \"ing\"); new CountDownLatch(1).await(); }"),
                    "waiting");

            post(address.resolve("stop"), "");
            String place = Pattern.compile("data-place=\"(.*?)\"")
                    .matcher(HttpClient.newHttpClient()
                            .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            post(address.resolve("input?kind=clicked&place=" + place), "/lessons");
            see(tmux, "marks the core path");
        }
    }

    static URI openPage(Tmux tmux) throws InterruptedException {
        return URI.create(Pattern.compile("http://127\\S+")
                .matcher(see(tmux.resize(80, 24).enter("/web --no-open"), "Keep this terminal open"))
                .results()
                .findFirst()
                .orElseThrow()
                .group());
    }

    private static void click(URI address, String verb) throws InterruptedException {
        post(address.resolve("action"), "attempt=1&server=zk1&verb=" + verb);
    }

    /** Repeats the request until the prompt is idle and takes it. */
    private static void post(URI address, String form) throws InterruptedException {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(address)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        assertThat(Eventually.holds(
                        PATIENCE,
                        () -> client.send(request, HttpResponse.BodyHandlers.discarding())
                                        .statusCode()
                                == 200))
                .isTrue();
    }

    private static String see(Tmux tmux, String text) throws InterruptedException {
        String screen = Eventually.look(
                        PATIENCE,
                        Duration.ofMillis(100),
                        () -> String.join("\n", tmux.screen()) + " ",
                        all -> all.contains(text.strip()))
                .last()
                .orElse("");
        assertThat(screen).contains(text.strip());
        return screen;
    }

    @Test
    void noClassOfTheWebServerIsLoadedBeforeWebIsTyped() throws Exception {
        Path output = folder.resolve("output");
        Process process = start("/help\n/help web\n/web stop\n/web\n/exit\n", output);
        try {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroy();
        }

        String[] halves = Files.readString(output).split("No page is open", 2);
        assertThat(halves[0].lines())
                .noneMatch(line -> line.matches(".*\\] (io\\.javalin|org\\.eclipse\\.jetty|gg\\.jte|kotlin)\\..*"));
        assertThat(halves[1].lines())
                .anyMatch(line -> line.contains("] io.javalin.Javalin "))
                .anyMatch(line -> line.contains("Open the workbook in a browser"));
        assertThat(process.exitValue()).isZero();
    }

    @Test
    @Tag("ci")
    void withoutAnyInputThePageIsServedUntilItsExit() throws Exception {
        Path output = folder.resolve("output");
        Process process = start("", output, "--web");
        try {
            URI address = URI.create(Eventually.look(
                            PATIENCE, () -> first("(http://127[\\w.:/-]+)\\s", Files.readString(output)), any -> true)
                    .value());
            HttpClient http = HttpClient.newHttpClient();
            String page = http.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
            HttpRequest exit = HttpRequest.newBuilder(
                            address.resolve("input?kind=typed&place=" + first("data-place=\"([^\"]+)", page)))
                    .POST(HttpRequest.BodyPublishers.ofString("/exit"))
                    .build();
            // The server may end before it has replied.
            var unused = http.sendAsync(exit, HttpResponse.BodyHandlers.discarding());

            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isZero();
            assertThat(folder.resolve("data/progress.journal")).content().contains("first-steps");
        } finally {
            process.destroy();
        }
    }

    @Test
    void thePageShowsTheCommentsOfAnExperiment() throws Exception {
        Path experiment = Files.writeString(
                folder.resolve("own.jsh"), "// play zookeeper --servers 1\n\n// Is the tree empty?\nzk ls /\n");
        Path output = folder.resolve("output");
        Process process = start("", output, "play", experiment.toString(), "--web");
        try {
            assertThat(Eventually.holds(PATIENCE, () -> Files.readString(output).contains("The experiment has ended")))
                    .isTrue();
            URI address = URI.create(first("(http://127[\\w.:/-]+)\\s", Files.readString(output)));

            assertThat(HttpClient.newHttpClient()
                            .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("Is the tree empty?");
        } finally {
            process.destroy();
            process.waitFor();
        }
    }

    private static String first(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private Process start(String script, Path output, String... arguments) throws IOException {
        ProcessBuilder workbook = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-verbose:class",
                        "-XX:TieredStopAtLevel=1",
                        "-Dquorumbook.home=" + System.getProperty("quorumbook.home"),
                        "-Dquorumbook.deferWelcome=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "quorumbook.repl.Main")
                .redirectInput(
                        Files.writeString(folder.resolve("script"), script).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        workbook.environment().put("QUORUMBOOK_DATA", folder.resolve("data").toString());
        workbook.environment().put("QUORUMBOOK_STATE", folder.resolve("state").toString());
        workbook.environment().put("QUORUMBOOK_RUNTIME", RuntimeChoice.PROCESSES.word());
        workbook.command().addAll(List.of(arguments));
        // No browser is opened from a remote editor's terminal.
        workbook.environment().put("REMOTE_CONTAINERS", "true");
        workbook.environment().keySet().removeAll(List.of("WSL_DISTRO_NAME", "QUORUMBOOK_PORT"));
        return workbook.start();
    }
}
