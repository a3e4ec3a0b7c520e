package io.phenixdb.planner.catalog.system;

import io.phenixdb.planner.catalog.system.SystemTable.Column;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the definitions of system tables: a line begins with a table's name, in pg_catalog with its
 * OID and r for a table or v for a view, then "open" if every role may read it; its columns follow
 * behind a colon, each with its type, which an underscore makes an array. Stateless.
 */
final class TableDeclarations {
  private static final Pattern TABLE =
      Pattern.compile("(\\w+)(?: (\\d+) ([rv]))?( open)?: ([^:]+)(?:\n|$)");

  private TableDeclarations() {}

  static List<SystemTable> read(String schema, String definitions) {
    List<SystemTable> tables = new ArrayList<>();
    Matcher table = TABLE.matcher(definitions);
    while (table.find()) {
      boolean base = "r".equals(table.group(3));
      long oid = table.group(2) == null ? 0 : Long.parseLong(table.group(2));
      List<Column> columns = new ArrayList<>();
      for (String column : table.group(5).split(",")) {
        String[] words = column.strip().split("\\s+");
        Column declared = column(words[0], words[1]);
        columns.add(oid == 0 ? new Column(declared.name(), declared.type()) : declared);
      }
      if (base) {
        columns.add(column(SystemTable.TABLE_OID, "oid"));
      }
      tables.add(
          new SystemTable(schema, table.group(1), columns, oid, base, table.group(4) != null));
    }
    return tables;
  }

  private static Column column(String name, String type) {
    boolean array = type.startsWith("_");
    PostgresType element =
        Objects.requireNonNull(PostgresType.named(array ? type.substring(1) : type), type);
    return new Column(
        name,
        array ? DataType.array(element.columnType()) : element.columnType(),
        element,
        array ? element.arrayOid() : element.oid());
  }
}
