package quorumbook.labs.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What differs on a lab's servers from our defaults. It is part of the shape, so labs with different settings never share a cluster.
 *
 * @param properties lines of {@code zoo.cfg} or {@code server.properties}, which replace ours
 * @param fullSpeed whether the JVMs get the optimizing compiler and more heap, instead of a quick start
 * @param metrics JMX name patterns of the MBeans that each server publishes for {@code MetricsProbe}
 */
public record ServerSettings(
        Map<String, String> properties, Map<String, String> systemProperties, boolean fullSpeed, List<String> metrics) {
    public static final ServerSettings DEFAULT = new ServerSettings(Map.of(), Map.of(), false, List.of());

    public ServerSettings {
        properties = Collections.unmodifiableMap(new TreeMap<>(properties));
        systemProperties = Collections.unmodifiableMap(new TreeMap<>(systemProperties));
        metrics = List.copyOf(metrics);
    }

    public ServerSettings with(String key, Object value) {
        return new ServerSettings(plus(properties, key, value), systemProperties, fullSpeed, metrics);
    }

    public ServerSettings withSystemProperty(String key, Object value) {
        return new ServerSettings(properties, plus(systemProperties, key, value), fullSpeed, metrics);
    }

    public ServerSettings atFullSpeed() {
        return new ServerSettings(properties, systemProperties, true, metrics);
    }

    public ServerSettings withMetrics(String... patterns) {
        return new ServerSettings(properties, systemProperties, fullSpeed, List.of(patterns));
    }

    private static Map<String, String> plus(Map<String, String> others, String key, Object value) {
        Map<String, String> all = new TreeMap<>(others);
        all.put(key, value.toString());
        return all;
    }
}
