package quorumbook.repl.classroom.learner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Endpoints;
import quorumbook.repl.classroom.protocol.Feedback;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.JoinRequest;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.protocol.Refusal;
import quorumbook.repl.classroom.protocol.RefusedException;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.net.tls.PinnedTrust;

/**
 * Sends one learner's requests to the teacher's server. If a method returns normally, the request was acknowledged. It throws
 * {@link RefusedException} for a refusal, and {@link IOException} if it is unknown whether the request arrived.
 */
public final class ClassroomClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final byte[] EMPTY = new byte[0];

    private final Invitation invitation;
    private final String token;
    private final HttpClient http;

    public ClassroomClient(Invitation invitation, String token) {
        this.invitation = invitation;
        this.token = token;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                // A proxy that is set for Maven's downloads cannot reach a laptop in the same room.
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(PinnedTrust.clientContext(invitation.pin()))
                .connectTimeout(TIMEOUT)
                .build();
    }

    public Welcome join(String name) throws IOException, InterruptedException {
        byte[] request = Json.encode(new JoinRequest(name, token));
        return Json.decode(await(send("POST", Endpoints.JOIN, invitation.joinCode(), request, TIMEOUT)), Welcome.class);
    }

    public Welcome reconnect() throws IOException, InterruptedException {
        return Json.decode(call("GET", Endpoints.MEMBERSHIP, EMPTY), Welcome.class);
    }

    public void leave() throws IOException, InterruptedException {
        call("DELETE", Endpoints.MEMBERSHIP, EMPTY);
    }

    public void report(ProgressUpdate update) throws IOException, InterruptedException {
        call("POST", Endpoints.PROGRESS, Json.encode(update));
    }

    public void raiseHand(HelpRequest request) throws IOException, InterruptedException {
        call("PUT", Endpoints.HAND, Json.encode(request));
    }

    public void lowerHand() throws IOException, InterruptedException {
        call("DELETE", Endpoints.HAND, EMPTY);
    }

    public void handIn(String exercise, String submission) throws IOException, InterruptedException {
        handIn(exercise, submission, Duration.ZERO, false);
    }

    /** See {@link Endpoints#WAITED} and {@link Endpoints#ONLY_IF_NEW}. */
    public void handIn(String exercise, String submission, Duration waited, boolean onlyIfNew)
            throws IOException, InterruptedException {
        String path = Endpoints.SUBMISSIONS + exercise + "?" + Endpoints.WAITED + "=" + Math.max(0, waited.toSeconds())
                + (onlyIfNew ? "&" + Endpoints.ONLY_IF_NEW + "=true" : "");
        byte[] body = submission.getBytes(UTF_8);
        // Check the size here. On a slow network, every upload would time out before the server could refuse it.
        if (body.length > Limits.SUBMISSION_BYTES) {
            throw RefusedException.tooLarge(Limits.SUBMISSION_BYTES);
        }
        call("PUT", path, body);
    }

    public Feedback feedback() throws IOException, InterruptedException {
        return Json.decode(call("GET", Endpoints.FEEDBACK, EMPTY), Feedback.class);
    }

    /** Starts a long poll for the messages after that id. */
    public Poll poll(int lastMessageId) {
        return new Poll(
                send("GET", Endpoints.INBOX + "?after=" + lastMessageId, token, EMPTY, Limits.LONG_POLL.plus(TIMEOUT)));
    }

    /** A request for messages that is under way. */
    public static final class Poll {
        private final CompletableFuture<HttpResponse<byte[]>> response;

        private Poll(CompletableFuture<HttpResponse<byte[]>> response) {
            this.response = response;
        }

        public Inbox await() throws IOException, InterruptedException {
            return Json.decode(ClassroomClient.await(response), Inbox.class);
        }

        boolean isDone() {
            return response.isDone();
        }

        void whenDone(Runnable action) {
            CompletableFuture<?> unused = response.whenComplete((result, failure) -> action.run());
        }

        void cancel() {
            response.cancel(true);
        }
    }

    private byte[] call(String method, String path, byte[] body) throws IOException, InterruptedException {
        return await(send(method, path, token, body, TIMEOUT));
    }

    private CompletableFuture<HttpResponse<byte[]>> send(
            String method, String path, String secret, byte[] body, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(invitation.uri(path))
                .header("Authorization", "Bearer " + secret)
                .header("Accept", Refusal.MEDIA_TYPE)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .timeout(timeout)
                .build();
        // The request's own timeout covers only the headers, but the body may stall as well.
        return http.sendAsync(request, ClassroomClient::boundedBody)
                .orTimeout(timeout.plus(TIMEOUT).toSeconds(), TimeUnit.SECONDS);
    }

    private static BodySubscriber<byte[]> boundedBody(HttpResponse.ResponseInfo response) {
        long length = response.headers().firstValueAsLong("Content-Length").orElse(Long.MAX_VALUE);
        return length <= Limits.RESPONSE_BYTES ? BodySubscribers.ofByteArray() : BodySubscribers.replacing(EMPTY);
    }

    private static byte[] await(CompletableFuture<HttpResponse<byte[]>> pending)
            throws IOException, InterruptedException {
        try {
            HttpResponse<byte[]> response = pending.get();
            if (response.statusCode() == RefusedException.NOT_FOUND) {
                // The class lacks the paths of this protocol. A temporary refusal keeps the membership and the outbox.
                throw new RefusedException(
                        RefusedException.UNAVAILABLE,
                        "The class runs a Quorumbook that is too old for this workbook. Ask your teacher to update it; your unsent work is kept.");
            }
            if (response.statusCode() != 200) {
                String reason = SafeText.line(reason(response), Limits.MESSAGE_LENGTH);
                throw new RefusedException(
                        response.statusCode(),
                        reason.isBlank()
                                ? Texts.of("The class answered with status {0}.", response.statusCode())
                                : Texts.of(reason));
            }
            return response.body();
        } catch (ExecutionException e) {
            throw new IOException("no response", e);
        } finally {
            pending.cancel(true);
        }
    }

    /** The reason for a refusal. The web server's own errors come as plain text. */
    private static String reason(HttpResponse<byte[]> refusal) throws IOException {
        return refusal.headers().firstValue("Content-Type").orElse("").startsWith(Refusal.MEDIA_TYPE)
                ? Json.decode(refusal.body(), Refusal.class).reason()
                : new String(refusal.body(), UTF_8);
    }
}
