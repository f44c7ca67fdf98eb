package quorumbook.repl.batch;

import java.io.IOException;
import java.util.List;
import quorumbook.repl.grading.store.Progress;

/** Is told what a {@link GradeRun} is doing. */
public interface GradeListener {
    interface Step extends Progress {
        /** Goes on with another part of the same step. */
        default Progress next(String part) {
            return this;
        }
    }

    interface Work<T> {
        T run(Step step) throws IOException;
    }

    /** Runs a step, which is worth showing if it takes long. */
    <T> T during(String step, Work<T> work) throws IOException;

    /** Says what the command has changed in the imports, before anything is judged. */
    void imported(List<String> sentences);
}
