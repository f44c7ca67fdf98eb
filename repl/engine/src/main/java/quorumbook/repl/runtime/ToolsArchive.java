package quorumbook.repl.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import quorumbook.repl.engine.tools.kafka.KafkaTools;

/** The CDS archive for the JVM of Kafka's tools, which is stored beside the workbook's own archive. */
public final class ToolsArchive {
    private ToolsArchive() {}

    /** The archive's path; the file may not exist yet. Empty if this JVM was not started by the launcher. */
    public static Optional<Path> fromLauncher() {
        return LearnerArchive.siblingArchive("tools-");
    }

    /** Creates the archive with a training run of a few seconds, if this JVM was started by the launcher. */
    public static void create(Path home) throws IOException {
        Optional<Path> archive = fromLauncher();
        if (archive.isPresent()) {
            KafkaTools.writeArchive(ClassPaths.kafkaTools(home), archive.get());
        }
    }
}
