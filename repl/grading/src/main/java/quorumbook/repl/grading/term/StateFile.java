package quorumbook.repl.grading.term;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.store.Store;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** A JSON file of the grades folder that carries facts from one run to the next. */
public record StateFile<T>(String name, Class<T> type) {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    /** @throws IllegalArgumentException if it is there and cannot be read */
    public Optional<T> read(Path out) {
        Path file = out.resolve(name);
        try {
            return Files.exists(file) ? Optional.of(JSON.readValue(StoredFile.bytes(file), type)) : Optional.empty();
        } catch (IOException | JacksonException e) {
            throw new IllegalArgumentException(
                    "Cannot read %s. Restore it from a backup, or delete it and grade all submissions again."
                            .formatted(file),
                    e);
        }
    }

    public void write(Store store, T content) throws IOException {
        store.keep(name, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(content) + "\n");
    }
}
