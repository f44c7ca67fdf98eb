package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputHistoryFileTest {
    private static final int WORKBOOKS = 4;

    @Test
    void workbooksThatStartAtTheSameMomentAllGetTheFile(@TempDir Path folder) throws Exception {
        ExecutorService workbooks = Executors.newFixedThreadPool(WORKBOOKS);
        try {
            CyclicBarrier together = new CyclicBarrier(WORKBOOKS);
            for (int round = 0; round < 200; round++) {
                Path file = folder.resolve(round + "/typed");
                Callable<Path> start = () -> {
                    together.await();
                    new InputHistoryFile(file).prepare();
                    return file;
                };
                for (Future<Path> started : workbooks.invokeAll(Collections.nCopies(WORKBOOKS, start))) {
                    assertThat(started.get()).isEmptyFile();
                }
            }
        } finally {
            workbooks.shutdownNow();
        }
    }
}
