package io.phenixdb.executor.connection.avatica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.jdbc.PhenixConnection;
import io.phenixdb.jdbc.RoutingCounts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;

/** A routing connection to {@link SimulatedNodes}, and a distributed table of 100 rows. */
abstract class RoutingFixture {
  static final String SELECT = "SELECT n FROM t WHERE id = ?";
  static final String UPDATE = "UPDATE t SET n = n + 1 WHERE id = ?";

  SimulatedNodes cluster;
  Connection connection;

  @BeforeEach
  void start() throws Exception {
    cluster = new SimulatedNodes();
    connection = DriverManager.getConnection(cluster.url());
    run("CREATE TABLE t (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)");
    run("INSERT INTO t SELECT x, 0 FROM generate_series(1, 100) g (x)");
  }

  @AfterEach
  void stop() throws SQLException {
    connection.close();
    cluster.close();
  }

  void reconnect(String properties) throws SQLException {
    connection.close();
    connection = DriverManager.getConnection(cluster.url() + "?" + properties);
  }

  /** The first value of the result, or the update count. */
  String run(String sql, @Nullable Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      if (!statement.execute()) {
        return String.valueOf(statement.getUpdateCount());
      }
      ResultSet rows = statement.getResultSet();
      return rows.next() ? rows.getString(1) : "none";
    }
  }

  /** As {@link #run}, for a statement that must reach a certain node. */
  String runOn(int node, String sql, @Nullable Object... values) throws SQLException {
    String result = run(sql, values);
    assertEquals(node, cluster.executedOn, sql);
    return result;
  }

  /** A key of the shard with a number, which the node with that number leads at first. */
  int keyOn(int shard) throws SQLException {
    return Integer.parseInt(run("SELECT MIN(id) FROM t WHERE SHARD_OF(t) = " + shard));
  }

  RoutingCounts counts() throws SQLException {
    return connection.unwrap(PhenixConnection.class).routingCounts();
  }

  static void assertFails(String state, Executable call) {
    SQLException failure = assertThrows(SQLException.class, call);
    assertEquals(state, failure.getSQLState(), failure.getMessage());
  }
}
