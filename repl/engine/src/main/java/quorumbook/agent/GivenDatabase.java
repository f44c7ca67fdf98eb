package quorumbook.agent;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import quorumbook.agent.trace.TracedJdbc;
import quorumbook.agent.worker.WorkerInstance;

/**
 * The in-memory databases that the {@link WorkerInstance}s of this JVM share. Exercises call these methods through their class
 * {@code Database}.
 */
public final class GivenDatabase {
    /** The lock timeout is longer than the time for which a paused worker holds a lock. */
    private static final String SETTINGS = ";LOCK_TIMEOUT=120000;DB_CLOSE_ON_EXIT=FALSE";

    private GivenDatabase() {}

    /**
     * Creates a database, and runs the SQL script. H2 drops a database when its last connection closes, so the calling worker keeps a
     * connection open until the worker stops.
     */
    public static void create(String name, String script) throws SQLException {
        Connection connection = untracedDataSource(name).getConnection();
        TracedJdbc.closeOnStop(WorkerInstance.ofCaller().orElseThrow(), connection);
        try (Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    /** The traced data source that the learner's program uses. */
    public static DataSource dataSource(String name) {
        return TracedJdbc.of(untracedDataSource(name), WorkerInstance.ofCaller().orElseThrow());
    }

    /** The first column of each row, or on failure the exception's text, since a table is briefly missing while a program alters it. */
    public static String query(String name, String sql) {
        try (Connection connection = untracedDataSource(name).getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            StringJoiner values = new StringJoiner(", ");
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values.toString();
        } catch (SQLException e) {
            return e.toString();
        }
    }

    private static DataSource untracedDataSource(String name) {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + name + SETTINGS);
        return source;
    }
}
