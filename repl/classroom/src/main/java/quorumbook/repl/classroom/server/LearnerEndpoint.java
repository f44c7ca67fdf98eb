package quorumbook.repl.classroom.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Endpoints;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.JoinRequest;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.protocol.Refusal;
import quorumbook.repl.classroom.protocol.RefusedException;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.classroom.room.Announcements;
import quorumbook.repl.classroom.room.Member;
import quorumbook.repl.classroom.room.Room;
import quorumbook.repl.classroom.room.TermFiles;

/**
 * The routes that workbooks call. No route returns another learner's data.
 *
 * @param termFiles the roster and the assignments of the academic term
 * @param storageFailures receives the exception when a change could not be written
 * @param notifications receives a sentence for each request for help and each hand-in, once it is stored
 */
record LearnerEndpoint(
        Room room,
        TermFiles termFiles,
        Announcements announcements,
        AccessControl access,
        Consumer<Exception> storageFailures,
        Consumer<String> notifications) {
    /** A refused request holds a thread no longer than a workbook waits for its response. */
    private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration DISCARD_IDLE_TIMEOUT = Duration.ofSeconds(5);

    void install(JavalinConfig config) {
        config.routes.before(Endpoints.OUTDATED, request -> {
            // A workbook keeps its membership and its unsent work only if the refusal is temporary.
            throw new RefusedException(
                    RefusedException.UNAVAILABLE,
                    "Your Quorumbook is too old for this class. Update it and start it again, and your unsent work is handed in then.");
        });
        config.routes.post(Endpoints.JOIN, request -> {
            access.checkJoin(request.ip(), bearer(request));
            respond(request, welcome(access.requireWithinRateLimit(room.join(read(request, JoinRequest.class)))));
        });
        config.routes.get(Endpoints.MEMBERSHIP, request -> respond(request, welcome(sender(request))));
        config.routes.delete(Endpoints.MEMBERSHIP, request -> room.leave(sender(request)));
        config.routes.post(
                Endpoints.PROGRESS, request -> room.report(sender(request), read(request, ProgressUpdate.class)));
        config.routes.put(Endpoints.HAND, this::raiseHand);
        config.routes.delete(Endpoints.HAND, request -> room.withdrawHand(sender(request)));
        config.routes.put(Endpoints.SUBMISSIONS + "<exercise>", this::handIn);
        config.routes.get(Endpoints.FEEDBACK, request -> respond(request, room.feedback(sender(request))));
        config.routes.get(Endpoints.INBOX, this::poll);
        config.routes.exception(RefusedException.class, (refusal, request) -> refuse(request, refusal));
        config.routes.exception(IOException.class, this::handleStorageFailure);
        config.routes.exception(InvalidPathException.class, this::handleStorageFailure);
    }

    /** Stores a help request. Only the teacher's page shows the question, since the terminal with the invitation may be on a projector. */
    private void raiseHand(Context request) throws IOException {
        Member member = sender(request);
        room.raiseHand(member, read(request, HelpRequest.class, Limits.HELP_REQUEST_BYTES));
        notifications.accept(
                Texts.of("{0} asks for help. See your page.", room.rowOf(member).name()));
    }

    private void handIn(Context request) throws IOException {
        Member member = sender(request);
        String exercise = request.pathParam("exercise");
        byte[] submission = body(request, Limits.SUBMISSION_BYTES);
        String seconds = Objects.requireNonNullElse(request.queryParam(Endpoints.WAITED), "0");
        // A workbook whose clock has jumped by decades must still be able to hand in.
        Duration waited = Duration.ofSeconds(seconds.matches("\\d{1,9}") ? Long.parseLong(seconds) : 0);
        if (request.queryParam(Endpoints.ONLY_IF_NEW) == null) {
            room.handIn(member, exercise, submission, waited);
        } else {
            room.handInIfNew(member, exercise, submission, waited);
        }
        notifications.accept(
                Texts.of("{0} has handed in {1}.", room.rowOf(member).name(), exercise));
    }

    private Welcome welcome(Member member) {
        return room.welcome(member, termFiles.dueDates(room, member));
    }

    private void poll(Context request) {
        int workbook = sender(request).identity().id();
        String after = Objects.requireNonNullElse(request.queryParam("after"), "");
        if (!after.matches("\\d{1,9}")) {
            throw new RefusedException(RefusedException.INVALID, "The parameter 'after' must be a message's id, or 0.");
        }
        request.future(() -> announcements
                .awaitAfter(Integer.parseInt(after), workbook, Limits.LONG_POLL)
                .thenAccept(inbox -> respond(request, inbox)));
    }

    private Member sender(Context request) {
        return access.authenticate(bearer(request));
    }

    private static String bearer(Context request) {
        return Objects.requireNonNullElse(request.header("Authorization"), "").replaceFirst("^Bearer ", "");
    }

    private static <T extends Record> T read(Context request, Class<T> type) {
        return read(request, type, Limits.REQUEST_BYTES);
    }

    private static <T extends Record> T read(Context request, Class<T> type, int limit) {
        byte[] body = body(request, limit);
        try {
            return Json.decode(body, type);
        } catch (IOException e) {
            throw new RefusedException(
                    RefusedException.INVALID,
                    Texts.of(
                            "The class cannot read this request: {0}. Use your teacher's version of Quorumbook.",
                            e.getMessage()));
        }
    }

    /** Reads a body of at most {@code limit} bytes. Counts the bytes that arrive, since a chunked request states no length. */
    private static byte[] body(Context request, int limit) {
        byte[] body;
        try {
            body = request.bodyInputStream().readNBytes(limit + 1);
        } catch (IOException e) {
            // Do not let the IOException escape: the handler treats an IOException from a route as a failure of the
            // disk.
            throw new RefusedException(RefusedException.UNAVAILABLE, "The request did not arrive completely.");
        }
        if (body.length > limit) {
            throw RefusedException.tooLarge(limit);
        }
        return body;
    }

    private void handleStorageFailure(Exception failure, Context request) {
        storageFailures.accept(failure);
        refuse(
                request,
                new RefusedException(
                        RefusedException.UNAVAILABLE, "Your teacher's computer cannot write to its disk."));
    }

    private static void refuse(Context request, RefusedException refusal) {
        discardBody(request);
        // Jetty closes a connection whose request was not read to its end, but sends no "Connection: close" once a
        // response of known length is written. The client would then send its next request on the closed connection.
        request.status(refusal.status()).header("Connection", "close");
        if (Refusal.MEDIA_TYPE.equals(request.header("Accept"))) {
            respond(request, Refusal.MEDIA_TYPE, Json.encode(new Refusal(refusal.reason())));
        } else {
            respond(request, "text/plain; charset=utf-8", refusal.reason().getBytes(UTF_8));
        }
    }

    /**
     * Reads the rest of the body, but gives up after {@link #DISCARD_TIMEOUT} or if the sender stalls. Closing with unread bytes resets the
     * connection, and a sending workbook would miss the refusal.
     */
    private static void discardBody(Context request) {
        EndPoint connection = ServletContextRequest.getServletContextRequest(request.req())
                .getConnectionMetaData()
                .getConnection()
                .getEndPoint();
        long idleTimeout = connection.getIdleTimeout();
        long deadline = System.nanoTime() + DISCARD_TIMEOUT.toNanos();
        connection.setIdleTimeout(DISCARD_IDLE_TIMEOUT.toMillis());
        try {
            InputStream body = request.bodyInputStream();
            byte[] buffer = new byte[Limits.REQUEST_BYTES];
            while (System.nanoTime() - deadline < 0 && body.read(buffer) >= 0) {
                // The bytes are discarded.
            }
        } catch (IOException e) {
            // The sender has stalled or disconnected. The refusal is sent anyway.
        } finally {
            connection.setIdleTimeout(idleTimeout);
        }
    }

    private static void respond(Context request, Record message) {
        respond(request, "application/json", Json.encode(message));
    }

    /** Sets Content-Length, because a workbook ignores a body of unknown length. */
    private static void respond(Context request, String type, byte[] body) {
        request.res().setContentLength(body.length);
        request.contentType(type).result(body);
    }
}
