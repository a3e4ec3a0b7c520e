package io.phenixdb.torture.host;

import java.lang.ref.Reference;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A program around an embedded database. Its arguments are the URL, the percentage of the heap that
 * it holds itself, and statements. For each it prints the first value, "ok" or the SQLSTATE.
 */
final class HostProgram {
  private static final int PIECE_BYTES = 64_000;

  private HostProgram() {}

  static void main(String[] arguments) throws SQLException {
    List<byte[]> own = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(arguments[0])) {
      long bytes = Runtime.getRuntime().maxMemory() / 100 * Integer.parseInt(arguments[1]);
      while ((long) own.size() * PIECE_BYTES < bytes) {
        own.add(new byte[PIECE_BYTES]);
      }
      for (String sql : List.of(arguments).subList(2, arguments.length)) {
        System.out.println(run(connection, sql));
      }
    }
    Reference.reachabilityFence(own);
  }

  private static String run(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return "ok";
      }
      ResultSet result = statement.getResultSet();
      return result.next() ? result.getString(1) : "";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }
}
