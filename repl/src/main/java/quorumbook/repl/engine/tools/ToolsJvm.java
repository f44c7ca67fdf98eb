package quorumbook.repl.engine.tools;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import quorumbook.agent.Reported;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.jvm.ChildJvm;
import quorumbook.repl.engine.jvm.Ending;
import quorumbook.repl.engine.jvm.Launch;
import quorumbook.repl.engine.jvm.Listener;

/** A JVM for Kafka's tools, and whoever speaks to it now: it may outlive them. */
final class ToolsJvm implements Listener {
    private volatile Listener listener;
    private volatile Optional<ChildJvm> started = Optional.empty();

    private ToolsJvm(Listener listener) {
        this.listener = listener;
    }

    static ToolsJvm start(Launch launch, Listener listener) {
        ToolsJvm made = new ToolsJvm(listener);
        try {
            made.started = Optional.of(ChildJvm.start(launch, made));
            return made;
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("cannot start the JVM of Kafka's tools: {0}", e.getMessage()), e);
        }
    }

    /** From now on that one hears what it says. */
    ToolsJvm heardBy(Listener next) {
        listener = next;
        return this;
    }

    ChildJvm jvm() {
        return started.orElseThrow();
    }

    @Override
    public void out(String text) {
        listener.out(text);
    }

    @Override
    public void err(String text) {
        listener.err(text);
    }

    @Override
    public Optional<String> line() {
        return listener.line();
    }

    @Override
    public void event(String sentence) {
        listener.event(sentence);
    }

    @Override
    public void report(Reported reported) {
        listener.report(reported);
    }

    @Override
    public void ended(Ending ending) {
        listener.ended(ending);
    }
}
