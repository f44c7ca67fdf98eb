package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import quorumbook.repl.file.SavedText;

/**
 * The file of {@code --command-config}: Java properties, as Kafka's tools take them.
 *
 * @param settings the connection and security settings
 * @param ignored the names of the other settings. A share consumer refuses some usual ones, such as {@code session.timeout.ms}.
 */
public record CommandConfig(Map<String, String> settings, List<String> ignored) {
    public static final CommandConfig NONE = new CommandConfig(Map.of(), List.of());

    private static final int MAX_BYTES = 1024 * 1024;
    private static final Pattern CONNECTION = Pattern.compile(
            "(security\\.|sasl\\.|ssl\\.|socket\\.connection\\.|config\\.providers|client\\.dns\\.lookup).*");

    /** Only such names are reported. After a missing backslash, part of a secret can be parsed as a name, and must not be printed. */
    private static final Pattern PRINTABLE = Pattern.compile("[a-z]+(\\.[a-z0-9]+)+");

    public CommandConfig {
        settings = Map.copyOf(settings);
        ignored = List.copyOf(ignored);
    }

    /**
     * @throws IOException if the file cannot be read, is not text, has a malformed escape, or has entries of which none is a Kafka setting
     */
    public static CommandConfig read(Path file) throws IOException {
        Properties all = new Properties();
        try {
            all.load(new StringReader(SavedText.read(file, MAX_BYTES)));
        } catch (IllegalArgumentException e) {
            throw new IOException("it has a malformed escape; write each backslash of a path twice", e);
        }
        Map<String, String> settings = new TreeMap<>();
        List<String> ignored = new ArrayList<>();
        for (String name : new TreeSet<>(all.stringPropertyNames())) {
            if (CONNECTION.matcher(name).matches()) {
                settings.put(name, all.getProperty(name).strip());
            } else if (PRINTABLE.matcher(name).matches()) {
                ignored.add(name);
            }
        }
        if (settings.isEmpty() && ignored.isEmpty() && !all.isEmpty()) {
            throw new IOException("it has no Kafka setting, such as security.protocol=SASL_SSL");
        }
        return new CommandConfig(settings, ignored);
    }

    @Override
    public String toString() {
        return "CommandConfig" + new TreeSet<>(settings.keySet());
    }
}
