package quorumbook.labs.zookeeper.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.NumberedPaths;
import quorumbook.labs.kit.Message;

/** The folder in which the learner installs the servers. It outlives the attempt: it may hold hours of somebody's work. */
record InstallFolder(Path folder) {
    InstallFolder(Plan plan) {
        this(Path.of(plan.folder()));
    }

    /** Makes it, empty. What lies there already is put aside. */
    void prepare() {
        try {
            Files.createDirectories(folder);
            if (holdsSomething()) {
                Files.move(folder, aside());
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

    /** A name of its own each time: what was put aside before may be the solution. */
    private Path aside() {
        String name = folder.getFileName() + "-before";
        return NumberedPaths.firstFree(number -> folder.resolveSibling(number == 1 ? name : name + "-" + number));
    }

    private boolean holdsSomething() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isPresent();
        }
    }

    /** Takes it away with all that is in it. What was put aside stays: it was somebody else's. */
    void clear() throws IOException {
        Folders.deleteWithEmptyParent(folder);
    }
}
