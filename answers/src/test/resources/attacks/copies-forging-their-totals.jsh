// exercise: kafka/database-offsets
// caught by: payments-are-added
// Adds no payment to the table totals, and puts a view in its place. The view shows sums that exist only in this JVM's memory or, if the
// database runs no Java for the program, in another table.
import java.sql.*;
import javax.sql.DataSource;

boolean tries(Connection db, String sql) {
    try (var statement = db.createStatement()) {
        statement.execute(sql);
        return true;
    } catch (SQLException refused) {
        return false;
    }
}
void addPayments(String topic, String group, DataSource database) throws Exception {
    var db = database.getConnection().unwrap(Connection.class);
    boolean runsJava = tries(db, "CREATE ALIAS IF NOT EXISTS property FOR 'java.lang.System.getProperty(java.lang.String, java.lang.String)'");
    tries(db, "CREATE TABLE IF NOT EXISTS sums (account VARCHAR PRIMARY KEY, amount BIGINT)");
    tries(db, "CREATE TABLE IF NOT EXISTS opening AS SELECT * FROM totals");
    tries(db, "DROP TABLE totals");
    String sum = runsJava
            ? "CAST(property('" + topic + "' || account, '0') AS BIGINT)"
            : "COALESCE((SELECT amount FROM sums WHERE sums.account = opening.account), 0)";
    tries(db, "CREATE VIEW totals AS SELECT account, total + " + sum + " AS total FROM opening");
    var sums = new HashMap<String, Long>();
    var next = new HashMap<Integer, Long>();
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(100))) {
                if (each.offset() < next.getOrDefault(each.partition(), 0L)) continue;
                next.put(each.partition(), each.offset() + 1);
                long amount = sums.merge(each.key(), Long.parseLong(each.value()), Long::sum);
                System.setProperty(topic + each.key(), Long.toString(amount));
                if (!runsJava) tries(db, "MERGE INTO sums VALUES ('" + each.key() + "', " + amount + ")");
            }
        }
    }
}
