package quorumbook.repl.grading.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * What a learner's earlier submissions scored, as Gradescope tells an autograder in {@code submission_metadata.json}: the
 * autograder's script lays a copy in the folder that the format writes to.
 */
final class Before {
    /** No learner's folder can have this name: {@link FileName} begins none with a dot. */
    static final String FILE = ".submission_metadata.json";

    private final Map<String, Score> scores;

    private Before(Map<String, Score> scores) {
        this.scores = Collections.unmodifiableMap(new LinkedHashMap<>(scores));
    }

    /** What a test scored, and what it was worth then. */
    record Score(BigDecimal earned, BigDecimal max) {}

    static Before nothing() {
        return new Before(Map.of());
    }

    /** What the copy in that folder says; nothing if there is none, or if it says nothing that we understand. */
    static Before in(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return nothing();
        }
        try {
            JsonNode metadata = JsonText.MAPPER.readTree(Files.readAllBytes(file));
            // Only the latest has results; an attempt that broke is none.
            List<JsonNode> valid = metadata.path("previous_submissions")
                    .valueStream()
                    .filter(each -> !each.path("autograder_error").asBoolean(false))
                    .filter(each -> each.path("results").path("tests").isArray())
                    .toList();
            return valid.isEmpty() ? nothing() : new Before(scores(valid.get(valid.size() - 1)));
        } catch (JacksonException e) {
            // Whatever Gradescope left there, this run's own verdicts must be written.
            return nothing();
        }
    }

    private static Map<String, Score> scores(JsonNode submission) {
        Map<String, Score> scores = new LinkedHashMap<>();
        submission.path("results").path("tests").forEach(test -> {
            if (test.path("name").isString() && test.path("score").isNumber()) {
                BigDecimal earned = test.path("score").decimalValue().max(BigDecimal.ZERO);
                scores.put(
                        test.path("name").asString(),
                        new Score(earned, test.path("max_score").decimalValue(earned)));
            }
        });
        return scores;
    }

    /** What the test of that name last scored. */
    Optional<BigDecimal> score(String test) {
        return Optional.ofNullable(scores.get(test)).map(Score::earned);
    }

    /** The tests of an exercise, as rows that nobody could judge. */
    List<Row> rows(String exercise) {
        String beginning = exercise + ": ";
        return scores.entrySet().stream()
                .filter(each -> each.getKey().startsWith(beginning))
                .map(each -> Row.unnamed(
                        each.getKey().substring(beginning.length()),
                        each.getValue().max()))
                .toList();
    }
}
