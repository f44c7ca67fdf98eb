package quorumbook.labs.kafka.manyclients;

import static org.apache.kafka.common.quota.ClientQuotaEntity.CLIENT_ID;
import static org.apache.kafka.common.quota.ClientQuotaEntity.USER;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Finds the {@code producer_byte_rate} that the broker applies to a client without authentication. */
final class WriteQuotas {
    /** Means that there is no quota. It cannot be a real value, because Kafka accepts only positive quotas. */
    static final long NONE = 0;

    private static final String ANONYMOUS = "ANONYMOUS";

    /** How a quota's entity matches a user or client id, in Kafka's order of precedence. */
    private enum Match {
        BY_NAME,
        BY_DEFAULT,
        UNSPECIFIED,
        OTHER_NAME
    }

    private WriteQuotas() {}

    static long of(Admin admin, String clientId) throws ExecutionException, InterruptedException {
        return admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().entrySet().stream()
                .filter(quota -> match(quota.getKey(), USER, ANONYMOUS) != Match.OTHER_NAME
                        && match(quota.getKey(), CLIENT_ID, clientId) != Match.OTHER_NAME)
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing((ClientQuotaEntity entity) -> match(entity, USER, ANONYMOUS))
                                .thenComparing(entity -> match(entity, CLIENT_ID, clientId))))
                .flatMap(quota -> Optional.ofNullable(quota.getValue().get("producer_byte_rate")).stream())
                .findFirst()
                .map(Double::longValue)
                .orElse(NONE);
    }

    private static Match match(ClientQuotaEntity entity, String type, String name) {
        String entityName = entity.entries().get(type);
        if (entityName == null) {
            return entity.entries().containsKey(type) ? Match.BY_DEFAULT : Match.UNSPECIFIED;
        }
        return entityName.equals(name) ? Match.BY_NAME : Match.OTHER_NAME;
    }
}
