package quorumbook.labs.zookeeper.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.NumberedPaths;
import quorumbook.labs.kit.Message;

/** The folder in which the learner installs the servers. It outlives the attempt, because it may contain hours of work. */
record InstallFolder(Path folder) {
    InstallFolder(InstallPlan plan) {
        this(Path.of(plan.folder()));
    }

    /** Creates the folder empty. If it already has content, that is moved to a backup folder. */
    void prepare() {
        try {
            Files.createDirectories(folder);
            if (hasContent()) {
                Files.move(folder, backupFolder());
            }
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new ClusterException(
                    Message.of(
                            "Cannot make the folder {0} ({1}). Free some space there, or take away what is in its place.",
                            folder, String.valueOf(e.getMessage())),
                    e);
        }
    }

    /** An unused name for the backup folder. An earlier backup must not be overwritten, because it may contain the solution. */
    private Path backupFolder() {
        String name = folder.getFileName() + "-before";
        return NumberedPaths.firstFree(number -> folder.resolveSibling(number == 1 ? name : name + "-" + number));
    }

    private boolean hasContent() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isPresent();
        }
    }

    /** Deletes the folder with its content. Backup folders are kept, because they do not belong to this attempt. */
    void clear() throws IOException {
        Folders.deleteWithEmptyParent(folder);
    }
}
