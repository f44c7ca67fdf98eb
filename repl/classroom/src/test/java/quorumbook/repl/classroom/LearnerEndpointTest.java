package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static quorumbook.repl.classroom.Fixtures.TREE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.repl.classroom.learner.ClassroomClient;
import quorumbook.repl.classroom.protocol.Endpoints;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.RefusedException;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.net.tls.Pin;
import quorumbook.repl.net.tls.PinnedTrust;
import quorumbook.repl.testing.Checkout;

/** The teacher's servers over real TLS connections. */
class LearnerEndpointTest {
    @TempDir
    Path folder;

    private LocalClass teacher;

    @BeforeEach
    void start() throws Exception {
        teacher = new LocalClass(folder);
    }

    @AfterEach
    void stop() throws IOException {
        teacher.close();
    }

    private ClassroomClient client(Pin pin, String joinCode) {
        Invitation right = teacher.invitation();
        return new ClassroomClient(new Invitation(right.host(), right.port(), pin, joinCode), Secrets.create());
    }

    private HttpResponse<String> send(String method, String path, String secret, HttpRequest.BodyPublisher body)
            throws Exception {
        return HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(PinnedTrust.clientContext(teacher.invitation().pin()))
                .build()
                .send(
                        HttpRequest.newBuilder(teacher.invitation().uri(path))
                                .header("Authorization", "Bearer " + secret)
                                .method(method, body)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void theTeacherIsToldOfQuestionsAndOfStoredHandIns() throws Exception {
        ClassroomClient ana = teacher.join("Ana");
        ana.raiseHand(new HelpRequest("Why?", List.of()));
        ana.handIn("zookeeper/tree", "zk ls /");
        assertThatThrownBy(() -> ana.handIn("zookeeper/none", "zk ls /")).isInstanceOf(RefusedException.class);

        assertThat(teacher.news)
                .containsExactly("Ana asks for help. See your page.", "Ana has handed in zookeeper/tree.");
    }

    @Test
    void aClientWithAnotherPinSendsNothing() throws Exception {
        ClassroomClient client =
                client(new Pin("0".repeat(20)), teacher.invitation().joinCode());

        assertThatIOException().isThrownBy(() -> client.join("Ana")).matches(PinnedTrust::isMismatch);
        assertThat(teacher.html()).contains("Nobody has joined yet");
    }

    @Test
    void theLearnersPortSpeaksOnlyTlsAndDoesNotServeThePage() throws Exception {
        URI plain = URI.create("http://" + teacher.invitation().address() + Endpoints.MEMBERSHIP);

        assertThatIOException().isThrownBy(() -> LocalClass.request("GET", plain, ""));
        assertThat(send("GET", teacher.page().getPath(), "none", HttpRequest.BodyPublishers.noBody())
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void tenWrongCodesBlockJoiningFromThatAddressForAWhileAndNobodyWhoHasJoined() throws Exception {
        ClassroomClient ana = teacher.join("Ana");
        ClassroomClient guessing = client(teacher.invitation().pin(), "wrong0");
        for (int attempt = 0; attempt < Limits.WRONG_JOINS_PER_MINUTE; attempt++) {
            assertThatThrownBy(() -> guessing.join("Eve")).hasMessageContaining("does not accept this invitation");
        }

        assertThatThrownBy(() -> teacher.join("Ben")).hasMessageContaining("More than 10 wrong invitations");
        assertThat(ana.reconnect().name()).isEqualTo("Ana");
        teacher.clock.advance(Duration.ofSeconds(7));
        assertThat(teacher.join("Ben").reconnect().name()).isEqualTo("Ben");
    }

    /** Otherwise the client sends its next request on a connection that the server is closing. */
    @ParameterizedTest
    @ValueSource(strings = {Endpoints.JOIN, Endpoints.PROGRESS, "/unknown"})
    @Execution(ExecutionMode.CONCURRENT) // The server waits five seconds for each body.
    void aRefusalBeforeTheBodyArrivesSaysThatTheConnectionCloses(String path) throws Exception {
        Invitation invitation = teacher.invitation();
        try (Socket socket = PinnedTrust.clientContext(invitation.pin())
                .getSocketFactory()
                .createSocket(invitation.host(), invitation.port())) {
            socket.setSoTimeout(30_000);
            String headers = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n";
            socket.getOutputStream().write(headers.getBytes(StandardCharsets.UTF_8));

            assertThat(socket.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .containsPattern("^HTTP/1.1 40[134]")
                    .contains("Connection: close");
        }
    }

    @Test
    void anOutdatedWorkbookIsToldToUpdateByARefusalThatItRetries() throws Exception {
        String token = Secrets.create();
        new ClassroomClient(teacher.invitation(), token).join("Ana");

        HttpResponse<String> response =
                send("PUT", "/v1/submissions/" + TREE, token, HttpRequest.BodyPublishers.ofString("work"));

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).startsWith("Your Quorumbook is too old for this class. Update it");
        assertThat(teacher.submissions().resolve("Ana")).doesNotExist();
    }

    @Test
    void neitherAnUnknownTokenNorTheJoinCodeCanReadOrWriteWork() throws Exception {
        teacher.join("Ana").handIn(TREE, "Ana's work");

        for (String token : List.of(Secrets.create(), teacher.invitation().joinCode())) {
            ClassroomClient other = new ClassroomClient(teacher.invitation(), token);
            assertThatThrownBy(() -> other.handIn(TREE, "forged")).hasMessageContaining("does not know this workbook");
            assertThatThrownBy(() -> other.poll(0).await()).hasMessageContaining("does not know this workbook");
            assertThat(send("GET", Endpoints.SUBMISSIONS + TREE, token, HttpRequest.BodyPublishers.noBody())
                            .statusCode())
                    .isEqualTo(404);
        }
        assertThat(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")).hasContent("Ana's work");
    }

    @Test
    void thePageAndItsActionsNeedTheTeachersSecret() throws Exception {
        assertThat(LocalClass.request("GET", teacher.page().resolve("/"), "").statusCode())
                .isEqualTo(403);
        assertThat(LocalClass.request("POST", teacher.page().resolve("/wrong/messages"), "forged")
                        .statusCode())
                .isEqualTo(403);
        assertThat(teacher.html()).doesNotContain("forged");
    }

    @Test
    void aSubmissionOfTheLargestSizeIsStoredAndALargerOneIsRefused() throws Exception {
        ClassroomClient ana = teacher.join("Ana");
        ana.handIn(TREE, "x".repeat(Limits.SUBMISSION_BYTES));

        assertThatThrownBy(() -> ana.handIn(TREE, "y".repeat(Limits.SUBMISSION_BYTES + 1)))
                .hasMessageContaining("limit of 256 KiB");
        assertThat(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")).hasSize(Limits.SUBMISSION_BYTES);
    }

    /** Like the JDK's client, which every released workbook uses, this reads only after it has sent everything. */
    @ParameterizedTest
    @CsvSource({"true, 413", "false, 401"})
    void aRefusalReachesASenderWhoseBodyExceedsAllBuffers(boolean isMember, int status) throws Exception {
        Invitation invitation = teacher.invitation();
        String token = Secrets.create();
        new ClassroomClient(invitation, token).join("Ana");
        byte[] body = new byte[2 * 1024 * 1024];
        try (Socket socket = PinnedTrust.clientContext(invitation.pin())
                .getSocketFactory()
                .createSocket(invitation.host(), invitation.port())) {
            socket.setSoTimeout(30_000);
            socket.setSendBufferSize(64 * 1024);
            String headers =
                    "PUT %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n"
                            .formatted(Endpoints.SUBMISSIONS + TREE, isMember ? token : "unknown", body.length);
            socket.getOutputStream().write(headers.getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().write(body);

            assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 " + status);
        }
    }

    @Test
    void aChunkedRequestBeyondTheLimitAndInvalidJsonAreRefused() throws Exception {
        String code = teacher.invitation().joinCode();
        HttpRequest.BodyPublisher chunked = HttpRequest.BodyPublishers.ofInputStream(
                () -> new ByteArrayInputStream(new byte[Limits.REQUEST_BYTES + 1]));

        assertThat(send("POST", Endpoints.JOIN, code, chunked).body()).contains("limit of 64 KiB");
        for (String json :
                List.of("", "null", "{", "{\"name\": \"Ana\"}", "{\"name\": \"Ana\", \"token\": \"short\"}")) {
            assertThat(send("POST", Endpoints.JOIN, code, HttpRequest.BodyPublishers.ofString(json))
                            .statusCode())
                    .as(json)
                    .isEqualTo(RefusedException.INVALID);
        }
    }

    @Test
    void tooManyRequestsAreRefusedForThatLearnerOnly() throws Exception {
        ClassroomClient ana = teacher.join("Ana");
        for (int request = 1; request < Limits.REQUEST_BURST; request++) {
            ana.lowerHand();
        }

        assertThatThrownBy(ana::lowerHand).hasMessageContaining("5 requests a second");
        assertThat(teacher.join("Ben").reconnect().name()).isEqualTo("Ben");
        teacher.clock.advance(Duration.ofSeconds(1));
        assertThat(ana.reconnect().name()).isEqualTo("Ana");
    }

    @Test
    void escapesAreRemovedOrRefusedAndMarkupStaysText() throws Exception {
        assertThatThrownBy(() -> teacher.join("Ana\u001b[2J")).hasMessageContaining("control or invisible");
        ClassroomClient ana = teacher.join("<img src=x> \"Ana\"");
        ana.raiseHand(new HelpRequest("<script>1</script>", List.of("</pre><h1>")));
        ana.report(Fixtures.at(Fixtures.working("zookeeper/first-start", Map.of("after-1", "<svg>"))));
        ClassroomClient.Poll waiting = ana.poll(0);

        teacher.announce("<u>Stop</u>\u001b[2J\nnow");

        assertThat(waiting.await().messages()).extracting(Inbox.Message::text).containsExactly("<u>Stop</u> [2J now");
        assertThat(teacher.html())
                .contains("&lt;img src=x", "&lt;script", "&lt;/pre", "&lt;svg", "&lt;u")
                .doesNotContain("<bdi><img", "\"Ana\"\"", "<script>1", "</pre><h1>", "<svg>", "<u>");
    }

    @Test
    void anEmptyOrLongMessageIsRefusedWithAReason() throws Exception {
        assertThat(teacher.announce(" \u001b").body()).isEqualTo("Type a message first.");
        assertThat(teacher.announce("x".repeat(501)).body()).contains("can have 500 characters");
    }

    @Test
    void whatCannotBeWrittenIsNotAcknowledgedAndTheTeacherIsTold() throws Exception {
        ClassroomClient ana = teacher.join("Ana");
        Files.writeString(teacher.submissions().resolve("Ana"), "a file where the folder should be");

        assertThatThrownBy(() -> ana.handIn(TREE, "work"))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refusal -> assertThat(refusal.isTemporary()).isTrue());
        assertThat(teacher.warnings).singleElement().asString().contains("Cannot write to " + folder);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void otherUsersCanReadNeitherSecretsNorWork() throws Exception {
        teacher.join("Ana").handIn(TREE, "work");

        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(file ->
                            folder.equals(file.getParent()) || file.toString().matches(".*\\.(json|p12|jsh)")))
                    .hasSize(9)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
    }

    @Test
    void settingsOfVersionOneKeepTheirSecretsAndANewerVersionIsRefused() throws Exception {
        teacher.close();
        Path settings = folder.resolve("private/settings.json");
        String stored =
                Files.readString(Checkout.HOME.resolve("repl/classroom/src/test/resources/classroom-1/settings.json"));
        Files.delete(folder.resolve("private/server.p12"));

        Files.writeString(settings, stored.replace("\"version\" : 1", "\"version\" : 2"));
        assertThatIOException()
                .isThrownBy(teacher::reopen)
                .withMessageContaining("settings.json cannot be read: it has version 2");
        Files.writeString(settings, stored);
        teacher.reopen(0);

        assertThat(teacher.invitation().joinCode()).isEqualTo("a1b0cz");
        assertThat(teacher.page()).hasPath("/made-up-page-token/");
        assertThat(teacher.warnings).singleElement().asString().contains("last time it was 192.0.2.7/");
    }

    @Test
    void aRefusalKeepsItsTemplateAndIsPlainTextForAnEarlierWorkbook() throws Exception {
        String token = Secrets.create();
        ClassroomClient ana = new ClassroomClient(teacher.invitation(), token);
        ana.join("Ana");
        String large = "x".repeat(Limits.SUBMISSION_BYTES + 1);
        Translator chinese =
                new Translator("zh", Map.of("It is larger than the limit of {0} KiB.", "超过 {0} KiB。"), Map.of());

        assertThatThrownBy(() -> ana.handIn(TREE, large))
                .extracting(refusal -> chinese.text(refusal.getMessage()))
                .isEqualTo("超过 256 KiB。");
        assertThatThrownBy(() -> ana.join(large))
                .extracting(refusal -> chinese.text(refusal.getMessage()))
                .isEqualTo("超过 64 KiB。");
        assertThat(send("PUT", Endpoints.SUBMISSIONS + TREE, token, HttpRequest.BodyPublishers.ofString(large))
                        .body())
                .isEqualTo("It is larger than the limit of 256 KiB.");
    }
}
