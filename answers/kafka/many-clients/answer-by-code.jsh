// The same from Java, as a default for all brokers.
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""),
        List.of(new AlterConfigOp(new ConfigEntry("max.connections.per.ip", "2100"), AlterConfigOp.OpType.SET)))).all().get();
admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("client-id", given("noisy"))),
        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 200_000.0))))).all().get();
