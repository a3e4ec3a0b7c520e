package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowSink;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Audit;
import io.phenixdb.migration.source.JdbcReader;
import io.phenixdb.migration.source.Snapshot;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/** Reads a snapshot with {@code COPY}, whose lines the target takes without conversion. */
final class PostgresReader implements Snapshot.Reader {
  private static final String INVALID_ENCODING = "22021";

  private final SqlConnection connection;

  PostgresReader(SqlConnection connection) {
    this.connection = connection;
  }

  private static String from(Table table) {
    return table.only() + table.source().sql();
  }

  @Override
  public long estimateRows(Table table) throws SQLException {
    // A table that was never analyzed is taken to have rows of 100 bytes.
    String sql =
        """
        SELECT coalesce(sum(CASE WHEN reltuples > 0 THEN reltuples
          ELSE pg_catalog.pg_relation_size(oid) / 100 END), 0)::bigint
        FROM pg_class WHERE relkind = 'r' AND oid = ANY (?::text[]::regclass[])\
        """;
    Object relations = PostgresSource.relations(List.of(table)).toArray(String[]::new);
    return connection.row(sql, relations).number(0);
  }

  @Override
  public Row bounds(Table table, Column column) throws SQLException {
    // There is no min() for UUIDs.
    String first =
        "SELECT %s FROM %s ORDER BY 1"
            .formatted(SqlText.identifier(column.sourceName()), from(table));
    return connection.row("SELECT (%s LIMIT 1), (%s DESC LIMIT 1)".formatted(first, first));
  }

  @Override
  public void read(Table table, KeyRange range, RowSink sink) throws SQLException {
    String rows = from(table) + range.where(table, SqlText::identifier);
    try {
      copy(connection, SqlText.identifiers(table.columnNames()), rows, sink);
    } catch (SQLException e) {
      if (INVALID_ENCODING.equals(e.getSQLState())) {
        connection.execute("ROLLBACK");
        findInvalidText(table, rows);
      }
      throw e;
    }
  }

  @Override
  public Audit audit() {
    return new PostgresAudit(connection);
  }

  static void copy(SqlConnection connection, String columns, String rows, RowSink sink)
      throws SQLException {
    CopyOut copy =
        connection
            .jdbc()
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyOut("COPY (SELECT " + columns + " FROM " + rows + ") TO STDOUT");
    for (byte[] line = copy.readFromCopy(); line != null; line = copy.readFromCopy()) {
      sink.accept(line);
    }
  }

  /** Names the value that is not UTF-8, which a database in {@code SQL_ASCII} can hold. */
  private void findInvalidText(Table table, String rows) throws SQLException {
    String columns =
        SqlText.join(
            table.columnNames(),
            name ->
                "encode(pg_catalog.convert_to("
                    + SqlText.identifier(name)
                    + "::text, 'SQL_ASCII'), 'hex')",
            ", ");
    copy(
        connection,
        columns,
        rows,
        line -> requireUtf8(table, Row.ofCopyLine(new String(line, StandardCharsets.UTF_8))));
  }

  private static void requireUtf8(Table table, Row hex) {
    List<byte[]> values =
        IntStream.range(0, hex.size()).mapToObj(i -> HexFormat.of().parseHex(hex.text(i))).toList();
    for (int i = 0; i < values.size(); i++) {
      try {
        JdbcReader.decode(values.get(i), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        Row row =
            new Row(
                values.stream()
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                    .toArray(String[]::new));
        throw MigrationException.ofValue(
            table, table.columns().get(i), row, MigrationException.reason(e));
      }
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
