package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.store.Store;

/** The seed of a whole grading run. It is stored in the output folder, so that a later run gives every learner the same values again. */
final class RunSeed {
    private static final String FILE = "seed";
    /** Keeps a random seed short enough to be copied by hand. */
    private static final int BOUND = 1_000_000_000;

    private RunSeed() {}

    /**
     * Returns the requested seed, else the stored seed, else a random seed. Learners could prepare for a fixed default seed.
     *
     * @param store the store that has locked the folder
     */
    static long chooseAndStore(Path out, Store store, Optional<Long> requested) throws IOException {
        Path file = out.resolve(FILE);
        if (requested.isEmpty() && Files.exists(file)) {
            return readStored(file);
        }
        long seed = requested.orElseGet(() -> (long) new SecureRandom().nextInt(BOUND));
        store.save(FILE, seed + "\n");
        return seed;
    }

    private static long readStored(Path file) throws IOException {
        String text = StoredFile.text(file).strip();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ClusterException(
                    file + " should hold the run's seed, a number, but holds something else. Give it with --seed, or"
                            + " begin in another --out.",
                    e);
        }
    }
}
