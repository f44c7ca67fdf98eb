package quorumbook.agent.snippet;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Copies a variable's value from the prompt's JVM to a background job's JVM, serialized into a string literal. */
public final class ValueCopy {
    /** The maximum length of a string literal (JVMS 4.4.7). */
    private static final int MAX_LENGTH = 65_534;

    private ValueCopy() {}

    /** Serializes the value. Empty if it is not serializable, too large, or uses the learner's classes, whose names differ between JVMs. */
    static String write(@Nullable Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes) {
            @Override
            protected void annotateClass(Class<?> type) throws IOException {
                if (type.getClassLoader() instanceof SnippetLoader) {
                    throw new NotSerializableException(type.getName());
                }
            }
        }) {
            out.writeObject(value);
        } catch (IOException | RuntimeException e) {
            return "";
        }
        String text = Base64.getEncoder().encodeToString(bytes.toByteArray());
        return text.length() <= MAX_LENGTH ? text : "";
    }

    /** Deserializes the value. The variable's declaration in the background job calls this. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <T> T read(String text) {
        try (ObjectInputStream in = new ObjectInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            return (T) in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
