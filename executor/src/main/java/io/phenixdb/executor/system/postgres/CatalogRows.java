package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the rows of a table of pg_catalog. A producer names the columns that it has something to
 * say of; the others are false, 0 or, for texts and arrays, NULL. Confined to one thread.
 */
final class CatalogRows {
  private final SystemTable table;
  private final Listing wanted;
  private final Map<String, Integer> ordinals = new HashMap<>();
  private final List<ColumnBuilder> builders = new ArrayList<>();
  private final List<@Nullable Object> defaults = new ArrayList<>();
  private int rows;

  CatalogRows(SystemTable table, Listing wanted) {
    this.wanted = wanted;
    this.table = table;
    for (SystemTable.Column column : table.columns()) {
      ordinals.put(column.name(), builders.size());
      builders.add(new ColumnBuilder(column.type()));
      defaults.add(
          column.isHidden() ? Long.valueOf(table.oid()) : unsaid(column.type().kind(), column));
    }
  }

  /** The objects whose rows are needed. A table with a {@link KeyColumn} must list no others. */
  Listing wanted() {
    return wanted;
  }

  private static @Nullable Object unsaid(TypeKind kind, SystemTable.Column column) {
    return switch (kind) {
      case BOOLEAN -> false;
      case SMALLINT, INTEGER, REAL -> 0L;
      case BIGINT -> column.postgres() == PostgresType.INT8 ? null : Long.valueOf(0);
      default -> null;
    };
  }

  /**
   * Adds a row.
   *
   * @param namesAndValues columns, each with its value behind it: a String, Character, number,
   *     Boolean, the stored form of an extended type, a List of them, or null
   */
  void add(@Nullable Object... namesAndValues) {
    @Nullable Object[] row = defaults.toArray();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      Integer ordinal = ordinals.get((String) namesAndValues[i]);
      if (ordinal == null) {
        throw new IllegalArgumentException(table.name() + " has no column " + namesAndValues[i]);
      }
      row[ordinal] = namesAndValues[i + 1];
    }
    for (int i = 0; i < row.length; i++) {
      append(builders.get(i), row[i]);
    }
    rows++;
  }

  /** Adds a row of pg_depend: an object depends on another one, or on a column of that. */
  void addDependency(String table, long oid, String usedTable, long used, int column, char kind) {
    add(
        "classid", RelationRows.tableOid(table),
        "objid", oid,
        "refclassid", RelationRows.tableOid(usedTable),
        "refobjid", used,
        "refobjsubid", column,
        "deptype", kind);
  }

  private static void append(ColumnBuilder out, @Nullable Object value) {
    switch (value) {
      case null -> out.appendNull();
      case String text -> out.appendString(text);
      case byte[] stored -> out.appendBytes(stored, 0, stored.length);
      case Character letter -> out.appendString(letter.toString());
      case Boolean flag -> out.appendLong(flag ? 1 : 0);
      case Double number -> out.appendDouble(number);
      case Number number -> {
        if (out.type().layout() == Layout.DOUBLE) {
          out.appendDouble(number.doubleValue());
        } else {
          out.appendLong(number.longValue());
        }
      }
      case Interval interval -> IntervalCodec.append(out, interval);
      case List<?> elements -> {
        elements.forEach(element -> append(out.elements(), element));
        out.endArray();
      }
      default -> throw new IllegalArgumentException("no value of a system table: " + value);
    }
  }

  /** All rows so far. */
  IndexedRows build() {
    return new IndexedRows(Batch.of(rows, builders.stream().map(ColumnBuilder::build).toList()));
  }
}
