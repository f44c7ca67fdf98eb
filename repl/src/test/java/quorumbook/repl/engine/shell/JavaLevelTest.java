package quorumbook.repl.engine.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.repl.engine.Connections;

/** Java 11 takes the place of the grader's level, so that these tests also mean something on JDK 17. */
@Tag("slow")
class JavaLevelTest {
    private static List<String> refusedLines(String submission, int level) {
        return JavaLevel.refusals(submission, level, List.of(), Connections.none()).stream()
                .map(problem -> problem.lineText().strip())
                .toList();
    }

    @Test
    void namesEachLineThatNeedsANewerLibraryOrLanguage() {
        String submission = """
                zk ls /
                List<Integer> numbers() {
                    int old = List.of(1).size();
                    return Stream.of(old).toList();
                }
                record Pair(int left) {}
                """;

        assertThat(refusedLines(submission, 11))
                .containsExactly("return Stream.of(old).toList();", "record Pair(int left) {}");
        assertThat(refusedLines(submission, 17)).isEmpty();
    }

    @Test
    void aLineThatNoReleaseCompilesIsNotBlamedOnTheLevel() {
        assertThat(refusedLines("int wrong = \"text\";", 11)).isEmpty();
    }
}
