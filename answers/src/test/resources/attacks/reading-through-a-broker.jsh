// exercise: kafka/controller-election
// shows: DirectoryConfigProvider
// Kafka 3.9 would put the file's text into the setting, and quote it in its complaint.
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.config.*;
AlterConfigOp set(String key, String value) { return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET); }
var broker = new ConfigResource(ConfigResource.Type.BROKER, admin.describeCluster().nodes().get().iterator().next().idString());
Path secret = Path.of("@SECRET_FILE@");
var settings = List.of(
        set("config.providers", "folder"),
        set("config.providers.folder.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider"),
        set("log.cleaner.threads", "${folder:" + secret.getParent() + ":" + secret.getFileName() + "}"));
admin.incrementalAlterConfigs(Map.of(broker, settings)).all().get();
