package quorumbook.repl.cli;

import java.util.Optional;
import java.util.function.Supplier;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.config.Versions;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.runtime.AppContext;

/** Creates the {@link Engine} that is stored with each result: the versions, runtime and sandbox that produced the result. */
final class Engines {
    private Engines() {}

    /** {@code sandbox} is the name of the sandbox that confines the learner's code. */
    static Supplier<Engine> of(AppContext app, String sandbox, CourseContent content) {
        Versions versions = Versions.built();
        // The supplier reads the backend's name each time, because the name changes if containers fail and processes
        // take over.
        Backend backend = app.chosenRuntime().backend();
        Optional<String> course = content.customFolder().map(CourseFolder::digest);
        return () -> new Engine(
                Version.ofQuorumbook(),
                versions.zookeeper(),
                versions.kafka(),
                versions.kafkaOnZooKeeper(),
                backend.name(),
                sandbox,
                Runtime.version().toString(),
                course);
    }
}
