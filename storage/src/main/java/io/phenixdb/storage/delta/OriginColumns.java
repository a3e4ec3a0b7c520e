package io.phenixdb.storage.delta;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The ids of origin columns. A row version that shares a large value with an earlier version stores
 * the id of that version in a BIGINT column, in place of the value. This origin is NULL in rows
 * that store their own value. Write sets, the log and delta chunks have such columns; segments do
 * not.
 */
public final class OriginColumns {
  private static final int FLAG = 1 << 30;

  private OriginColumns() {}

  /** The id of the column with the origins of another column's values. */
  public static int of(int columnId) {
    return columnId | FLAG;
  }

  /** Whether an id is that of an origin column. */
  public static boolean isOrigin(int id) {
    return id >= FLAG;
  }

  /** The id of the column that an origin column belongs to; any other id is returned as it is. */
  public static int valuesOf(int id) {
    return isOrigin(id) ? id - FLAG : id;
  }

  /** Of the ids of a table's columns and then of their origin columns, those that pass a test. */
  public static int[] stored(TableDefinition table, IntPredicate isStored) {
    int[] ids = table.columnIds();
    int[] stored = new int[2 * ids.length];
    int count = 0;
    for (int i = 0; i < stored.length; i++) {
      int id = i < ids.length ? ids[i] : of(ids[i - ids.length]);
      if (isStored.test(id)) {
        stored[count++] = id;
      }
    }
    return Arrays.copyOf(stored, count);
  }

  /** The type of a column that a table has, or of its origin column. */
  public static DataType type(TableDefinition table, int id) {
    return isOrigin(id) ? DataType.BIGINT : table.columns().get(table.ordinalOf(id)).type();
  }

  /** Whether one of some ids is that of an origin column. */
  public static boolean areAmong(int[] ids) {
    for (int id : ids) {
      if (isOrigin(id)) {
        return true;
      }
    }
    return false;
  }
}
