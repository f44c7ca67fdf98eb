package quorumbook.repl.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.agent.Op;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.repl.engine.Preload.Preloaded;

/**
 * A call of the learner's program as another JVM is told of it, after the addresses.
 *
 * @param definitions define all classes; none of the learner's code runs
 * @param openings open {@code zk} and the like
 * @param initializers give variables their first values, those that can have them there
 * @param invocations make the call
 */
record Compiled(List<byte[]> definitions, List<Opening> openings, List<byte[]> initializers, List<byte[]> invocations) {
    Compiled {
        definitions = List.copyOf(definitions);
        openings = List.copyOf(openings);
        initializers = List.copyOf(initializers);
        invocations = List.copyOf(invocations);
    }

    /** Gives a predefined variable its value, once in each JVM. */
    record Opening(String variable, List<byte[]> invocations) {}

    static Compiled of(Shell session, List<byte[]> defined, List<Preloaded> mentioned, String call)
            throws NotRunnableException {
        Capture called = session.capture(call);
        Optional<String> unfinished = session.unfinished(call);
        if (unfinished.isPresent()) {
            throw new NotRunnableException(unfinished.get());
        }
        List<byte[]> definitions = new ArrayList<>(defined);
        List<Opening> openings = new ArrayList<>();
        for (Preloaded each : mentioned) {
            Capture opening = session.capture(each.opening());
            definitions.addAll(opening.loads());
            openings.add(new Opening(each.name(), opening.invocations()));
        }
        definitions.addAll(called.loads());
        List<byte[]> initializers = new ArrayList<>();
        session.initializers().forEach(each -> (each[0] == Op.LOAD.ordinal() ? definitions : initializers).add(each));
        return new Compiled(definitions, openings, initializers, called.invocations());
    }
}
