package io.phenixdb.migration.source.mysql;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.Cascade;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Fact;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ForeignSql;
import io.phenixdb.migration.source.IgnoredCase;
import io.phenixdb.migration.source.TableDefinitions;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads {@code information_schema} of MySQL or MariaDB. Used once. */
final class MySqlCatalog {
  private static final String OTHER_LANGUAGE = "its body is in MySQL's procedural language";
  private static final int MICROSECOND_DIGITS = 6;

  private final SqlConnection connection;
  private final String database;
  private final ForeignSql foreign;
  private final boolean mariaDb;
  private final MySqlExpressions expressions;
  private final ColumnProbe probe;

  /** By the name of the table and the target's name of the column. */
  private final Map<List<String>, String> collations = new HashMap<>();

  private final Schema schema = new Schema();
  private final List<Definition> definitions = schema.definitions();
  private final Map<String, TableDefinitions> tables = new LinkedHashMap<>();

  MySqlCatalog(SqlConnection connection) throws SQLException {
    this.connection = connection;
    this.database = connection.row("SELECT DATABASE()").text(0);
    this.foreign = new ForeignSql(ForeignSql.Dialect.MYSQL, database);
    this.mariaDb = connection.row("SELECT VERSION()").text(0).contains("MariaDB");
    this.expressions = new MySqlExpressions(connection, foreign, mariaDb);
    this.probe = new ColumnProbe(connection, schema.warnings());
  }

  Schema read() throws SQLException {
    Map<String, List<Row>> columns =
        byTable(
            """
            SELECT table_name, column_name, CONCAT_WS('%s', column_type, character_set_name), is_nullable,
              extra, generation_expression, column_default, collation_name
            FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY ordinal_position\
            """
                .formatted(MySqlType.CHARACTER_SET));
    Map<String, List<Row>> indexes =
        byTable(
            """
            SELECT table_name, index_name, column_name, non_unique, index_type, sub_part, collation
            FROM information_schema.statistics WHERE table_schema = DATABASE() ORDER BY index_name, seq_in_index\
            """);
    String relations =
        """
        SELECT table_name, table_type, engine, create_options FROM information_schema.tables
        WHERE table_schema = DATABASE() AND table_type <> 'VIEW' AND table_name NOT LIKE 'phenix\\_migration\\_%' ORDER BY 1\
        """;
    for (Row row : connection.rows(relations)) {
      String name = row.text(0);
      if (row.text(1).equals("SEQUENCE")) {
        definitions.add(
            Definition.leftOut("sequence", name, "only AUTO_INCREMENT counters are migrated"));
        continue;
      }
      readTable(
          name,
          columns.getOrDefault(name, List.of()),
          TableDefinitions.grouped(indexes.getOrDefault(name, List.of())));
      noteStorage(row);
    }
    readChecks();
    readForeignKeys();
    readViewsAndPrograms();
    if (!new MySqlRequirements(connection).seesAllTables()) {
      schema
          .warnings()
          .add(
              "the user lacks the privilege SELECT on the whole database: tables and columns that it cannot see are not migrated");
    }
    if (columns.values().stream()
        .flatMap(List::stream)
        .anyMatch(column -> column.text(6).endsWith("_ci"))) {
      schema
          .warnings()
          .add(
              "only the columns of unique keys ignore case; other strings compare by code point, unlike in the source's collations");
    }
    return schema;
  }

  private Map<String, List<Row>> byTable(String query) throws SQLException {
    return TableDefinitions.grouped(connection.rows(query));
  }

  private void noteStorage(Row table) {
    String name = table.text(0);
    schema
        .facts()
        .add(
            Fact.ofTable(
                Fact.Kind.DEFINITION, new TableName("", name), "the engine", table.text(2)));
    if (!table.text(2).equals("InnoDB")) {
      schema
          .warnings()
          .add(
              "table %s uses %s, which has no snapshots: its writers wait while it is read; with --no-follow or without the privilege LOCK TABLES, do not write to it during copy and verify"
                  .formatted(name, table.text(2)));
    }
    if (table.text(3).contains("partitioned")) {
      definitions.add(
          Definition.leftOut("partitioning", name, "one table takes the rows of all partitions"));
    }
    if (table.text(1).equals("SYSTEM VERSIONED")) {
      definitions.add(
          Definition.leftOut(
              "history", name, "only the current rows are copied, and they cannot be followed"));
    }
  }

  private void readTable(String name, List<Row> columns, Map<String, List<Row>> indexes)
      throws SQLException {
    TableName target = TableName.inDefaultSchema(ForeignSql.targetName(name));
    List<String> key =
        indexes.getOrDefault("PRIMARY", List.of()).stream()
            .map(part -> ForeignSql.targetName(part.text(0)))
            .toList();
    List<Column> declared = new ArrayList<>();
    Set<String> unique =
        indexes.values().stream()
            .flatMap(List::stream)
            .filter(part -> !part.flag(1))
            .map(part -> part.text(0))
            .collect(Collectors.toSet());
    for (Row row : columns) {
      Column column = column(name, row);
      // On all columns, the collation would refuse every LIKE.
      boolean keyWithoutCase = unique.contains(row.text(0)) && row.text(6).endsWith("_ci");
      declared.add(keyWithoutCase ? IgnoredCase.apply(column, schema) : column);
    }
    Table table = new Table(new TableName("", name), target, declared, Table.Shape.withKey(key));
    TableDefinitions of = new TableDefinitions(table);
    schema.tables().add(table);
    tables.put(name, of);
    for (int i = 0; i < columns.size(); i++) {
      readColumnDetails(of, table.declared().get(i), columns.get(i));
    }
    indexes.remove("PRIMARY");
    indexes.forEach((index, parts) -> definitions.add(index(of, index, parts)));
  }

  private Column column(String table, Row row) throws SQLException {
    String sourceType = probe.type(table, row.text(0), row.text(1));
    String name = ForeignSql.targetName(row.text(0));
    boolean counted = row.text(3).contains("auto_increment");
    Column.Type type =
        new MySqlType(sourceType)
            .target(SqlText.identifier(ForeignSql.targetName(table) + "_" + name), counted);
    return new Column(
        row.text(0),
        name,
        sourceType,
        type,
        !row.flag(2),
        expressions.translate(table, row.text(4)),
        counted ? Column.AUTO_INCREMENT : "");
  }

  private void readColumnDetails(TableDefinitions of, Column column, Row row) throws SQLException {
    Table table = of.table();
    if (row.get(6) != null && !row.text(6).equals("binary")) {
      collations.put(List.of(table.source().name(), column.name()), row.text(6));
      schema
          .facts()
          .add(
              Fact.ofTable(
                  Fact.Kind.DEFINITION,
                  table.source(),
                  "the collation of column " + column.sourceName(),
                  row.text(6)));
    }
    if (column.isGenerated()) {
      schema
          .warnings()
          .add(
              "generated column %s.%s: %s"
                  .formatted(table.source(), column.sourceName(), TableDefinitions.UNTRANSLATED));
    }
    MySqlType type = new MySqlType(column.sourceType());
    String quoted = SqlText.identifier(column.name());
    if (!type.enumLabels().isEmpty()) {
      String labels = SqlText.join(type.enumLabels(), SqlText::literal, ", ");
      definitions.add(
          Definition.ofTable(
              "enum",
              table.source(),
              column.sourceName(),
              "CREATE TYPE " + column.type().sql() + " AS ENUM (" + labels + ")"));
    }
    if (column.identity().isEmpty()) {
      type.rangeCheck(quoted)
          .ifPresent(range -> definitions.add(of.check(column.name() + "_range", range)));
    } else {
      schema.sequences().add(Sequence.ofColumn(table.source(), table.target(), column.name()));
    }
    String given = row.get(5);
    if (given != null && !(mariaDb && given.equals("NULL")) && !column.isGenerated()) {
      boolean constant =
          mariaDb
              ? given.startsWith("'") || given.startsWith("x'")
              : !row.text(3).contains("DEFAULT_GENERATED")
                  && !column.sourceType().startsWith("bit");
      String name = table.source().name();
      definitions.add(
          of.columnDefault(
              column.sourceName(),
              constant
                  ? SqlText.literal(constantDefault(name, column, given))
                  : defaultOf(name, column, type, given)));
    }
    if (row.text(3).toLowerCase(Locale.ROOT).contains("on update")) {
      String body =
          "IF NEW.%1$s IS NOT DISTINCT FROM OLD.%1$s AND NEW IS DISTINCT FROM OLD THEN NEW.%1$s := %2$s; END IF;"
              .formatted(quoted, now(column, type));
      definitions.addAll(of.rowTrigger(column.name() + "_on_update", "UPDATE", body));
    }
  }

  private String constantDefault(String table, Column column, String shown) throws SQLException {
    boolean binary = column.type().sql().equals("bytea");
    boolean hexadecimal =
        mariaDb
            ? shown.startsWith("x'")
            : shown.startsWith("0x") && !column.sourceType().contains(MySqlType.CHARACTER_SET);
    if ((hexadecimal || shown.contains("?"))
        && probe.constantDefault(table, column).orElse(null) instanceof String exact) {
      return exact;
    }
    String text =
        mariaDb ? foreign.tokens(shown).getLast().text() : shown.substring(hexadecimal ? 2 : 0);
    byte[] bytes =
        hexadecimal ? HexFormat.of().parseHex(text) : text.getBytes(StandardCharsets.UTF_8);
    return binary ? Row.hex(bytes) : new String(bytes, StandardCharsets.UTF_8);
  }

  private String defaultOf(String table, Column column, MySqlType type, String expression)
      throws SQLException {
    if (expression.toLowerCase(Locale.ROOT).startsWith("current_timestamp")) {
      return now(column, type);
    }
    if (expression.startsWith("b'")) {
      return SqlText.literal(
          new BigInteger(expression.substring(2, expression.length() - 1), 2).toString());
    }
    return expression.equals("uuid()")
        ? "gen_random_uuid()"
        : expressions.translate(table, expression);
  }

  /** The current time, with no more digits than the source's column can take back. */
  private static String now(Column column, MySqlType type) {
    String clock =
        column.type().sql().startsWith("timestamptz") ? "CURRENT_TIMESTAMP" : "LOCALTIMESTAMP";
    int digits = type.fractionDigits();
    return digits == MICROSECOND_DIGITS
        ? clock
        : "date_trunc('%s', %s)".formatted(digits >= 3 ? "milliseconds" : "second", clock);
  }

  private static Definition index(TableDefinitions of, String name, List<Row> parts) {
    Row first = parts.getFirst();
    boolean unique = !first.flag(1);
    String shown = of.table().source() + "." + name;
    if (first.text(2).equals("FULLTEXT") || first.text(2).equals("SPATIAL")) {
      return Definition.leftOut(
          "index", shown, "PhenixDB has no " + first.text(2) + " index of MySQL's kind");
    }
    if (parts.stream().anyMatch(part -> part.get(0) == null)) {
      return Definition.leftOut(unique ? "unique key" : "index", shown, "it indexes an expression");
    }
    List<String> keys = new ArrayList<>();
    for (Row part : parts) {
      String column = TableDefinitions.columns(List.of(part.text(0)));
      // Only uniqueness depends on the length of a prefix.
      String key =
          unique && part.get(3) != null
              ? "substring(%s, 1, %s)".formatted(column, part.text(3))
              : column;
      keys.add(key + (part.text(4).equals("D") ? " DESC" : ""));
    }
    return of.index(name, unique, "(" + String.join(", ", keys) + ")");
  }

  private void readChecks() throws SQLException {
    if (connection.rows("SHOW TABLES FROM information_schema LIKE 'CHECK_CONSTRAINTS'").isEmpty()) {
      return;
    }
    String sql =
        "SELECT table_name, constraint_name, check_clause FROM information_schema.check_constraints "
            + (mariaDb
                ? ""
                : "JOIN information_schema.table_constraints USING (constraint_schema, constraint_name) ")
            + "WHERE constraint_schema = DATABASE() ORDER BY 1, 2";
    for (Row row : connection.rows(sql)) {
      TableDefinitions of = tables.get(row.text(0));
      if (of != null) {
        // This is how MariaDB defines its type JSON.
        String condition =
            row.text(2).startsWith("json_valid(`") && row.text(2).endsWith("`)")
                ? "%1$s IS NULL OR CAST(%1$s AS json) IS NOT NULL"
                    .formatted(row.text(2).substring("json_valid".length()))
                : row.text(2);
        definitions.add(
            of.check(row.text(1), expressions.translate(row.text(0), condition))
                .withRemark(condition.equals(row.text(2)) ? TableDefinitions.UNTRANSLATED : ""));
      }
    }
  }

  private void readForeignKeys() throws SQLException {
    String sql =
        """
        SELECT k.table_name, k.constraint_name, column_name, referenced_column_name, update_rule, delete_rule,
          k.referenced_table_name, referenced_table_schema
        FROM information_schema.key_column_usage k JOIN information_schema.referential_constraints r
          ON r.constraint_name = k.constraint_name AND r.table_name = k.table_name
        WHERE k.table_schema = DATABASE() AND r.constraint_schema = DATABASE()
          AND referenced_column_name IS NOT NULL ORDER BY 1, 2, ordinal_position\
        """;
    byTable(sql)
        .forEach((table, rows) ->
            TableDefinitions.grouped(rows)
                .forEach(
                    (name, parts) -> foreignKey(requireNonNull(tables.get(table)), name, parts)));
  }

  private void foreignKey(TableDefinitions of, String name, List<Row> parts) {
    Row first = parts.getFirst();
    TableName child = of.table().source();
    boolean local = first.text(5).equals(database);
    definitions.add(
        local
            ? of.foreignKey(
                name, TableName.inDefaultSchema(ForeignSql.targetName(first.text(4))), parts)
            : Definition.leftOut(
                "foreign key", child + "." + name, "it references another database"));
    List<String> columns = parts.stream().map(part -> ForeignSql.targetName(part.text(0))).toList();
    schema
        .cascades()
        .add(
            new Cascade(
                new TableName(local ? "" : first.text(5), first.text(4)),
                parts.stream().map(part -> ForeignSql.targetName(part.text(1))).toList(),
                child,
                columns,
                columns.stream()
                    .map(column -> collations.getOrDefault(List.of(child.name(), column), ""))
                    .toList(),
                action(first.text(3)),
                action(first.text(2))));
  }

  private static Cascade.Action action(String rule) {
    return switch (rule) {
      case "CASCADE" -> Cascade.Action.CASCADE;
      case "SET NULL" -> Cascade.Action.SET_NULL;
      default -> Cascade.Action.NONE;
    };
  }

  private void readViewsAndPrograms() throws SQLException {
    String views =
        "SELECT table_name, view_definition FROM information_schema.views WHERE table_schema = DATABASE() ORDER BY 1";
    for (Row view : connection.rows(views)) {
      String sql =
          "CREATE VIEW %s AS %s"
              .formatted(
                  SqlText.identifier(ForeignSql.targetName(view.text(0))),
                  foreign.translate(view.text(1)));
      definitions.add(
          Definition.of("view", view.text(0), sql).withRemark(TableDefinitions.UNTRANSLATED));
    }
    String programs =
        """
        SELECT 'trigger', CONCAT(event_object_table, '.', trigger_name) FROM information_schema.triggers
          WHERE trigger_schema = DATABASE() AND trigger_name NOT LIKE 'phenix\\_migration\\_%'
        UNION ALL SELECT LOWER(routine_type), routine_name FROM information_schema.routines WHERE routine_schema = DATABASE()
        UNION ALL SELECT 'event', event_name FROM information_schema.events WHERE event_schema = DATABASE()
        ORDER BY 1, 2\
        """;
    for (Row program : connection.rows(programs)) {
      definitions.add(Definition.leftOut(program.text(0), program.text(1), OTHER_LANGUAGE));
    }
  }
}
