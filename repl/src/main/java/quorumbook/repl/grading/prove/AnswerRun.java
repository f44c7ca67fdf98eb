package quorumbook.repl.grading.prove;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.run.Examined;

/**
 * What one live run of an answer produced, without any verdict.
 *
 * @param runtime {@code processes} or {@code containers}
 * @param took from a ready cluster to the verdict
 * @param errors each input that failed, with its number, and each limit that was reached
 */
public record AnswerRun(String runtime, Duration took, List<String> errors, History history) {
    public AnswerRun {
        errors = List.copyOf(errors);
    }

    static AnswerRun of(String runtime, Examined examined) {
        Stream<String> failed = examined.failed().entrySet().stream()
                .map(input -> input.getKey() + "  "
                        + input.getValue().lines().findFirst().orElse(""));
        return new AnswerRun(
                runtime,
                examined.took(),
                Stream.concat(failed, examined.limits().stream()).toList(),
                examined.report().history());
    }
}
