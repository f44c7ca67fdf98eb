package quorumbook.repl.grading.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of {@code receipt.json}, which describes a receipt. It is read before the receipt's other files, and written after them.
 *
 * @param format always {@link #FORMAT}
 * @param shape the description of the cluster
 * @param submitted SHA-256 of the text that was run; empty if no text was run
 * @param timeLimit how long the submission was allowed to run; empty in receipts of Quorumbook's first versions
 * @param files SHA-256 of each other file of the receipt, by its relative path with forward slashes
 */
record Manifest(
        String format,
        String learner,
        String exercise,
        String attempt,
        long seed,
        String shape,
        String submitted,
        Optional<Duration> timeLimit,
        Outcome verdict,
        Instant gradedAt,
        Engine engine,
        SortedMap<String, String> files) {
    static final String FORMAT = "quorumbook-receipt/1";
    static final String FILE = "receipt.json";
    static final String RESULT = "result.json";
    static final String HISTORY = "history.jsonl";
    static final String SUBMISSION = "submission.jsh";
    static final String LOGS = "logs";
    static final String OTHER_TRY = "other-try";

    static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS, DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(tools.jackson.databind.MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    Manifest {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    static Manifest of(
            AttemptResult result, String shape, Optional<Duration> timeLimit, SortedMap<String, String> files) {
        return new Manifest(
                FORMAT,
                result.learner(),
                result.exercise(),
                result.attempt(),
                result.seed(),
                shape,
                result.submitted(),
                timeLimit,
                result.verdict(),
                result.gradedAt(),
                result.engine(),
                files);
    }

    String text() {
        return MAPPER.writer(SerializationFeature.INDENT_OUTPUT).writeValueAsString(this) + "\n";
    }

    /** @throws IllegalArgumentException if the text is not a manifest of this format */
    static Manifest parse(String text) {
        try {
            String format = MAPPER.readTree(text).path("format").asString("");
            if (!format.equals(FORMAT)) {
                throw new IllegalArgumentException("its format is '" + format + "', not " + FORMAT);
            }
            return MAPPER.readValue(text, Manifest.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("it is no receipt: " + e.getOriginalMessage(), e);
        }
    }

    /** Whether this manifest was written for the given result. */
    boolean matches(AttemptResult result) {
        return equals(of(result, shape, timeLimit, files));
    }
}
