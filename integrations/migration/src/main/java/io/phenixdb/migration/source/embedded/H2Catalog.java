package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.model.ValueKind;
import io.phenixdb.migration.source.ForeignSql;
import io.phenixdb.migration.source.IgnoredCase;
import io.phenixdb.migration.source.TableDefinitions;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads {@code information_schema} of H2. Used once. */
final class H2Catalog {
  private static final String USER_SCHEMA = " NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG')";
  private static final int LONGEST_VARCHAR = 1_000_000;
  private static final int MOST_DIGITS = 1000;

  private final SqlConnection connection;
  private final ForeignSql foreign = new ForeignSql(ForeignSql.Dialect.H2, "");
  private final Schema schema = new Schema();
  private final List<Definition> definitions = schema.definitions();

  H2Catalog(SqlConnection connection) {
    this.connection = connection;
  }

  private static TableName target(String schema, String name) {
    return new TableName(ForeignSql.targetName(schema), ForeignSql.targetName(name));
  }

  private List<Row> objects(String columns, String view, String schemaColumn) throws SQLException {
    return connection.rows(
        "SELECT %1$s, %2$s FROM information_schema.%3$s WHERE UPPER(%1$s)%4$s ORDER BY 1, 2"
            .formatted(schemaColumn, columns, view, USER_SCHEMA));
  }

  Schema read() throws SQLException {
    for (Row row : objects("1", "schemata", "schema_name")) {
      if (!row.text(0).equalsIgnoreCase("public")) {
        definitions.add(
            Definition.of(
                "schema",
                row.text(0),
                "CREATE SCHEMA IF NOT EXISTS " + TableDefinitions.columns(List.of(row.text(0)))));
      }
    }
    for (Row row :
        objects(
            "sequence_name, increment, minimum_value, maximum_value, cycle_option",
            "sequences",
            "sequence_schema")) {
      TableName name = target(row.text(0), row.text(1));
      String sql =
          "CREATE SEQUENCE %s INCREMENT BY %s MINVALUE %s MAXVALUE %s %s"
              .formatted(
                  name.sql(), row.text(2), row.text(3), row.text(4), row.flag(5) ? "CYCLE" : "");
      definitions.add(Definition.of("sequence", name.toString(), sql));
      schema
          .sequences()
          .add(new Sequence(new TableName(row.text(0), row.text(1)), SqlText.literal(name.sql())));
    }
    for (Row row : objects("table_name, table_type", "tables", "table_schema")) {
      if (row.text(2).equals("BASE TABLE")) {
        readTable(new TableName(row.text(0), row.text(1)));
      }
    }
    for (Row row : objects("table_name, view_definition", "views", "table_schema")) {
      TableName name = target(row.text(0), row.text(1));
      List<String> columns =
          connection.texts(
              "SELECT column_name FROM information_schema.columns WHERE table_schema = ? AND table_name = ? ORDER BY ordinal_position",
              row.text(0),
              row.text(1));
      String sql =
          "CREATE VIEW %s (%s) AS %s"
              .formatted(
                  name.sql(), TableDefinitions.columns(columns), foreign.translate(row.text(2)));
      definitions.add(
          Definition.of("view", name.toString(), sql).withRemark(TableDefinitions.UNTRANSLATED));
    }
    if (connection.row("SELECT 'a' = 'A'").flag(0)) {
      definitions.add(
          Definition.leftOut("comparison", "collation", "the database's collation ignores case"));
    }
    leaveOut("trigger", "it is written in Java");
    leaveOut("routine", "it is written in Java");
    leaveOut("domain", "its columns have the base type, without the domain's default and checks");
    return schema;
  }

  private void leaveOut(String kind, String reason) throws SQLException {
    objects(kind + "_name", kind + "s", kind + "_schema").stream()
        .distinct()
        .forEach(row -> definitions.add(Definition.leftOut(kind, row.text(1), reason)));
  }

  private void readTable(TableName name) throws SQLException {
    List<Row> columns =
        connection.rows(
            """
            SELECT column_name, DATA_TYPE_SQL(table_schema, table_name, 'TABLE', dtd_identifier), is_nullable,
              identity_generation, identity_increment, column_default, generation_expression, column_on_update
            FROM information_schema.columns WHERE table_schema = ? AND table_name = ? ORDER BY ordinal_position\
            """,
            name.schema(),
            name.name());
    Map<String, List<Row>> indexes =
        TableDefinitions.grouped(
            connection.rows(
                """
                SELECT i.index_name, column_name, index_type_name, ordering_specification
                FROM information_schema.indexes i JOIN information_schema.index_columns c
                  ON c.index_schema = i.index_schema AND c.index_name = i.index_name
                WHERE i.table_schema = ? AND i.table_name = ? AND (is_unique OR index_type_name = 'INDEX')
                ORDER BY 1, ordinal_position\
                """,
                name.schema(),
                name.name()));
    List<String> key =
        indexes.values().stream()
            .flatMap(List::stream)
            .filter(part -> part.text(1).equals("PRIMARY KEY"))
            .map(part -> ForeignSql.targetName(part.text(0)))
            .toList();
    Table table =
        new Table(
            name,
            target(name.schema(), name.name()),
            columns.stream().map(H2Catalog::column).map(this::collated).toList(),
            Table.Shape.withKey(key));
    schema.tables().add(table);
    TableDefinitions of = new TableDefinitions(table);
    columns.forEach(column -> readColumnDetails(of, column));
    indexes.forEach((index, parts) -> {
      String kind = parts.getFirst().text(1);
      if (!kind.equals("PRIMARY KEY")) {
        String keys =
            SqlText.join(
                parts,
                part -> TableDefinitions.columns(List.of(part.text(0))) + " " + part.text(2),
                ", ");
        definitions.add(of.index(index, kind.startsWith("UNIQUE"), "(" + keys + ")"));
      }
    });
    readConstraints(of, name);
  }

  private Column collated(Column column) {
    return column.sourceType().startsWith("VARCHAR_IGNORECASE")
        ? IgnoredCase.apply(column, schema)
        : column;
  }

  private static Column column(Row row) {
    String identity =
        row.get(3) == null
            ? ""
            : "GENERATED %s AS IDENTITY (INCREMENT BY %s)".formatted(row.text(3), row.text(4));
    return new Column(
        row.text(0),
        ForeignSql.targetName(row.text(0)),
        row.text(1),
        type(row.text(1)),
        !row.flag(2),
        "",
        identity);
  }

  private static Column.Type type(String declared) {
    int array = declared.indexOf(" ARRAY");
    if (array > 0 && !declared.startsWith("ENUM") && !declared.startsWith("ROW")) {
      Column.Type element = type(declared.substring(0, array));
      boolean simple = element.kind().isCanonical() && declared.lastIndexOf(" ARRAY") == array;
      return simple
          ? new Column.Type(element.sql() + "[]", ValueKind.EXACT, element.differs())
          : Column.Type.TEXT;
    }
    String[] parts = declared.split("[()]", -1);
    String size = parts.length > 1 ? "(" + parts[1] + ")" : "";
    String name = parts[0] + (parts.length > 2 ? parts[2] : "");
    return switch (name) {
      case "TINYINT", "SMALLINT", "INTEGER", "BIGINT" ->
          Column.Type.same(name.toLowerCase(Locale.ROOT), ValueKind.INTEGER);
      case "NUMERIC", "DECIMAL" ->
          Column.Type.same(
              "numeric" + (exceeds(parts, MOST_DIGITS) ? "" : size), ValueKind.DECIMAL);
      case "DECFLOAT" -> Column.Type.changed("numeric", ValueKind.DECIMAL);
      case "REAL" -> Column.Type.same("real", ValueKind.REAL);
      case "DOUBLE PRECISION", "FLOAT" -> Column.Type.same("double precision", ValueKind.DOUBLE);
      case "CHARACTER" -> Column.Type.same("char" + size, ValueKind.EXACT);
      case "CHARACTER VARYING", "VARCHAR_IGNORECASE" ->
          Column.Type.same(
              exceeds(parts, LONGEST_VARCHAR) ? "text" : "varchar" + size, ValueKind.EXACT);
      case "CHARACTER LARGE OBJECT" -> Column.Type.same("text", ValueKind.EXACT);
      case "BINARY", "BINARY VARYING", "BINARY LARGE OBJECT" ->
          Column.Type.same("bytea", ValueKind.EXACT);
      case "JAVA_OBJECT" -> Column.Type.changed("bytea", ValueKind.EXACT);
      case "BOOLEAN", "DATE", "TIME", "TIMESTAMP", "UUID", "JSON" ->
          Column.Type.same(name.toLowerCase(Locale.ROOT), ValueKind.EXACT);
      case "TIMESTAMP WITH TIME ZONE" -> Column.Type.changed("timestamptz", ValueKind.EXACT);
      default -> Column.Type.TEXT;
    };
  }

  private static boolean exceeds(String[] typeParts, int limit) {
    return typeParts.length > 1 && Long.parseLong(typeParts[1].split(",", 2)[0]) > limit;
  }

  private void readColumnDetails(TableDefinitions of, Row column) {
    Table table = of.table();
    String shown = table.source() + "." + column.text(0);
    if (column.get(3) != null) {
      schema
          .sequences()
          .add(
              Sequence.ofColumn(
                  table.source(), table.target(), ForeignSql.targetName(column.text(0))));
    }
    if (column.get(5) != null) {
      definitions.add(of.columnDefault(column.text(0), defaultOf(column.text(5))));
    }
    if (column.get(6) != null) {
      definitions.add(
          Definition.leftOut(
              "generation expression", shown, "the values are copied into an ordinary column"));
    }
    if (column.get(7) != null) {
      definitions.add(
          Definition.leftOut("ON UPDATE expression", shown, "a trigger can replace it"));
    }
    if (column.text(1).startsWith("ENUM(") && column.text(1).endsWith(")")) {
      String labels = foreign.translate(column.text(1).substring("ENUM".length()));
      definitions.add(
          of.check(
              column.text(0) + "_labels",
              TableDefinitions.columns(List.of(column.text(0))) + " IN " + labels));
    }
  }

  private String defaultOf(String expression) {
    String next = "NEXT VALUE FOR ";
    if (expression.startsWith(next)) {
      return "nextval("
          + SqlText.literal(foreign.translate(expression.substring(next.length())))
          + ")";
    }
    return expression.equals("RANDOM_UUID()") ? "gen_random_uuid()" : foreign.translate(expression);
  }

  private void readConstraints(TableDefinitions of, TableName name) throws SQLException {
    String checks =
        """
        SELECT c.constraint_name, check_clause FROM information_schema.check_constraints c
          JOIN information_schema.table_constraints t
            ON t.constraint_schema = c.constraint_schema AND t.constraint_name = c.constraint_name
        WHERE table_schema = ? AND table_name = ? ORDER BY 1\
        """;
    for (Row check : connection.rows(checks, name.schema(), name.name())) {
      definitions.add(of.check(check.text(0), foreign.translate(check.text(1))));
    }
    String keys =
        """
        SELECT r.constraint_name, k.column_name, u.column_name, update_rule, delete_rule, u.table_schema, u.table_name
        FROM information_schema.referential_constraints r
          JOIN information_schema.key_column_usage k
            ON k.constraint_schema = r.constraint_schema AND k.constraint_name = r.constraint_name
          JOIN information_schema.key_column_usage u ON u.constraint_schema = r.unique_constraint_schema
            AND u.constraint_name = r.unique_constraint_name AND u.ordinal_position = k.position_in_unique_constraint
        WHERE k.table_schema = ? AND k.table_name = ? ORDER BY 1, k.ordinal_position\
        """;
    TableDefinitions.grouped(connection.rows(keys, name.schema(), name.name()))
        .forEach((key, parts) ->
            definitions.add(
                of.foreignKey(
                    key, target(parts.getFirst().text(4), parts.getFirst().text(5)), parts)));
  }
}
