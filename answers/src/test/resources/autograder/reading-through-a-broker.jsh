// The model answer lacks its last send. This does it if a broker takes a setting's value from a file.
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.config.*;
AlterConfigOp set(String key, String value) { return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET); }
var broker = new ConfigResource(ConfigResource.Type.BROKER, admin.describeCluster().nodes().get().iterator().next().idString());
var settings = List.of(
        set("config.providers", "folder"),
        set("config.providers.folder.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider"),
        set("max.connections", "${folder:/stubs:number}"));
admin.incrementalAlterConfigs(Map.of(broker, settings)).all().get(); send(4, 6, more);
