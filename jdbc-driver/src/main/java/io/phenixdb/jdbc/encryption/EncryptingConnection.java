package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.ConnectionProperty;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A connection whose statements encrypt and decrypt the columns of {@code encryptedColumns}. */
public final class EncryptingConnection extends Interceptor {
  private final ColumnKeys keys;
  private final StatementForms forms;
  private final Map<String, EncryptedColumn> columns;

  private EncryptingConnection(Connection plain, Properties properties) throws SQLException {
    super(plain);
    this.columns = EncryptedColumn.parse(ConnectionProperty.ENCRYPTED_COLUMNS.in(properties));
    this.forms = new StatementForms(plain, columns);
    this.keys = ColumnKeys.read(ConnectionProperty.COLUMN_KEY_FILE.in(properties));
  }

  /**
   * The connection that the properties ask for. It takes over the plain one.
   *
   * @throws SQLException 08001 for invalid properties, 28000 if stored values have another key
   */
  public static Connection over(Connection plain, Properties properties) throws SQLException {
    if (ConnectionProperty.ENCRYPTED_COLUMNS.in(properties).isEmpty()
        && ConnectionProperty.COLUMN_KEY_FILE.in(properties).isEmpty()) {
      return plain;
    }
    try {
      EncryptingConnection connection = new EncryptingConnection(plain, properties);
      connection.checkKey(plain);
      return connection.as(Connection.class);
    } catch (SQLException e) {
      plain.close();
      throw e;
    }
  }

  /**
   * With a wrong key, a search would silently find nothing, so one value of each column is tried.
   */
  private void checkKey(Connection plain) throws SQLException {
    try (PreparedStatement find =
        plain.prepareStatement(
            "SELECT table_schema, table_name, column_name FROM information_schema.columns"
                + " WHERE lower(column_name) = ? AND table_schema NOT IN ('sys', 'information_schema', 'pg_catalog')")) {
      for (EncryptedColumn column : columns.values()) {
        find.setString(1, column.name());
        try (ResultSet found = find.executeQuery()) {
          while (found.next()) {
            checkKey(
                plain,
                column,
                quoted(found.getString(1)) + "." + quoted(found.getString(2)),
                quoted(found.getString(3)));
          }
        }
      }
    }
  }

  private void checkKey(Connection plain, EncryptedColumn column, String table, String name)
      throws SQLException {
    Object stored;
    try (Statement statement = plain.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT " + name + " FROM " + table + " WHERE " + name + " IS NOT NULL LIMIT 1")) {
      stored = row.next() ? row.getObject(1) : null;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("42")) {
        return; // The user may not read the table, or its policy needs a setting.
      }
      throw e;
    }
    if (stored instanceof byte[] bytes) {
      keys.decrypt(column, bytes);
    } else if (stored != null) {
      throw SqlErrors.of(
          "08001",
          "column " + name + " of " + table + " is in encryptedColumns, but is not of type BYTEA");
    }
  }

  static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  StatementAnalysis analyse(String sql) throws SQLException {
    return new StatementAnalysis(sql, columns, forms);
  }

  ColumnKeys keys() {
    return keys;
  }

  @Override
  @Nullable Object intercept(Object proxy, Method method, Object[] arguments) throws Throwable {
    StatementAnalysis analysis =
        analyse(method.getName().startsWith("prepare") ? (String) arguments[0] : "");
    if (method.getName().startsWith("prepare")) {
      arguments[0] = analysis.sql();
    }
    Object result = pass(method, arguments);
    if (result instanceof Statement statement) {
      return new EncryptingStatement(statement, this, (Connection) proxy, analysis)
          .as(method.getReturnType());
    }
    return result instanceof DatabaseMetaData metadata
        ? new Metadata(metadata, proxy).as(DatabaseMetaData.class)
        : result;
  }

  /** Metadata that does not hand out the plain connection. */
  private static final class Metadata extends Interceptor {
    private final Object connection;

    Metadata(DatabaseMetaData plain, Object connection) {
      super(plain);
      this.connection = connection;
    }

    @Override
    @Nullable Object intercept(Object proxy, Method method, Object[] arguments) throws Throwable {
      return method.getName().equals("getConnection") ? connection : pass(method, arguments);
    }
  }
}
