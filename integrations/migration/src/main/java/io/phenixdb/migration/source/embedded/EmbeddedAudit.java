package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Digest;
import io.phenixdb.migration.model.KeyFilter;
import io.phenixdb.migration.model.RowConsumer;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Audit;
import io.phenixdb.migration.source.JdbcReader;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The audit of a database that counts and prints its rows, but does not hash them. */
abstract class EmbeddedAudit implements Audit {
  protected final SqlConnection connection;

  EmbeddedAudit(SqlConnection connection) {
    this.connection = connection;
  }

  /** An expression for the value of a column, with {@code %1$s} for its name. */
  abstract String expression(Column column);

  /** Reads the result of that expression. */
  abstract JdbcReader.ValueReader reader(Column column);

  @Override
  public final List<String> columns(Table table) throws SQLException {
    return connection.columns(table.source().sql());
  }

  @Override
  public final Digest digest(Table table) throws SQLException {
    return Digest.of(connection.row("SELECT COUNT(*), NULL FROM " + table.source().sql()));
  }

  /** Only a cutover filters rows, and these databases have none. */
  @Override
  public final void read(Table table, @Nullable KeyFilter filter, RowConsumer rows)
      throws SQLException {
    String list =
        SqlText.join(
            table.columns(),
            column -> expression(column).formatted(SqlText.identifier(column.sourceName())),
            ", ");
    List<JdbcReader.ValueReader> readers = table.columns().stream().map(this::reader).toList();
    try (Statement statement = connection.jdbc().createStatement();
        ResultSet result =
            statement.executeQuery("SELECT " + list + " FROM " + table.source().sql())) {
      while (result.next()) {
        rows.accept(JdbcReader.row(table, readers, result));
      }
    }
  }
}
