package io.phenixdb.server.console;

import io.phenixdb.parser.tree.Identifiers;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows which tables there are and how they are made. Confined to the console's thread. */
final class TableDescription {
  private static final String[] OWN_KINDS = {"TABLE", "PARTITIONED TABLE", "VIEW"};

  private final Console console;

  TableDescription(Console console) {
    this.console = console;
  }

  private static RowPrinter.Column text(String label) {
    return new RowPrinter.Column(label, RowPrinter.Kind.TEXT);
  }

  private RowPrinter printer(String... labels) {
    RowPrinter printer = console.format().printer(console.out(), Integer.MAX_VALUE);
    List<RowPrinter.Column> columns = new ArrayList<>();
    for (String label : labels) {
      columns.add(text(label));
    }
    printer.begin(columns);
    return printer;
  }

  private TableName name(String argument) throws SQLException {
    return TableName.of(argument, console.connection().getSchema());
  }

  /** Tables and views, those of the system only when a pattern asks for them. */
  void list(String pattern) throws SQLException {
    String[] types = pattern.isEmpty() ? OWN_KINDS : null;
    try (ResultSet tables =
        console
            .connection()
            .getMetaData()
            .getTables(null, null, pattern.isEmpty() ? "%" : pattern.replace('*', '%'), types)) {
      RowPrinter printer = printer("schema", "table", "type", "remarks");
      while (tables.next()) {
        printer.row(
            new @Nullable String[] {
              tables.getString("TABLE_SCHEM"),
              tables.getString("TABLE_NAME"),
              tables.getString("TABLE_TYPE"),
              tables.getString("REMARKS")
            });
      }
      printer.end();
    }
  }

  /** Columns of a table, and for display its keys and indexes too. */
  void describe(String argument) throws SQLException {
    TableName name = name(argument);
    DatabaseMetaData metadata = console.connection().getMetaData();

    RowPrinter printer = null;
    // Unlike JDBC's metadata, this table names types as SQL does.
    try (PreparedStatement query =
        console
            .connection()
            .prepareStatement(
                "SELECT * FROM sys.columns WHERE schema_name = coalesce(?, schema_name) AND table_name = ? ORDER BY schema_name, ordinal_position")) {
      query.setString(1, "public".equals(name.schema()) ? "main" : name.schema());
      query.setString(2, name.table());
      ResultSet columns = query.executeQuery();
      while (columns.next()) {
        if (printer == null) {
          printer = printer("column", "type", "nullable", "default");
        }
        printer.row(
            new @Nullable String[] {
              columns.getString("COLUMN_NAME"),
              type(columns),
              columns.getString("IS_NULLABLE"),
              columns.getString("COLUMN_DEF")
            });
      }
    }
    if (printer == null) {
      throw new SQLException("there is no table '" + argument + "'", "42P01");
    }
    printer.end();
    if (!console.format().isData()) {
      keys(metadata, name);
      indexes(metadata, name)
          .forEach((index, columns) -> console.out().println("index: " + index + " " + columns));
    }
  }

  private static String type(ResultSet columns) throws SQLException {
    String type = String.valueOf(columns.getString("TYPE_NAME"));
    int size = columns.getInt("COLUMN_SIZE");
    int digits = columns.getInt("DECIMAL_DIGITS");
    return switch (type.toUpperCase(Locale.ROOT)) {
      case "DECIMAL" -> type + "(" + size + ", " + digits + ")";
      case "VECTOR" -> type + "(" + size + ")";
      case "CHAR", "VARCHAR", "VARBINARY" ->
          size > 0 && size < Integer.MAX_VALUE ? type + "(" + size + ")" : type;
      default -> type;
    };
  }

  private void keys(DatabaseMetaData metadata, TableName name) throws SQLException {
    List<String> keyColumns = new ArrayList<>();
    try (ResultSet keys = metadata.getPrimaryKeys(null, name.schema(), name.table())) {
      while (keys.next()) {
        keyColumns.add(keys.getString("COLUMN_NAME"));
      }
    }
    if (!keyColumns.isEmpty()) {
      console.out().println("primary key: " + String.join(", ", keyColumns));
    }
    try (ResultSet keys = metadata.getImportedKeys(null, name.schema(), name.table())) {
      while (keys.next()) {
        console
            .out()
            .println(
                "foreign key: "
                    + keys.getString("FKCOLUMN_NAME")
                    + " references "
                    + keys.getString("PKTABLE_NAME")
                    + " ("
                    + keys.getString("PKCOLUMN_NAME")
                    + ")");
      }
    }
  }

  /** The columns of each index, in parentheses, behind "unique" where it is. */
  private static Map<String, String> indexes(DatabaseMetaData metadata, TableName name)
      throws SQLException {
    Map<String, String> indexes = new LinkedHashMap<>();
    try (ResultSet index = metadata.getIndexInfo(null, name.schema(), name.table(), false, true)) {
      while (index.next()) {
        String column = index.getString("COLUMN_NAME");
        String first = (index.getBoolean("NON_UNIQUE") ? "(" : "unique (") + column + ")";
        indexes.merge(
            String.valueOf(index.getString("INDEX_NAME")),
            first,
            (known, more) -> known.substring(0, known.length() - 1) + ", " + column + ")");
      }
    }
    return indexes;
  }

  void indexes(String argument) throws SQLException {
    TableName name = name(argument);
    DatabaseMetaData metadata = console.connection().getMetaData();
    RowPrinter printer = printer("index", "column", "unique");
    try (ResultSet indexes =
        metadata.getIndexInfo(null, name.schema(), name.table(), false, true)) {
      while (indexes.next()) {
        printer.row(
            new @Nullable String[] {
              indexes.getString("INDEX_NAME"),
              indexes.getString("COLUMN_NAME"),
              indexes.getBoolean("NON_UNIQUE") ? "no" : "yes"
            });
      }
    }
    printer.end();
  }

  /** Prints the statement that makes a table, or those of all tables and views of the schema. */
  void definitions(String argument) throws SQLException {
    List<String> statements = new ArrayList<>();
    if (!argument.isEmpty()) {
      statements.add("SHOW CREATE TABLE " + argument);
    } else {
      String schema = console.connection().getSchema();
      try (ResultSet tables =
          console.connection().getMetaData().getTables(null, schema, "%", OWN_KINDS)) {
        while (tables.next()) {
          String name = Identifiers.quoted(String.valueOf(tables.getString("TABLE_NAME")));
          String kind = "VIEW".equals(tables.getString("TABLE_TYPE")) ? "VIEW" : "TABLE";
          statements.add("SHOW CREATE " + kind + " " + name);
        }
      }
    }
    try (Statement statement = console.connection().createStatement()) {
      for (String sql : statements) {
        try (ResultSet definition = statement.executeQuery(sql)) {
          while (definition.next()) {
            String text = definition.getString(definition.getMetaData().getColumnCount());
            console.out().println(text + (text.endsWith(";") ? "" : ";"));
          }
        }
      }
    }
  }
}
