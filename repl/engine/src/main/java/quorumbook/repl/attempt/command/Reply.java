package quorumbook.repl.attempt.command;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/**
 * What a command comes to: a page, whether it was done, failed, or means to leave, and perhaps scripts to be run next as
 * if they had been typed.
 */
public record Reply(Page page, Turn turn, Optional<Scripts> scripts) {
    /** Scripts that come one after the other, each asked for when the one before has ended. */
    @FunctionalInterface
    public interface Scripts {
        /** Waits for the next; empty if there is no other. */
        Optional<String> next() throws Exception;

        /** After how long the latest script is stopped, as by Ctrl-C; empty if it ends by itself. */
        default Optional<Duration> stopAfter() {
            return Optional.empty();
        }

        /** See {@link AttemptSession#isTrying}. */
        default boolean triesProgram() {
            return false;
        }

        /** Tells that the latest script was stopped, before {@link #ended} does. Its last input may have succeeded even so. */
        default void interrupted() {}

        /** Tells how the latest script ended. */
        default void ended(Turn turn) throws Exception {}

        /** Surrounds each input of a script. After Ctrl-C, the remaining inputs do not get here. */
        default Turn around(String input, Supplier<Turn> run) {
            return run.get();
        }
    }

    @FunctionalInterface
    public interface Ending {
        void run() throws Exception;
    }

    public static Reply done(Page page) {
        return new Reply(page, Turn.DONE, Optional.empty());
    }

    public static Reply failed(Page page) {
        return new Reply(page, Turn.FAILED, Optional.empty());
    }

    /** The command could not be done, and what to do next, in one or two sentences. */
    public static Reply refused(String sentence) {
        return failed(Page.of(Span.bad(sentence)));
    }

    public static Reply leave(Page page) {
        return new Reply(page, Turn.LEAVE, Optional.empty());
    }

    /** What the script comes to is what the command comes to. */
    public static Reply run(String script) {
        return run(script, (input, run) -> run.get(), () -> {});
    }

    /** @param around see {@link Scripts#around} */
    public static Reply run(String script, BiFunction<String, Supplier<Turn>, Turn> around, Ending atEnd) {
        Iterator<String> once = List.of(script).iterator();
        return runAll(new Scripts() {
            @Override
            public Optional<String> next() {
                return once.hasNext() ? Optional.of(once.next()) : Optional.empty();
            }

            @Override
            public Turn around(String input, Supplier<Turn> run) {
                return around.apply(input, run);
            }

            @Override
            public void ended(Turn turn) throws Exception {
                atEnd.run();
            }
        });
    }

    /** What the last script comes to is what the command comes to. */
    public static Reply runAll(Scripts scripts) {
        return new Reply(Page.empty(), Turn.DONE, Optional.of(scripts));
    }
}
