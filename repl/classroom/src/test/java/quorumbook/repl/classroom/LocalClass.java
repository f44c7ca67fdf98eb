package quorumbook.repl.classroom;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.classroom.learner.ClassroomClient;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.classroom.room.TermFiles;
import quorumbook.repl.classroom.server.ClassroomServer;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.net.ListenOptions;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.testing.Checkout;
import tools.jackson.databind.json.JsonMapper;

/** The teacher's two servers in the test's JVM, on loopback. */
public final class LocalClass implements AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

    /** Generating a key takes a second, so all tests use the first one. */
    private static final Map<String, byte[]> KEY_FILES = new ConcurrentHashMap<>();

    public final Fixtures.ManualClock clock = new Fixtures.ManualClock();
    public final List<String> news = new CopyOnWriteArrayList<>();
    public final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final Curriculum course;
    private ClassroomServer server;
    private TermFiles term = new TermFiles(Optional.empty(), Optional.empty(), Checkout.BOOK);

    public LocalClass(Path folder) throws IOException, InterruptedException {
        this(folder, Fixtures.COURSE);
    }

    LocalClass(Path folder, Curriculum course) throws IOException, InterruptedException {
        this.folder = folder;
        this.course = course;
        synchronized (KEY_FILES) {
            for (Map.Entry<String, byte[]> each : KEY_FILES.entrySet()) {
                PrivateFiles.write(folder.resolve(each.getKey()), each.getValue());
            }
            server = start(Optional.of(0));
            if (KEY_FILES.isEmpty()) {
                byte[] settings = Files.readAllBytes(folder.resolve("private/settings.json"));
                String password = JsonMapper.shared()
                        .readTree(settings)
                        .path("keyStorePassword")
                        .asString();
                KEY_FILES.put("private/settings.json", settings);
                KEY_FILES.put(
                        "private/server.p12",
                        quickToOpen(folder.resolve("private/server.p12"), password.toCharArray()));
            }
        }
        news.clear();
        warnings.clear();
    }

    /** Hashing the password of a PKCS #12 file would be most of each start. The JDK also reads JKS, which does not stretch it. */
    private static byte[] quickToOpen(Path keyStore, char[] password) throws IOException {
        try {
            KeyStore.PasswordProtection protection = new KeyStore.PasswordProtection(password);
            KeyStore copy = KeyStore.getInstance("JKS");
            copy.load(null, null);
            copy.setEntry(
                    "server",
                    KeyStore.getInstance(keyStore.toFile(), password).getEntry("server", protection),
                    protection);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            copy.store(bytes, password);
            return bytes.toByteArray();
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private ClassroomServer start(Optional<Integer> port) throws IOException, InterruptedException {
        ListenOptions listen = new ListenOptions(InetAddress.getByName("127.0.0.1"), port, Optional.empty());
        return new ClassroomServer(folder, course, term, listen, clock, warnings::add, news::add);
    }

    /**
     * Starts it again after {@link #close}, on the same port. A closed socket keeps its port until the thread in {@code accept} has
     * returned, and while a process that another test is starting still has a copy of it.
     */
    public void reopen() throws IOException, InterruptedException {
        Optional<IOException> failure = Eventually.look(
                        Duration.ofMinutes(2),
                        this::tryToReopen,
                        each -> !(each.map(Throwable::getCause).orElse(null) instanceof BindException))
                .value();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private Optional<IOException> tryToReopen() throws InterruptedException {
        try {
            server = start(Optional.empty());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    public void restartWith(Path roster, Path assignments) throws IOException, InterruptedException {
        close();
        term = new TermFiles(Optional.of(roster).filter(Files::exists), Optional.of(assignments), Checkout.BOOK);
        reopen();
    }

    public void reopen(int port) throws IOException, InterruptedException {
        server = start(Optional.of(port));
    }

    public Invitation invitation() {
        return server.invitation();
    }

    public URI page() {
        return server.page();
    }

    public Path submissions() {
        return server.submissions();
    }

    public ClassroomClient join(String name) throws IOException, InterruptedException {
        ClassroomClient client = new ClassroomClient(invitation(), Secrets.create());
        client.join(name);
        return client;
    }

    public String html() throws IOException, InterruptedException {
        return request("GET", page(), "").body();
    }

    /** The first value of that attribute in the page. */
    public static String attribute(String name, String html) {
        return Pattern.compile(name + "=\"([^\"]*)")
                .matcher(html)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Sends what a button of the teacher's page sends, and returns what the page then says. */
    public String press(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = request(method, page().resolve(path), body);
        if (response.statusCode() != 200) {
            throw new AssertionError(path + ": " + response.body());
        }
        return response.body();
    }

    public HttpResponse<String> announce(String text) throws IOException, InterruptedException {
        return request("POST", page().resolve("messages"), text);
    }

    public static HttpResponse<String> request(String method, URI address, String body)
            throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(address)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
