package quorumbook.repl.classroom.server;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.room.Announcements;
import quorumbook.repl.classroom.room.ClassFolder;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.classroom.room.Room;
import quorumbook.repl.classroom.room.TermFiles;
import quorumbook.repl.classroom.room.Uptime;
import quorumbook.repl.net.ListenOptions;
import quorumbook.repl.net.http.PageGuard;
import quorumbook.repl.net.http.PageUpdates;
import quorumbook.repl.net.http.WebServer;
import quorumbook.repl.net.tls.ServerIdentity;

/** A running classroom. The teacher's page has a separate server, so no request to the learners' port can reach it. */
public final class ClassroomServer implements Closeable {
    /** Bounds how often the teacher's page is rendered, and how often the browser has to lay out its large grid of learners. */
    private static final Duration UPDATE_INTERVAL = Duration.ofMillis(200);

    private final Deque<Closeable> resources = new ArrayDeque<>();
    private final Invitation invitation;
    private final URI page;
    private final Path submissions;

    /**
     * Opens the class in {@code root}, or creates it there.
     *
     * @param termFiles the roster and the assignments of the academic term
     * @param warnings receives sentences for the teacher, even after the constructor has returned, and from other threads
     * @param notifications receives a sentence for each request for help and each hand-in, on the thread of its HTTP request
     * @throws IOException with a message that can follow "The class cannot start:"
     */
    public ClassroomServer(
            Path root,
            Curriculum curriculum,
            TermFiles termFiles,
            ListenOptions listen,
            InstantSource clock,
            Consumer<String> warnings,
            Consumer<String> notifications)
            throws IOException, InterruptedException {
        try {
            ClassFolder folder = ClassFolder.open(root);
            resources.push(folder::close);
            submissions = folder.submissions();
            Settings settings = Settings.loadOrCreate(folder.settings());
            Optional<Invitation> previous = Optional.of(settings.invitation())
                    .filter(text -> !text.isEmpty())
                    .map(Invitation::parse);
            ServerSocketChannel learnerSocket = bind(listen, previous);
            resources.push(learnerSocket);
            ServerSocketChannel pageSocket =
                    Connectors.bindOrPickFreePort(InetAddress.getByName("127.0.0.1"), settings.pagePort());
            resources.push(pageSocket);
            ServerIdentity identity = ServerIdentity.loadOrCreate(folder.keyStore(), settings.keyStorePassword());
            invitation = new Invitation(
                    listen.host(previous.map(Invitation::host)),
                    learnerSocket.socket().getLocalPort(),
                    identity.pin(Invitation.PIN_BYTES),
                    settings.joinCode());

            PageUpdates updates = new PageUpdates(UPDATE_INTERVAL, UPDATE_INTERVAL);
            Room room = Room.open(folder, curriculum, clock, updates::signal, warnings);
            Announcements announcements = new Announcements(folder, clock);
            Json.writeFile(
                    folder.settings(),
                    settings.withAddresses(invitation, pageSocket.socket().getLocalPort()));
            previous.filter(old -> !old.equals(invitation))
                    .ifPresent(old -> warnings.accept(invitationChangedWarning(old)));

            Consumer<Exception> storageFailures = storageWarning(root, clock, warnings);
            resources.push(keepRecording(room.uptime(), storageFailures));
            LearnerEndpoint endpoint = new LearnerEndpoint(
                    room,
                    termFiles,
                    announcements,
                    new AccessControl(room, settings.joinCode(), clock),
                    storageFailures,
                    notifications);
            WebServer learners = WebServer.start(config -> {
                Connectors.tls(config, learnerSocket, identity.serverContext());
                endpoint.install(config);
            });
            resources.push(learners::close);
            PageGuard guard = new PageGuard(settings.pageToken());
            WebServer teacher = WebServer.start(config -> {
                Connectors.plain(config, pageSocket);
                new TeacherPage(room, termFiles, announcements, invitation, guard, updates, clock).install(config);
            });
            resources.push(teacher::close);
            resources.push(updates::close);
            page = guard.address(teacher);
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Records the uptime until the result is closed. */
    private static Closeable keepRecording(Uptime uptime, Consumer<Exception> storageFailures) {
        Runnable record = () -> {
            try {
                uptime.record();
            } catch (IOException e) {
                storageFailures.accept(e);
            }
        };
        record.run();
        ScheduledExecutorService timer = DaemonThreads.scheduler("quorumbook-uptime", 1);
        long seconds = Uptime.INTERVAL.toSeconds();
        Future<?> unused = timer.scheduleWithFixedDelay(record, seconds, seconds, TimeUnit.SECONDS);
        return () -> {
            timer.shutdown();
            record.run();
        };
    }

    /** Binds the learners' port. Only a new class falls back to a free port: learners who have joined would not find the new port. */
    private static ServerSocketChannel bind(ListenOptions listen, Optional<Invitation> previous) throws IOException {
        Optional<Integer> port = listen.port().or(() -> previous.map(Invitation::port));
        try {
            return port.isPresent()
                    ? Connectors.bind(listen.address(), port.get())
                    : Connectors.bindOrPickFreePort(listen.address(), Invitation.DEFAULT_PORT);
        } catch (BindException e) {
            throw new IOException(
                    Texts.of(
                            "it cannot listen on {0}{1} ({2}). --listen takes an address of this machine, and --port a free port",
                            listen.address().getHostAddress(),
                            port.map(each -> Texts.of(", port {0}", each)).orElse(""),
                            e.getMessage()),
                    e);
        }
    }

    private static String invitationChangedWarning(Invitation previous) {
        return Texts.of(
                "The invitation has changed; last time it was {0}. Learners who joined with that one have to /join again, unless you restart with the --listen and --port of that time.",
                previous);
    }

    /** Returns a handler for write failures. It warns at most once a minute, since every workbook retries its failed request. */
    private static Consumer<Exception> storageWarning(Path root, InstantSource clock, Consumer<String> warnings) {
        TokenBucket limit = new TokenBucket(1, Duration.ofMinutes(1), clock);
        return failure -> {
            if (limit.tryTake()) {
                warnings.accept(Texts.of(
                        "Cannot write to {0} ({1}). Free some disk space, or correct its permissions. The workbooks keep what is unsent, and try again.",
                        root, failure.getMessage()));
            }
        };
    }

    public Invitation invitation() {
        return invitation;
    }

    /** The address of the teacher's page, with its secret. */
    public URI page() {
        return page;
    }

    /** The folder to give to {@code grade}. */
    public Path submissions() {
        return submissions;
    }

    @Override
    public void close() throws IOException {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }
}
