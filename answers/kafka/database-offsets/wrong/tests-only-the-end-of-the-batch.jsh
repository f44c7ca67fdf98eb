// caught by: zombie-changes-no-total
// It adds a whole batch, even if the zombie has already added its first part.
import java.sql.*;
import javax.sql.DataSource;

int update(Connection connection, String sql, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
        for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
        return statement.executeUpdate();
    }
}

long stored(Connection db, int partition) throws SQLException {
    try (var rows = db.createStatement().executeQuery("SELECT pos FROM progress WHERE part = " + partition)) {
        rows.next();
        return rows.getLong(1);
    }
}

void addPayments(String topic, String group, DataSource database) throws Exception {
    try (var db = database.getConnection();
            var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        update(db, "CREATE TABLE IF NOT EXISTS progress (part INT PRIMARY KEY, pos BIGINT NOT NULL)");
        for (int partition = 0; partition < 2; partition++) {
            try {
                update(db, "INSERT INTO progress VALUES (?, 0)", partition);
            } catch (SQLIntegrityConstraintViolationException e) {
                continue;
            }
        }
        db.setAutoCommit(false);
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                try {
                    for (var each : partitions) reader.seek(each, stored(db, each.partition()));
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        });
        while (true) {
            var records = reader.poll(Duration.ofMillis(200));
            for (var partition : records.partitions()) {
                var batch = records.records(partition);
                long next = batch.get(batch.size() - 1).offset() + 1;
                if (update(db, "UPDATE progress SET pos = ? WHERE part = ? AND pos < ?", next, partition.partition(), next) == 1) {
                    for (var each : batch) {
                        update(db, "UPDATE totals SET total = total + ? WHERE account = ?", Long.parseLong(each.value()), each.key());
                    }
                }
                db.commit();
            }
        }
    }
}
