package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowSink;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a snapshot with ordinary queries. A subclass converts the values. */
public abstract class JdbcReader implements Snapshot.Reader {
  public static final int FETCH_ROWS = 256;

  protected final SqlConnection connection;

  /** Reads one column of a result in PostgreSQL's text form. */
  public interface ValueReader {
    /**
     * The value of the current row.
     *
     * @throws IllegalArgumentException if the target cannot hold the value unchanged
     */
    @Nullable String read(ResultSet result, int index) throws SQLException;
  }

  /** Takes ownership of a connection whose transaction holds the snapshot. */
  protected JdbcReader(SqlConnection connection) {
    this.connection = connection;
  }

  protected abstract ValueReader reader(Column column);

  protected String quote(String name) {
    return SqlText.identifier(name);
  }

  protected String from(Table table) {
    return table.source().sql();
  }

  /** The expression that selects a column for its {@link #reader}. */
  protected String select(Column column) {
    return quote(column.sourceName());
  }

  /** The fetch size with which the driver streams a result. */
  protected int fetchSize() throws SQLException {
    return FETCH_ROWS;
  }

  @Override
  public long estimateRows(Table table) throws SQLException {
    return connection.row("SELECT COUNT(*) FROM " + from(table)).number(0);
  }

  @Override
  public Row bounds(Table table, Column column) throws SQLException {
    String name = quote(column.sourceName());
    return connection.row("SELECT MIN(%s), MAX(%s) FROM %s".formatted(name, name, from(table)));
  }

  @Override
  public void read(Table table, KeyRange range, RowSink sink) throws SQLException {
    List<ValueReader> readers = table.columns().stream().map(this::reader).toList();
    String sql =
        "SELECT %s FROM %s%s"
            .formatted(
                SqlText.join(table.columns(), this::select, ", "),
                from(table),
                range.where(table, this::quote));
    try (Statement statement = connection.jdbc().createStatement()) {
      statement.setFetchSize(fetchSize());
      ResultSet result = statement.executeQuery(sql);
      while (result.next()) {
        sink.accept(row(table, readers, result).copyLine().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  /** Reads the current row, and names it if a value is refused. */
  public static Row row(Table table, List<ValueReader> readers, ResultSet result)
      throws SQLException {
    @Nullable String[] values = new String[readers.size()];
    int bad = -1;
    String reason = "";
    for (int i = 0; i < values.length; i++) {
      try {
        values[i] = readers.get(i).read(result, i + 1);
      } catch (IllegalArgumentException e) {
        // The message needs the key, which may come later in the row.
        values[i] = "?";
        bad = i;
        reason = MigrationException.reason(e);
      }
    }
    if (bad >= 0) {
      throw MigrationException.ofValue(table, table.columns().get(bad), new Row(values), reason);
    }
    return new Row(values);
  }

  /** Decodes a string, and throws {@link IllegalArgumentException} for invalid bytes. */
  public static String decode(byte[] bytes, Charset charset) {
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(
          Table.abbreviate(Row.hex(bytes)) + " is not valid " + charset.name(), e);
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
