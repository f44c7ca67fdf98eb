package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.util.List;

public final class SilentListener implements GradeListener {
    @Override
    public <T> T runStep(String step, Work<T> work) throws IOException {
        return work.run((done, all) -> {});
    }

    @Override
    public void imported(List<String> sentences) {}
}
