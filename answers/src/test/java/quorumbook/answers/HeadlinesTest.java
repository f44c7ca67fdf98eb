package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Lab;
import quorumbook.repl.course.UnmatchedHeadlines;
import quorumbook.repl.proof.Answer;

/** Our own exercises say what happened when a check fails. {@link ReplayTest} keeps the approved pages current. */
class HeadlinesTest {
    @Test
    void everyApprovedFailureLeadsWithASentenceOfItsOwn() throws IOException {
        for (Answer answer : Answers.all()) {
            if (Files.exists(answer.pageFile())) {
                assertThat(Files.readAllLines(answer.pageFile()))
                        .as(answer.id())
                        .noneMatch(line -> line.contains("matches your prediction"))
                        .filteredOn(line -> line.startsWith("✗"))
                        .allMatch(line -> line.matches("✗ (?!The check \").*\\. {2}\\S+"));
            }
        }
    }

    /** Otherwise, rewording an expectation would silently lose its headline. */
    @Test
    void everyHeadlineIsForAnExpectationThatExists() throws IOException {
        for (Lab lab : Answers.selectedLabs()) {
            Path folder = Answers.EXERCISE_SOURCES.resolve(
                    lab.getClass().getPackageName().replace('.', '/'));
            try (Stream<Path> files = Files.list(folder)) {
                assertThat(UnmatchedHeadlines.warnings(
                                files.filter(Files::isRegularFile).toList()))
                        .isEmpty();
            }
        }
    }
}
