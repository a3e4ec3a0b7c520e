package io.phenixdb.benchmarks.measure;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The connections of a benchmark's clients, which are closed together. Confined to one thread. */
public final class Clients implements AutoCloseable {
  private final List<Connection> connections = new ArrayList<>();

  /** Takes over a connection, and returns it. */
  public Connection add(Connection connection) {
    connections.add(connection);
    return connection;
  }

  public List<Connection> all() {
    return connections;
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : connections) {
      connection.close();
    }
  }
}
