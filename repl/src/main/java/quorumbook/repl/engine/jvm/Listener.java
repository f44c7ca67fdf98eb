package quorumbook.repl.engine.jvm;

import java.util.Optional;
import quorumbook.agent.InstanceResult;
import quorumbook.agent.LogBatch;
import quorumbook.agent.Reported;

/** Hears what a JVM says by itself. Called on threads of the JVM's connection; must not wait for the JVM. */
public interface Listener {
    void out(String text);

    void err(String text);

    /** A line for whoever reads standard input there, without its end; empty at the end of input. May wait. */
    Optional<String> line();

    void event(String sentence);

    /** The learner's code reports something and waits until this returns; called on a thread that may wait. */
    void report(Reported reported);

    /** The JVM is gone and nobody was waiting for an answer of it. */
    void ended(Ending ending);

    /** A call has ended in an instance. Only the JVMs of a fault search have instances. */
    default void result(InstanceResult result) {}

    /** Only the JVMs of workers have logs. */
    default void log(LogBatch batch) {}
}
