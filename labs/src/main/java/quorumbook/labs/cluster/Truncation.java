package quorumbook.labs.cluster;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** The part of {@link Cluster#truncate} that both runtimes share. */
public final class Truncation {
    private Truncation() {}

    /** Replaces the file's content. */
    @FunctionalInterface
    public interface Overwrite {
        void with(byte[] content) throws IOException;
    }

    /** Cuts the file, reads it again, and returns the evidence. */
    public static List<String> of(Cluster cluster, NodeId node, String path, int length, Overwrite overwrite) {
        byte[] before = cluster.dataFile(node, path)
                .filter(content -> content.length > length)
                .orElseThrow(() ->
                        new ClusterException("%s has no file %s of more than %d bytes.".formatted(node, path, length)));
        try {
            overwrite.with(Arrays.copyOf(before, length));
        } catch (IOException e) {
            throw new ClusterException("Cannot write %s of %s (%s).".formatted(path, node, e.getMessage()), e);
        }
        if (cluster.dataFile(node, path)
                .filter(content -> content.length == length)
                .isEmpty()) {
            throw new ClusterException("%s of %s was not truncated.".formatted(path, node));
        }
        return List.of("%s had %d bytes, and has %d now".formatted(path, before.length, length));
    }
}
