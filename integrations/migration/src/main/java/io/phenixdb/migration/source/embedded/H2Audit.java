package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.JdbcReader;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Lets H2 print its values. Only arrays are converted as for the copy. */
final class H2Audit extends EmbeddedAudit {
  H2Audit(SqlConnection connection) {
    super(connection);
  }

  @Override
  public List<TableName> tables() throws SQLException {
    List<TableName> tables = new ArrayList<>();
    try (ResultSet listed =
        connection.jdbc().getMetaData().getTables(null, null, null, new String[] {"BASE TABLE"})) {
      while (listed.next()) {
        String schema = listed.getString("TABLE_SCHEM");
        if (!schema.equalsIgnoreCase("information_schema")
            && !schema.equalsIgnoreCase("pg_catalog")) {
          tables.add(new TableName(schema, listed.getString("TABLE_NAME")));
        }
      }
    }
    return tables;
  }

  @Override
  String expression(Column column) {
    return switch (column.type().withoutCollation()) {
      case "boolean" -> "CASE %1$s WHEN TRUE THEN 't' WHEN FALSE THEN 'f' END";
      case "bytea" -> "'\\x' || RAWTOHEX(CAST(%1$s AS VARBINARY))";
      case "date", "timestamp" -> withEra("%1$s");
      case "timestamptz" -> withEra("(%1$s AT TIME ZONE 'UTC')");
      default -> "%1$s";
    };
  }

  private static String withEra(String value) {
    return """
    CASE WHEN EXTRACT(YEAR FROM %1$s) > 0 THEN CAST(%1$s AS VARCHAR) WHEN %1$s IS NOT NULL THEN
      LPAD(1 - EXTRACT(YEAR FROM %1$s), 4, '0') || REGEXP_REPLACE(CAST(%1$s AS VARCHAR), '^-?[0-9]+', '') || ' BC' END
    """
        .formatted(value);
  }

  @Override
  JdbcReader.ValueReader reader(Column column) {
    return column.type().withoutCollation().endsWith("[]")
        ? H2Source.reader(column.type().withoutCollation())
        : ResultSet::getString;
  }
}
