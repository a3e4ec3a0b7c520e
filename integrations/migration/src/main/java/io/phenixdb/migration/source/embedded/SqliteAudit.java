package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.model.ValueKind;
import io.phenixdb.migration.source.JdbcReader;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;

/** Lets SQLite's own functions convert its strings, blobs and times. */
final class SqliteAudit extends EmbeddedAudit {

  SqliteAudit(SqlConnection connection) {
    super(connection);
  }

  @Override
  public List<TableName> tables() throws SQLException {
    return connection
        .texts(
            "SELECT name FROM sqlite_master WHERE type = 'table' AND substr(name, 1, 7) <> 'sqlite_'")
        .stream()
        .map(name -> new TableName("", name))
        .toList();
  }

  @Override
  String expression(Column column) {
    String converted =
        switch (column.type().withoutCollation()) {
          case "boolean" ->
              "CASE WHEN lower(%1$s) IN ('1', 't', 'true') THEN 't' WHEN lower(%1$s) IN ('0', 'f', 'false') THEN 'f' END";
          case "date" -> "replace(datetime(%1$s), ' 00:00:00', '')";
          case "time" -> withFraction("time");
          case "timestamp" -> withFraction("datetime");
          case "text" ->
              "CASE typeof(%1$s) WHEN 'real' THEN "
                  + SqliteReals.TEXT
                  + (column.type().kind() == ValueKind.EXACT
                      ? " WHEN 'blob' THEN CAST(%1$s AS TEXT) END"
                      : " END");
          default -> "NULL";
        };
    return "coalesce(" + converted + ", %1$s)";
  }

  /** SQLite's functions keep only milliseconds, so the fraction goes around them. */
  private static String withFraction(String function) {
    String digitsOn = "substr(%1$s, instr(%1$s, '.') + 1)";
    String zone = "ltrim(" + digitsOn + ", '0123456789')";
    return """
    CASE instr(%%1$s, '.') WHEN 0 THEN %1$s(%%1$s) ELSE %1$s(substr(%%1$s, 1, instr(%%1$s, '.') - 1) || %2$s)
      || rtrim(rtrim('.' || substr(%3$s, 1, length(%3$s) - length(%2$s)), '0'), '.') END
    """
        .formatted(function, zone, digitsOn);
  }

  @Override
  JdbcReader.ValueReader reader(Column column) {
    boolean binary = column.type().withoutCollation().equals("bytea");
    return (result, index) ->
        switch (result.getObject(index)) {
          case null -> null;
          case byte[] bytes -> Row.hex(bytes);
          case Object value ->
              binary
                  ? Row.hex(value.toString().getBytes(StandardCharsets.UTF_8))
                  : value.toString();
        };
  }
}
