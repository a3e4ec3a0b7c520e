package io.phenixdb.planner.catalog.system;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shape of one system table. Immutable. Every column may be NULL.
 *
 * @param schema {@code information_schema}, {@code pg_catalog} or {@code sys}
 * @param name the table's name in lower case
 * @param columns in order of their ordinals
 * @param oid by which PostgreSQL's clients know it
 * @param base whether they take it for a table, not a view
 * @param open whether every role may read it. Otherwise only superusers may: it may show the values
 *     of tables, their use, or the statements of other sessions.
 */
public record SystemTable(
    String schema, String name, List<Column> columns, long oid, boolean base, boolean open) {
  /** The column with the OID of the table itself, which {@code *} leaves out. */
  public static final String TABLE_OID = "$tableoid";

  public SystemTable {
    columns = List.copyOf(columns);
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("system table " + name + " has no columns");
    }
  }

  SystemTable withOid(long other) {
    return new SystemTable(schema, name, columns, other, base, open);
  }

  /**
   * A column of a system table.
   *
   * @param postgres what PostgreSQL's clients take the values, or the elements of arrays, for; null
   *     where that follows from the type
   * @param typeOid the OID of that type, or of the arrays of it
   */
  public record Column(String name, DataType type, @Nullable PostgresType postgres, long typeOid) {
    /** A column whose type says all. */
    public Column(String name, DataType type) {
      this(name, type, null, PostgresType.oid(type));
    }

    /** Whether {@code *} leaves it out. */
    public boolean isHidden() {
      return name.equals(TABLE_OID);
    }
  }

  /** The columns that {@code *} stands for. */
  public List<Column> visibleColumns() {
    return columns.stream().filter(column -> !column.isHidden()).toList();
  }

  /** The ordinal of a column, or -1. Linear in the number of columns. */
  public int columnOrdinal(String columnName) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equals(columnName)) {
        return i;
      }
    }
    return -1;
  }
}
