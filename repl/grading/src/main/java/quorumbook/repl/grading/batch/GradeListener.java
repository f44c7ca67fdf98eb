package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.util.List;
import quorumbook.repl.grading.store.Progress;

/** Receives the progress of a {@link GradeRun}. */
public interface GradeListener {
    interface Step extends Progress {
        /** Begins the next named sub-step of this step, and returns the receiver of the sub-step's progress. */
        default Progress next(String subStep) {
            return this;
        }
    }

    interface Work<T> {
        T run(Step step) throws IOException;
    }

    /** Runs a step. The listener may show the step's name and progress if it takes long. */
    <T> T runStep(String step, Work<T> work) throws IOException;

    /** Receives a description of the command's changes to the imports, before anything is judged. */
    void imported(List<String> sentences);
}
