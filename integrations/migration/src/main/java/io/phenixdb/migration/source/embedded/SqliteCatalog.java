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
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the schema of a SQLite file from its pragmas and its stored statements. Used once. */
final class SqliteCatalog {
  private static final String BINARY = "binary";

  private final SqlConnection connection;
  private final ForeignSql foreign = new ForeignSql(ForeignSql.Dialect.SQLITE, "main");
  private final Schema schema = new Schema(/* typedValues= */ true);
  private final List<Definition> definitions = schema.definitions();

  SqliteCatalog(SqlConnection connection) {
    this.connection = connection;
  }

  Schema read() throws SQLException {
    String sql =
        """
        SELECT coalesce(l.type, m.type), m.name, sql FROM sqlite_master m
          LEFT JOIN pragma_table_list l ON l.name = m.name AND m.type = 'table'
        WHERE m.name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY m.name\
        """;
    List<Row> objects = connection.rows(sql);
    Set<String> ofModules = tablesOfModules(objects);
    for (Row object : objects) {
      String name = object.text(1);
      List<ForeignSql.Token> tokens = foreign.tokens(object.text(2));
      if (IntStream.range(0, tokens.size())
          .anyMatch(i -> IgnoredCase.NAME.equals(ForeignSql.collationAt(tokens, i)))) {
        IgnoredCase.addTo(schema);
      }
      switch (object.text(0)) {
        case "table", "shadow" -> {
          if (ofModules.contains(name)) {
            definitions.add(
                Definition.leftOut("shadow table", name, "it stores the data of a virtual table"));
          } else {
            readTable(name, tokens);
          }
        }
        case "view" ->
            definitions.add(
                Definition.of("view", name, foreign.translate(object.text(2)))
                    .withRemark(TableDefinitions.UNTRANSLATED));
        case "trigger" ->
            definitions.add(Definition.leftOut("trigger", name, "its body is in SQLite's dialect"));
        case "virtual" ->
            definitions.add(
                Definition.leftOut("virtual table", name, "it needs a module of SQLite"));
        default -> {} // indexes are read with their tables
      }
    }
    return schema;
  }

  /**
   * SQLite recognizes shadow tables by their names alone, which an application's table can have
   * too. Creating the virtual tables in an empty database shows which tables they really own.
   */
  private static Set<String> tablesOfModules(List<Row> objects) throws SQLException {
    try (SqlConnection empty =
        new SqlConnection(DriverManager.getConnection("jdbc:sqlite::memory:"))) {
      for (Row object : objects) {
        try {
          if (object.text(0).equals("virtual")) {
            empty.execute(object.text(2));
          }
        } catch (SQLException _) {
          // Its tables are then copied like any other.
        }
      }
      return Set.copyOf(empty.texts("SELECT name FROM sqlite_master"));
    }
  }

  private void readTable(String name, List<ForeignSql.Token> statement) throws SQLException {
    List<Row> columns =
        connection.rows(
            "SELECT name, type, \"notnull\", dflt_value, pk, hidden FROM pragma_table_xinfo(?)",
            name);
    List<Row> indexes =
        connection.rows(
            "SELECT name, \"unique\", origin FROM pragma_index_list(?) ORDER BY 1", name);
    List<String> key =
        columns.stream()
            .filter(column -> column.number(4) > 0)
            .sorted(Comparator.comparingLong(column -> column.number(4)))
            .map(column -> ForeignSql.targetName(column.text(0)))
            .toList();
    // A primary key without an index is the row ID, which SQLite assigns.
    boolean rowId =
        key.size() == 1 && indexes.stream().noneMatch(index -> index.text(2).equals("pk"));
    List<Column> declared = new ArrayList<>();
    Map<Integer, String> collations = collations(statement);
    for (Row column : columns) {
      String identity = rowId && column.number(4) > 0 ? Column.AUTO_INCREMENT : "";
      Column.Type type = type(name, column.text(0), column.text(1).toUpperCase(Locale.ROOT));
      Column plain =
          new Column(
              column.text(0),
              ForeignSql.targetName(column.text(0)),
              column.text(1),
              type,
              column.flag(2),
              "",
              identity);
      declared.add(collated(name, plain, collations.getOrDefault(declared.size(), BINARY)));
    }
    Table table =
        new Table(
            new TableName("", name),
            TableName.inDefaultSchema(ForeignSql.targetName(name)),
            declared,
            Table.Shape.withKey(key));
    schema.tables().add(table);
    if (rowId) {
      schema.sequences().add(Sequence.ofColumn(table.source(), table.target(), key.getFirst()));
    }
    TableDefinitions of = new TableDefinitions(table);
    readDefaults(of, columns);
    readChecks(of, statement);
    readIndexes(of, indexes, collations);
    readForeignKeys(of, deferredKeys(statement));
  }

  /**
   * The collations that the columns of a CREATE TABLE declare, by their places. No pragma has them.
   */
  private static Map<Integer, String> collations(List<ForeignSql.Token> statement) {
    Map<Integer, String> collations = new HashMap<>();
    int depth = 0;
    int column = 0;
    for (int i = 0; i < statement.size(); i++) {
      ForeignSql.Token token = statement.get(i);
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      column += depth == 1 && token.is(",") ? 1 : 0;
      if (depth == 1 && ForeignSql.collationAt(statement, i) instanceof String collation) {
        collations.put(column, collation);
      }
    }
    return collations;
  }

  private Column collated(String table, Column column, String collation) {
    if (collation.equals(IgnoredCase.NAME)) {
      return IgnoredCase.apply(column, schema);
    }
    if (!collation.equals(BINARY)) {
      definitions.add(
          Definition.leftOut(
              "comparison",
              table + "." + column.sourceName(),
              "PhenixDB has no collation like " + collation));
    }
    return column;
  }

  /** Follows SQLite's rules of affinity. SQLite enforces no length, precision or scale. */
  private Column.Type type(String table, String column, String declared) throws SQLException {
    if (declared.contains("INT")) {
      return Column.Type.same("bigint", ValueKind.INTEGER);
    }
    if (Stream.of("CHAR", "CLOB", "TEXT", "JSON", "UUID").anyMatch(declared::contains)) {
      return new Column.Type("text", ValueKind.EXACT, !declared.equals("TEXT"));
    }
    if (declared.contains("BLOB")) {
      return Column.Type.same("bytea", ValueKind.EXACT);
    }
    if (Stream.of("REAL", "FLOA", "DOUB").anyMatch(declared::contains)) {
      return Column.Type.same("double precision", ValueKind.DOUBLE);
    }
    return switch (declared.split("[ (]", 2)[0]) {
      case "BOOL", "BOOLEAN" -> Column.Type.same("boolean", ValueKind.EXACT);
      case "DATE" -> Column.Type.same("date", ValueKind.EXACT);
      case "TIME" -> Column.Type.same("time", ValueKind.EXACT);
      case "DATETIME", "TIMESTAMP" -> Column.Type.same("timestamp", ValueKind.EXACT);
      case "DECIMAL", "NUMERIC" ->
          new Column.Type("numeric", ValueKind.DECIMAL, declared.contains("("));
      default -> typeOfValues(table, column);
    };
  }

  private Column.Type typeOfValues(String table, String column) throws SQLException {
    String sql = "SELECT DISTINCT typeof(%1$s) FROM %2$s WHERE %1$s IS NOT NULL ORDER BY 1";
    return switch (String.join(
        " ",
        connection.texts(sql.formatted(SqlText.identifier(column), SqlText.identifier(table))))) {
      case "integer" -> Column.Type.changed("bigint", ValueKind.INTEGER);
      case "real" -> Column.Type.changed("double precision", ValueKind.DOUBLE);
      case "integer real" -> Column.Type.changed("numeric", ValueKind.DECIMAL);
      case "blob" -> Column.Type.changed("bytea", ValueKind.EXACT);
      default -> Column.Type.TEXT;
    };
  }

  private void readDefaults(TableDefinitions of, List<Row> columns) {
    for (Row column : columns) {
      if (column.number(5) != 0) {
        definitions.add(
            Definition.leftOut(
                "generation expression",
                of.table().source() + "." + column.text(0),
                "the values are copied into an ordinary column"));
      } else if (column.get(3) != null && !column.text(3).equalsIgnoreCase("NULL")) {
        String given = column.text(3);
        // A string also fits a Boolean column.
        String expression =
            given.equals("0") || given.equals("1")
                ? SqlText.literal(given)
                : foreign.translate(given);
        definitions.add(of.columnDefault(column.text(0), expression));
      }
    }
  }

  private void readChecks(TableDefinitions of, List<ForeignSql.Token> statement) {
    int number = 0;
    for (int i = 0; i < statement.size(); i++) {
      if (statement.get(i).is("CHECK")) {
        int open = opening(statement, i);
        int close = open;
        for (int depth = 1; depth > 0; ) {
          close++;
          depth += statement.get(close).is("(") ? 1 : statement.get(close).is(")") ? -1 : 0;
        }
        definitions.add(
            of.check("check" + ++number, foreign.translate(statement.subList(open + 1, close))));
      }
    }
  }

  private static int opening(List<ForeignSql.Token> tokens, int from) {
    return IntStream.range(from, tokens.size())
        .filter(i -> tokens.get(i).is("("))
        .findFirst()
        .orElseThrow();
  }

  private void readIndexes(TableDefinitions of, List<Row> indexes, Map<Integer, String> collations)
      throws SQLException {
    for (Row index : indexes) {
      String name = index.text(0);
      if (index.text(2).equals("c")) {
        List<ForeignSql.Token> statement =
            foreign.tokens(
                connection
                    .row("SELECT sql FROM sqlite_master WHERE type = 'index' AND name = ?", name)
                    .text(0));
        definitions.add(
            of.index(
                name,
                index.flag(1),
                foreign.translate(statement.subList(opening(statement, 0), statement.size()))));
      } else {
        List<Row> parts =
            connection.rows(
                "SELECT name, cid, lower(coll) FROM pragma_index_xinfo(?) WHERE key ORDER BY seqno",
                name);
        List<String> keys = parts.stream().map(part -> key(part, collations)).toList();
        List<String> columns = parts.stream().map(part -> part.text(0)).toList();
        // A primary key needs an index only if it has a collation of its own.
        if (index.text(2).equals("u")
            || !String.join(", ", keys).equals(TableDefinitions.columns(columns))) {
          definitions.add(
              of.index(
                  String.join("_", columns) + "_key", true, "(" + String.join(", ", keys) + ")"));
        }
      }
    }
  }

  /** A column of a key, with the key's collation where that is not the column's. */
  private String key(Row part, Map<Integer, String> collations) {
    boolean own = !part.text(2).equals(collations.getOrDefault((int) part.number(1), BINARY));
    return TableDefinitions.columns(List.of(part.text(0)))
        + (own ? foreign.translate(" COLLATE " + SqlText.identifier(part.text(2))) : "");
  }

  /** Whether each foreign key is deferred, by its ID. SQLite numbers them from the last one. */
  private static List<Boolean> deferredKeys(List<ForeignSql.Token> statement) {
    List<ForeignSql.Token> words =
        statement.stream().filter(token -> token.kind() != ForeignSql.Kind.SPACE).toList();
    List<Boolean> deferred = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).is("REFERENCES")) {
        deferred.addFirst(false);
      } else if (words.get(i).is("DEFERRABLE") && !deferred.isEmpty()) {
        deferred.set(
            0,
            !words.get(i - 1).is("NOT")
                && words.get(i + 1).is("INITIALLY")
                && words.get(i + 2).is("DEFERRED"));
      }
    }
    return deferred;
  }

  private void readForeignKeys(TableDefinitions of, List<Boolean> deferred) throws SQLException {
    String sql =
        "SELECT id, \"from\", \"to\", on_update, on_delete, \"table\" FROM pragma_foreign_key_list(?) ORDER BY id, seq";
    TableDefinitions.grouped(connection.rows(sql, of.table().source().name()))
        .forEach((id, parts) -> {
          TableName parent =
              TableName.inDefaultSchema(ForeignSql.targetName(parts.getFirst().text(4)));
          definitions.add(
              of.foreignKey(
                  of.table().target().name() + "_fkey" + id,
                  parent,
                  parts,
                  deferred.get(Integer.parseInt(id))));
        });
  }
}
