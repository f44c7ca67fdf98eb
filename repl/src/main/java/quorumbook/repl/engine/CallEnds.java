package quorumbook.repl.engine;

import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import quorumbook.agent.Answer;
import quorumbook.agent.Message;
import quorumbook.agent.Text;
import quorumbook.agent.Thrown;
import quorumbook.labs.await.Cause;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.program.Program.End;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.jvm.Ending;

/** Decodes how a worker's call ended. A problem of ours becomes a {@link ClusterException}, which makes the verdict unknown. */
final class CallEnds {
    static final End KILLED = new End.JvmGone("was killed (SIGKILL)");

    private CallEnds() {}

    static End ofReply(byte[] reply) throws IOException {
        try (DataInputStream in = Message.open(reply)) {
            Answer answer = Answer.read(in);
            return switch (answer) {
                case VALUE -> returned(Text.read(in));
                case THROWN -> new End.Threw(describe(Thrown.read(in)));
                case UNRESOLVED -> new End.Threw("an error: it calls a method that is not complete yet");
                case STOPPED -> new End.JvmGone("was stopped");
                default -> throw new IOException(answer + ": " + Text.read(in));
            };
        }
    }

    /** A void method returns null too. */
    private static End returned(String text) {
        return new End.Returned(text.equals("null") ? "" : text);
    }

    static String describe(Thrown thrown) {
        String name = thrown.className();
        String simple = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
        return simple + thrown.message().map(text -> ": " + text).orElse("");
    }

    /** Ends the call because its JVM has ended. */
    static void completeWithExit(CompletableFuture<End> call, String worker, Ending ending) {
        if (ending.started() && (ending.orderly() || !ending.taken())) {
            call.complete(new End.JvmGone(ending.inWords()));
        } else {
            String template = ending.killed() ? "The JVM of {0} {1}. Is memory short?" : "The JVM of {0} {1}.";
            call.completeExceptionally(new ClusterException(Texts.of(template, worker, ending.inWords())));
        }
    }

    static Optional<End> now(CompletableFuture<End> call) {
        try {
            return Optional.ofNullable(call.getNow(null));
        } catch (CompletionException e) {
            throw unchecked(Cause.of(e));
        }
    }

    static Optional<End> await(CompletableFuture<End> call, Duration timeout) throws InterruptedException {
        try {
            return Optional.of(call.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw unchecked(Cause.of(e));
        }
    }

    private static RuntimeException unchecked(Throwable cause) {
        return cause instanceof RuntimeException known ? known : new ClusterException(String.valueOf(cause), cause);
    }
}
