package io.phenixdb.jdbc;

import io.phenixdb.jdbc.value.MemoryBlob;
import io.phenixdb.jdbc.value.MemoryClob;
import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The Blobs and Clobs of {@code oid} columns . Each is read and written whole. Stateless. */
final class LargeObjects {
  private LargeObjects() {}

  /** Stores bytes or a string as a new object, and returns its OID. */
  static long create(Connection connection, Object content) throws SQLException {
    byte[] bytes =
        content instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) content;
    return call(connection, Long.class, "lo_from_bytea(0, ?)", bytes);
  }

  /** An object whose changes are written to the database. */
  static Blob blob(Connection connection, long oid) throws SQLException {
    return new MemoryBlob(read(connection, oid), bytes -> write(connection, oid, bytes));
  }

  /** The same for a text in UTF-8. */
  static NClob clob(Connection connection, long oid) throws SQLException {
    return new MemoryClob(
        new String(read(connection, oid), StandardCharsets.UTF_8),
        text -> write(connection, oid, text.getBytes(StandardCharsets.UTF_8)));
  }

  private static byte[] read(Connection connection, long oid) throws SQLException {
    return call(connection, byte[].class, "lo_get(?)", oid);
  }

  private static void write(Connection connection, long oid, byte[] bytes) throws SQLException {
    call(connection, String.class, "lo_set(?, ?)", oid, bytes);
  }

  private static <T> T call(Connection connection, Class<T> type, String call, Object... arguments)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement("SELECT " + call)) {
      for (int i = 0; i < arguments.length; i++) {
        select.setObject(i + 1, arguments[i]);
      }
      try (ResultSet row = select.executeQuery()) {
        row.next();
        T result = row.getObject(1, type);
        row.next(); // With auto-commit, the end of the result commits.
        return result;
      }
    }
  }
}
