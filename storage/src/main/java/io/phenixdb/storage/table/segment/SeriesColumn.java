package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the column that names the time series of a table's rows. It is the last text or UUID column
 * of a key that also has a timestamp. The choice affects only the size of segments. Stateless.
 */
public final class SeriesColumn {
  /** A table without time series. */
  public static final int NONE = -1;

  private SeriesColumn() {}

  /** The id of the column, or {@link #NONE}. */
  public static int of(TableDefinition table) {
    List<KeyDefinition> keys = new ArrayList<>(table.uniqueKeys());
    if (table.primaryKey() instanceof KeyDefinition primary) {
      keys.addFirst(primary);
    }
    for (KeyDefinition key : keys) {
      int series = NONE;
      boolean timed = false;
      for (int ordinal : key.columns()) {
        DataType type = table.columns().get(ordinal).type();
        series = canLabel(type) ? table.columns().get(ordinal).id() : series;
        timed |= type.kind() == TypeKind.TIMESTAMP || type.kind() == TypeKind.TIMESTAMP_TZ;
      }
      if (timed && series != NONE) {
        return series;
      }
    }
    return NONE;
  }

  /** Whether a segment can store the values of a type once for each series. */
  static boolean canLabel(DataType type) {
    return type.kind() == TypeKind.VARCHAR
        || type.kind() == TypeKind.CHAR
        || type.kind() == TypeKind.UUID;
  }
}
