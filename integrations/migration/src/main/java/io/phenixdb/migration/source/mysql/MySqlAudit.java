package io.phenixdb.migration.source.mysql;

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
import io.phenixdb.migration.source.JdbcReader;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lets MySQL or MariaDB transcode, print, count and hash its rows. */
record MySqlAudit(SqlConnection connection) implements Audit {
  private static final String WITHOUT_TRAILING_ZEROS =
      "IF(LOCATE('.', %1$s), TRIM(TRAILING '.' FROM TRIM(TRAILING '0' FROM %1$s)), CONCAT(%1$s))";

  /** Makes the sum negative. It stands for a row whose text exceeds {@code max_allowed_packet}. */
  private static final String UNHASHED = "-" + "9".repeat(40);

  @Override
  public List<TableName> tables() throws SQLException {
    return connection.rows("SHOW FULL TABLES").stream()
        .filter(row -> !row.text(1).equals("VIEW") && !row.text(0).startsWith("phenix_migration_"))
        .map(row -> new TableName("", row.text(0)))
        .toList();
  }

  private static String from(Table table) {
    return MySqlSource.quote(table.source().name());
  }

  @Override
  public List<String> columns(Table table) throws SQLException {
    return connection.columns(from(table));
  }

  /** The expression for the UTF-8 text of a column, or nothing for a binary one. */
  private static Optional<String> text(Column column) {
    String type = column.sourceType();
    String value =
        switch (type.split("[ (]", 2)[0]) {
          case "tinyint", "smallint", "mediumint", "int", "bigint", "decimal", "year" -> "%1$s + 0";
          case "bit" -> type.equals("bit(1)") ? "ELT(%1$s + 1, 'f', 't')" : "%1$s + 0";
          case "float" -> "%1$s + 0e0";
          case "time", "datetime" -> WITHOUT_TRAILING_ZEROS;
          case "timestamp" -> "CONCAT(" + WITHOUT_TRAILING_ZEROS + ", '+00')";
          case "double", "date", "uuid", "inet4", "inet6" -> "CONCAT(%1$s)";
          case "char",
              "varchar",
              "tinytext",
              "text",
              "mediumtext",
              "longtext",
              "enum",
              "set",
              "json" ->
              "%1$s";
          default -> null;
        };
    return Optional.ofNullable(value)
        .map(format ->
            "CONVERT(CONVERT("
                + format.formatted(MySqlSource.quote(column.sourceName()))
                + " USING utf8mb4) USING binary)");
  }

  private static String field(Column column) {
    String name = MySqlSource.quote(column.sourceName());
    return "IF(%s <=> NULL, 'n,', CONCAT('v', REPLACE(%s, ',', ',,'), ','))"
        .formatted(name, text(column).orElse("CONCAT('\\\\x', LOWER(HEX(" + name + ")))"));
  }

  @Override
  public Digest digest(Table table) throws SQLException {
    Row sums =
        connection.row(
            "SELECT COUNT(*), COALESCE(SUM(COALESCE(CAST(CONV(LEFT(SHA2(CONCAT(%s), 256), 15), 16, 10) AS DECIMAL(20)), %s)), 0) FROM %s"
                .formatted(
                    SqlText.join(table.columns(), MySqlAudit::field, ", "), UNHASHED, from(table)));
    return sums.text(1).startsWith("-") ? new Digest(sums.number(0), null) : Digest.of(sums);
  }

  @Override
  public void read(Table table, @Nullable KeyFilter filter, RowConsumer rows) throws SQLException {
    String sql =
        "SELECT "
            + SqlText.join(
                table.columns(),
                column -> text(column).orElse(MySqlSource.quote(column.sourceName())),
                ", ")
            + " FROM "
            + from(table);
    List<Object> parameters = List.of();
    if (filter != null) {
      MySqlType type = new MySqlType(filter.column().sourceType());
      parameters = filter.values().stream().map(type::toParameter).toList();
      sql +=
          " WHERE %s IN (%s)"
              .formatted(
                  type.comparable(MySqlSource.quote(filter.column().sourceName())),
                  SqlText.join(parameters, _ -> type.comparable("?"), ", "));
    }
    List<JdbcReader.ValueReader> readers =
        table.columns().stream().map(MySqlAudit::reader).toList();
    try (PreparedStatement statement = connection.jdbc().prepareStatement(sql)) {
      for (int i = 0; i < parameters.size(); i++) {
        statement.setObject(i + 1, parameters.get(i));
      }
      statement.setFetchSize(MySqlSource.streamingFetchSize(connection));
      ResultSet result = statement.executeQuery();
      while (result.next()) {
        rows.accept(JdbcReader.row(table, readers, result));
      }
    }
  }

  private static JdbcReader.ValueReader reader(Column column) {
    boolean binary = text(column).isEmpty();
    return (result, index) -> {
      byte[] bytes = result.getBytes(index);
      return bytes == null
          ? null
          : binary ? Row.hex(bytes) : new String(bytes, StandardCharsets.UTF_8);
    };
  }
}
