package quorumbook.lessons;

import java.nio.file.Path;
import java.util.List;

/** Finds the mistakes in a lesson's file. */
public final class Lint {
    private Lint() {}

    public static List<Problem> ofLesson(Path file) {
        return new LessonLint(file).problems();
    }
}
