package quorumbook.labs.kit;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import quorumbook.labs.Bench;

/** Changes the dynamic configuration of topics, brokers and groups with the exercise's admin client. */
public final class KafkaConfigs {
    private KafkaConfigs() {}

    /** Returns when the controller has stored the value. A broker applies it a moment later. */
    public static void set(Bench bench, ConfigResource resource, String key, Object value)
            throws ExecutionException, InterruptedException {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value.toString()), AlterConfigOp.OpType.SET);
        bench.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                .all()
                .get();
    }
}
