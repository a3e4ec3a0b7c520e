package io.phenixdb.planner.catalog.system;

import io.phenixdb.planner.catalog.system.SystemTable.Column;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the definitions of the tables of pg_catalog: a line begins with a table's name, its OID and
 * r for a table or v for a view, then "open" if every role may read it; its columns follow behind a
 * colon, each with its type, which an underscore makes an array. Stateless.
 */
final class PostgresTables {
  private static final Pattern TABLE =
      Pattern.compile("(\\w+) (\\d+) ([rv])( open)?: ([^:]+)(?:\n|$)");

  private PostgresTables() {}

  static List<SystemTable> read(String definitions) {
    List<SystemTable> tables = new ArrayList<>();
    Matcher table = TABLE.matcher(definitions);
    while (table.find()) {
      boolean base = table.group(3).equals("r");
      List<Column> columns = new ArrayList<>();
      for (String column : table.group(5).split(",")) {
        String[] words = column.strip().split("\\s+");
        columns.add(column(words[0], words[1]));
      }
      if (base) {
        columns.add(column(SystemTable.TABLE_OID, "oid"));
      }
      tables.add(
          new SystemTable(
              SystemTableDefinitions.PG_CATALOG,
              table.group(1),
              columns,
              Long.parseLong(table.group(2)),
              base,
              table.group(4) != null));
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
