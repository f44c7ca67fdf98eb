package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.store.Store;

class RunSeedTest {
    @TempDir
    private Path out;

    @Test
    void whoGoesOnHasTheSameSeedUntilAnotherIsAskedFor() throws IOException {
        long first = seed(Optional.empty());

        assertThat(seed(Optional.empty())).isEqualTo(first);
        assertThat(seed(Optional.of(-7L))).isEqualTo(-7);
        assertThat(seed(Optional.empty())).isEqualTo(-7);
        assertThat(out.resolve("seed")).hasContent("-7");
        assertThat(out.resolve(".unfinished")).isEmptyDirectory();
    }

    private long seed(Optional<Long> wanted) throws IOException {
        try (Store store = Store.open(out)) {
            return RunSeed.chooseAndStore(out, store, wanted);
        }
    }
}
