package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Digest;
import io.phenixdb.migration.model.KeyFilter;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowConsumer;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.Audit;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets PostgreSQL print, count and hash its rows. */
record PostgresAudit(SqlConnection connection) implements Audit {
  @Override
  public List<TableName> tables() throws SQLException {
    String sql =
        """
        SELECT nspname, relname FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
        WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$|phenix_migration_)'
        """;
    return connection.rows(sql).stream()
        .map(row -> new TableName(row.text(0), row.text(1)))
        .toList();
  }

  @Override
  public List<String> columns(Table table) throws SQLException {
    return connection.columns(table.source().sql());
  }

  /** {@code concat} calls a type's output function, and a composite of NULLs is not NULL. */
  private static String text(Column column) {
    return "CASE WHEN pg_catalog.num_nulls(%1$s) = 0 THEN pg_catalog.concat(%1$s) COLLATE \"C\" END"
        .formatted(SqlText.identifier(column.sourceName()));
  }

  @Override
  public Digest digest(Table table) throws SQLException {
    String fields =
        SqlText.join(
            table.columns(),
            column -> "coalesce('v' || replace(" + text(column) + ", ',', ',,') || ',', 'n,')",
            ", ");
    return Digest.of(
        connection.row(
            """
            SELECT count(*), coalesce(sum(('x' || left(encode(sha256(pg_catalog.convert_to(
              pg_catalog.array_to_string(ARRAY[%s], ''), 'UTF8')), 'hex'), 15))::bit(60)::bigint), 0) FROM %s%s
            """
                .formatted(fields, table.only(), table.source().sql())));
  }

  @Override
  public void read(Table table, @Nullable KeyFilter filter, RowConsumer rows) throws SQLException {
    PostgresReader.copy(
        connection,
        SqlText.join(table.columns(), PostgresAudit::text, ", "),
        table.only() + table.source().sql() + KeyFilter.where(filter),
        line -> rows.accept(Row.ofCopyLine(new String(line, StandardCharsets.UTF_8))));
  }
}
