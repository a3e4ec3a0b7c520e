package io.phenixdb.torture.isolation;

import io.phenixdb.torture.isolation.ObservedTransaction.Operation;
import io.phenixdb.torture.isolation.ObservedTransaction.Read;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Reads all lists at one node of a cluster, whatever its part. Confined to one thread. */
final class ListReader implements AutoCloseable {
  private final Connection connection;

  ListReader(String url) throws SQLException {
    this.connection = DriverManager.getConnection(url);
  }

  /** The lists in one snapshot: the latest of the cluster, or what has reached the node. */
  List<Operation> read(boolean linearizable) throws SQLException {
    List<Operation> reads = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET read_consistency = '" + (linearizable ? "linearizable'" : "local'"));
      try (ResultSet rows = statement.executeQuery("SELECT k, v FROM lists")) {
        while (rows.next()) {
          reads.add(new Read(rows.getInt(1), ObservedTransaction.toList(rows.getString(2))));
        }
      }
    }
    return reads;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
