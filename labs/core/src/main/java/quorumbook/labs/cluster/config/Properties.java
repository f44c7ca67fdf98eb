package quorumbook.labs.cluster.config;

import java.util.Map;
import java.util.stream.Collectors;

/** Builds the text of a properties file, and keeps its lines and comments in the order in which they were added. */
record Properties(String text) {
    static Properties empty() {
        return new Properties("");
    }

    Properties with(String key, Object value) {
        return new Properties(text + key + "=" + value + "\n");
    }

    /** Appends these settings, and removes the earlier lines with the same keys. */
    Properties overriddenBy(Map<String, String> settings) {
        if (settings.isEmpty()) {
            return this;
        }
        String kept = text.lines()
                .filter(line -> !settings.containsKey(line.split("=", 2)[0]))
                .collect(Collectors.joining("\n", "", "\n"));
        Properties all = new Properties(kept).comment("this exercise");
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            all = all.with(setting.getKey(), setting.getValue());
        }
        return all;
    }

    Properties comment(String words) {
        return new Properties(text + (text.isEmpty() ? "" : "\n") + "# " + words + "\n");
    }
}
