package quorumbook.labs.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.config.NodeFiles;
import quorumbook.labs.text.Texts;

/** The folders in which a server stores its data, with the operations to initialize and wipe them. */
sealed interface ServerStorage {
    Path data();

    /** Writes the files that the server needs before its first start. */
    void initialize(NodeFiles files) throws IOException;

    List<Path> writtenFolders();

    /** Deletes everything that the server has written. */
    void wipe() throws IOException;

    /** Describes the folder's contents after a wipe, as a sentence for the learner. */
    String describeWiped(NodeFiles files);

    /** A data folder that Quorumbook creates and owns. */
    record Managed(Path data) implements ServerStorage {
        @Override
        public void initialize(NodeFiles files) throws IOException {
            Files.createDirectories(data);
            for (Map.Entry<String, byte[]> file : files.dataFiles().entrySet()) {
                Path path = data.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
        }

        @Override
        public List<Path> writtenFolders() {
            return List.of(data);
        }

        @Override
        public void wipe() throws IOException {
            Folders.delete(data);
        }

        @Override
        public String describeWiped(NodeFiles files) {
            return Texts.of(
                    "the data folder holds nothing but {0}",
                    files.dataFiles().isEmpty()
                            ? "its name"
                            : String.join(
                                    ", ",
                                    files.dataFiles().keySet().stream().sorted().toList()));
        }
    }

    /** The folders of a server that the learner installs. Quorumbook writes nothing there, and a wipe deletes only the server's data. */
    record LearnerInstalled(HandInstalled spec, NodeId server) implements ServerStorage {
        private static final String VERSION = "version-2";

        @Override
        public Path data() {
            return spec.home(server).resolve(HandInstalled.DATA);
        }

        @Override
        public void initialize(NodeFiles files) {
            // The learner creates these files.
        }

        @Override
        public List<Path> writtenFolders() {
            return Stream.of(data(), spec.home(server).resolve(HandInstalled.LOG))
                    .map(folder -> folder.resolve(VERSION))
                    .toList();
        }

        @Override
        public void wipe() throws IOException {
            for (Path written : writtenFolders()) {
                if (Files.exists(written)) {
                    requireInsideInstallation(written);
                    Folders.delete(written);
                }
            }
        }

        /** Refuses a symbolic link that leads out of the learner's installation, because it could point to an unrelated server's data. */
        private void requireInsideInstallation(Path written) throws IOException {
            if (!written.toRealPath().startsWith(spec.folder().toRealPath())) {
                throw new ClusterException(Texts.of(
                        "{0} leads out of {1}, and is not emptied. Use a folder, not a link.", written, spec.folder()));
            }
        }

        @Override
        public String describeWiped(NodeFiles files) {
            return Texts.of("{0} is gone", VERSION);
        }
    }
}
