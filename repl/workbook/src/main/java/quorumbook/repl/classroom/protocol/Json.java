package quorumbook.repl.classroom.protocol;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import quorumbook.labs.history.StoredTemplates;
import quorumbook.labs.text.Texts;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.file.StoredFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes classroom messages and files as JSON. Unknown fields are ignored, so that a later release can add fields. */
public final class Json {
    private static final int FILE_VERSION = 1;
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private Json() {}

    /** Marks a record whose formatted messages are written together with their templates, so that the receiver can translate them. */
    public interface Translatable {}

    public static byte[] encode(Record message) {
        return MAPPER.writeValueAsBytes(message instanceof Translatable ? fields(message) : message);
    }

    private static ObjectNode fields(Record content) {
        ObjectNode tree = MAPPER.valueToTree(content);
        if (content instanceof Translatable) {
            StoredTemplates.addTo(tree);
        }
        return tree;
    }

    /** @throws IOException if the bytes are not such a message */
    public static <T extends Record> T decode(byte[] json, Class<T> type) throws IOException {
        return convert(parse(json), type);
    }

    /** Writes the record with a field {@code version}, atomically and durably, for the owner only. */
    public static void writeFile(Path file, Record content) throws IOException {
        ObjectNode fields = fields(content);
        JsonNode versioned =
                MAPPER.createObjectNode().put("version", FILE_VERSION).setAll(fields);
        PrivateFiles.write(file, MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(versioned));
    }

    /** @throws IOException with a message that names the file */
    public static <T extends Record> T readFile(Path file, Class<T> type) throws IOException {
        return readFile(file, type, content -> {});
    }

    /** @param migration changes the content of an earlier release into today's */
    public static <T extends Record> T readFile(Path file, Class<T> type, Consumer<ObjectNode> migration)
            throws IOException {
        byte[] json = StoredFile.bytes(file);
        try {
            JsonNode content = parse(json);
            int version = content.path("version").asInt(0);
            if (version != FILE_VERSION) {
                throw new IOException(
                        Texts.of("it has version {0}, and this Quorumbook reads {1}", version, FILE_VERSION));
            }
            migration.accept((ObjectNode) content);
            return convert(content, type);
        } catch (IOException e) {
            throw new IOException(Texts.of("{0} cannot be read: {1}", file, e.getMessage()), e);
        }
    }

    private static JsonNode parse(byte[] json) throws IOException {
        try {
            JsonNode tree = MAPPER.readTree(json);
            if (!tree.isObject()) {
                throw new IOException("it is not a JSON object");
            }
            return tree;
        } catch (JacksonException e) {
            throw new IOException("it is not valid JSON", e);
        }
    }

    private static <T extends Record> T convert(JsonNode tree, Class<T> type) throws IOException {
        try {
            if (Translatable.class.isAssignableFrom(type)) {
                StoredTemplates.restore((ObjectNode) tree);
            }
            return MAPPER.treeToValue(tree, type);
        } catch (JacksonException e) {
            throw new IOException("a field is missing or invalid", e);
        }
    }
}
