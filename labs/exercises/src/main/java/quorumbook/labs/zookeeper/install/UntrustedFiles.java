package quorumbook.labs.zookeeper.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;

/**
 * Copies the files that untrusted code has written in a sandbox to the servers' folders on this machine. It writes only the files that a
 * server reads, under fixed names, and writes nothing for a server whose zoo.cfg could do harm.
 */
record UntrustedFiles(InstallPlan plan, Map<String, byte[]> files) {
    private static final String CONFIGURATION = "zoo.cfg";
    private static final String MYID = HandInstalled.DATA + "/myid";
    private static final int MAX_SHOWN_KEY_LENGTH = 80;

    /** The current files of the sandbox's shared folder; empty if the learner works directly in a folder of this machine. */
    static Optional<UntrustedFiles> of(Bench bench) {
        return bench.shelf().map(shelf -> new UntrustedFiles(new InstallPlan(bench.given()), shelf.files()));
    }

    /** @throws ClusterException if the server's zoo.cfg is not allowed, or the files cannot be written */
    void writeFilesOf(NodeId server) {
        Optional<UntrustedConfig> configuration =
                content(server, CONFIGURATION).map(text -> UntrustedConfig.read(plan, server, text));
        configuration.flatMap(UntrustedConfig::firstForbiddenKey).ifPresent(key -> {
            throw refusal(server + "/" + CONFIGURATION, key);
        });
        Path home = plan.clusterSpec().home(server);
        try {
            writeOrDelete(home.resolve(CONFIGURATION), configuration.map(UntrustedConfig::text));
            writeOrDelete(home.resolve(MYID), content(server, MYID));
            // A regular file at the log folder's path keeps the server from starting. Copy it, to get the same result
            // as without a sandbox.
            writeOrDelete(home.resolve(HandInstalled.LOG), content(server, HandInstalled.LOG));
        } catch (IOException e) {
            throw new ClusterException(
                    Message.of("Cannot write the files of {0} ({1}).", server, String.valueOf(e.getMessage())), e);
        }
    }

    private static ClusterException refusal(String file, String key) {
        String truncatedKey = key.length() > MAX_SHOWN_KEY_LENGTH ? key.substring(0, MAX_SHOWN_KEY_LENGTH) + "…" : key;
        return new ClusterException(Message.of(
                "{0} says {1}. From a submission in the sandbox no server of this machine is started with that. Read the file; if it does no harm, grade this submission by itself, with --trust.",
                file, truncatedKey));
    }

    private Optional<byte[]> content(NodeId server, String name) {
        return Optional.ofNullable(files.get(server + "/" + name));
    }

    private static void writeOrDelete(Path file, Optional<byte[]> content) throws IOException {
        if (content.isPresent()) {
            Folders.delete(file);
            Files.createDirectories(file.getParent());
            Files.write(file, content.get());
        } else if (Files.isRegularFile(file)) {
            Files.delete(file);
        }
    }
}
