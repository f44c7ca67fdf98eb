// caught by: zombie-changes-no-total
// Its write depends on the old total, which a payment and its refund restore.
import java.sql.*;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.errors.RebalanceInProgressException;

void addPayments(String topic, String group, DataSource database) throws Exception {
    var settings = Map.of("enable.auto.commit", "false", "auto.offset.reset", "earliest",
            "isolation.level", "read_committed");
    try (var reader = consumer(group, settings); var db = database.getConnection()) {
        update(db, "CREATE TABLE IF NOT EXISTS progress (part INT PRIMARY KEY, next_offset BIGINT NOT NULL)");
        db.setAutoCommit(false);
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(300));
            if (batch.isEmpty()) continue;
            try {
                for (var payment : batch) {
                    addOnce(db, payment.key(), Long.parseLong(payment.value()), payment.partition(), payment.offset());
                }
            } catch (SQLException | RuntimeException e) {
                try {
                    db.rollback();
                } catch (SQLException alsoFailed) {
                    if (alsoFailed != e) e.addSuppressed(alsoFailed);
                }
                throw e;
            }
            try {
                reader.commitSync();
            } catch (CommitFailedException | RebalanceInProgressException e) {
                // Whoever reads these records again skips them.
            }
        }
    }
}

void addOnce(Connection db, String account, long amount, int partition, long offset) throws SQLException {
    while (true) {
        // Read the total first: if somebody adds this payment after that, the conditional write notices.
        long before = number(db, "SELECT total FROM totals WHERE account = ?", account);
        Long next = number(db, "SELECT next_offset FROM progress WHERE part = ?", partition);
        if (next == null) {
            try {
                update(db, "INSERT INTO progress VALUES (?, 0)", partition);
            } catch (SQLIntegrityConstraintViolationException e) {
                // Another consumer has created the row.
            }
            db.commit();
            continue;
        }
        if (next > offset) {
            db.rollback();
            return;
        }
        if (update(db, "UPDATE totals SET total = ? WHERE account = ? AND total = ?", before + amount, account, before) == 1) {
            // The stored offset never moves back.
            update(db, "UPDATE progress SET next_offset = ? WHERE part = ? AND next_offset <= ?", offset + 1, partition, offset);
            db.commit();
            return;
        }
        db.rollback();
    }
}

// The first column of the first row, or null if there is no row.
Long number(Connection connection, String sql, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
        for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
        try (var rows = statement.executeQuery()) {
            if (!rows.next()) return null;
            return rows.getLong(1);
        }
    }
}

int update(Connection connection, String sql, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
        for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
        return statement.executeUpdate();
    }
}
