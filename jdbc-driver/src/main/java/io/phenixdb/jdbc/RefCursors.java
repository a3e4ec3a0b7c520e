package io.phenixdb.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Reads the cursors whose names routines return. Stateless. */
final class RefCursors {
  private RefCursors() {}

  /** All remaining rows of a cursor, which is then closed; null for NULL. */
  static @Nullable ResultSet fetch(Connection connection, @Nullable String name)
      throws SQLException {
    if (name == null) {
      return null;
    }
    String quoted = '"' + name.replace("\"", "\"\"") + '"';
    Statement fetch =
        connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY);
    try (Statement close = connection.createStatement()) {
      ResultSet rows = fetch.executeQuery("FETCH ALL FROM " + quoted);
      // The rows must have arrived before the cursor ends.
      rows.afterLast();
      rows.beforeFirst();
      close.execute("CLOSE " + quoted);
      fetch.closeOnCompletion();
      return rows;
    } catch (SQLException e) {
      fetch.close();
      throw e;
    }
  }
}
