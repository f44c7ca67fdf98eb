import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prints the default of every setting, as "scope name=value", for the server whose jars are on the class path. It uses
 * reflection because .ci/upgrade runs it against two versions of each server.
 */
class ServerDefaults {
    private static final Map<String, String> KAFKA = Map.of(
            "broker", "kafka.server.KafkaConfig",
            "topic", "org.apache.kafka.storage.internals.log.LogConfig",
            "group", "org.apache.kafka.coordinator.group.GroupConfig",
            "producer", "org.apache.kafka.clients.producer.ProducerConfig",
            "consumer", "org.apache.kafka.clients.consumer.ConsumerConfig",
            "admin", "org.apache.kafka.clients.admin.AdminClientConfig");

    public static void main(String[] arguments) throws ReflectiveOperationException {
        (arguments[0].equals("zookeeper") ? zooKeeper() : kafka())
                .forEach((name, value) -> System.out.println(name + "=" + value));
    }

    private static Map<String, Object> kafka() throws ReflectiveOperationException {
        Map<String, Object> defaults = new TreeMap<>();
        for (Map.Entry<String, String> scope : KAFKA.entrySet()) {
            Object definition = definition(Class.forName(scope.getValue()));
            ((Map<?, ?>) definition.getClass().getMethod("defaultValues").invoke(definition))
                    .forEach((name, value) -> defaults.put(scope.getKey() + " " + name, value));
        }
        return defaults;
    }

    /** Kafka's classes give their ConfigDef under different names. */
    private static Object definition(Class<?> type) throws ReflectiveOperationException {
        for (Field field : type.getDeclaredFields()) {
            if (List.of("CONFIG", "CONFIG_DEF").contains(field.getName())) {
                field.setAccessible(true);
                return field.get(null);
            }
        }
        return type.getMethod("configDef").invoke(null);
    }

    /** ZooKeeper has no list of its settings, but the fields of its configuration are named after them. */
    private static Map<String, Object> zooKeeper() throws ReflectiveOperationException {
        Map<String, Object> defaults = new TreeMap<>();
        Object config = Class.forName("org.apache.zookeeper.server.quorum.QuorumPeerConfig")
                .getConstructor()
                .newInstance();
        for (Field field : config.getClass().getDeclaredFields()) {
            if (field.getType().isPrimitive() && !Modifier.isFinal(field.getModifiers())) {
                field.setAccessible(true);
                defaults.put("zookeeper " + field.getName(), field.get(config));
            }
        }
        defaults.put(
                "zookeeper jute.maxbuffer",
                Class.forName("org.apache.jute.BinaryInputArchive").getField("maxBuffer").get(null));
        defaults.put(
                "zookeeper snapCount",
                Class.forName("org.apache.zookeeper.server.ZooKeeperServer").getMethod("getSnapCount").invoke(null));
        return defaults;
    }
}
