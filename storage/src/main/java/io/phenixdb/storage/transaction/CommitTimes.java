package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.delta.StoredColumns.Encoded;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.log.effects.InsertedRows;
import org.jspecify.annotations.Nullable;

/**
 * The time of a commit in the rows that it writes: where versions begin, and where those in the
 * history end. Confined to the commit.
 */
final class CommitTimes {
  private final CatalogVersion catalog;
  private final long micros;

  /**
   * The bytes of a column that has the time in all rows: most chunks of a large commit share it.
   */
  private @Nullable Encoded everywhere;

  private int rowsOfEverywhere;

  /**
   * The time of one commit.
   *
   * @param catalog after the commit
   */
  CommitTimes(CatalogVersion catalog, long commitTimestamp) {
    this.catalog = catalog;
    this.micros = CommitTimestamp.micros(commitTimestamp);
  }

  /** Whether a transaction has written rows that bear the time of its commit. */
  static boolean areIn(WriteSet writes) {
    for (TableWriteSet own : writes.tables()) {
      TableDefinition table = writes.catalog().table(own.tableId());
      if (table != null && table.versioning() != null) {
        return true;
      }
    }
    return false;
  }

  /** Rows of a table with the time in its place; as they are in tables without history. */
  InsertedRows in(InsertedRows rows, TableDefinition table) {
    Integer column = column(catalog, table);
    return column == null ? rows : rows.with(column, this::settled, this::encoded);
  }

  /** The id of the column that gets the time, or null. */
  static @Nullable Integer column(CatalogVersion catalog, TableDefinition table) {
    SystemVersioning own = table.versioning();
    if (own != null) {
      return own.startColumnId();
    }
    SystemVersioning kept = catalog.versioningOfHistory(table.id());
    return kept == null ? null : kept.endColumnId();
  }

  private LongColumn settled(ColumnVector times) {
    LongColumn old = (LongColumn) times;
    long[] values = new long[old.size()];
    for (int row = 0; row < values.length; row++) {
      long time = old.get(row);
      values[row] = time == SystemVersioning.FOREVER ? micros : time;
    }
    return new LongColumn(old.type(), values, null, values.length);
  }

  private Encoded encoded(ColumnVector times) {
    LongColumn settled = (LongColumn) times;
    for (int row = 0; row < settled.size(); row++) {
      if (settled.get(row) != micros) {
        return StoredColumns.encoded(settled);
      }
    }
    Encoded known = everywhere;
    if (known == null || rowsOfEverywhere != settled.size()) {
      known = StoredColumns.encoded(settled);
      everywhere = known;
      rowsOfEverywhere = settled.size();
    }
    return known;
  }
}
