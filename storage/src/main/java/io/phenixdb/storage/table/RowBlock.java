package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.table.heat.BlockHeat;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Rows that are stored together: a delta chunk or a block of a segment. */
public interface RowBlock {

  /** Rows as of now. */
  int rows();

  /**
   * A column of its first rows; NULLs when the rows are older than the column.
   *
   * @param rows at most {@link #rows}
   */
  ColumnVector column(int columnId, DataType type, int rows);

  /**
   * A column of some rows; a few rows of a block that is not in memory are read without the others.
   *
   * @param positions where the rows are in the block
   */
  default ColumnVector values(int columnId, DataType type, int[] positions, int count) {
    return column(columnId, type, rows()).gather(positions, count);
  }

  /** The approximate size in bytes of each value of a column that the block has, by position. */
  IntUnaryOperator valueSizes(int columnId, DataType type);

  /** The origins of a column's {@link SharedValues} in all rows; null if no row has one. */
  default @Nullable LongColumn origins(int columnId) {
    return null;
  }

  /** Whether it is known without reading a file that a row stores a value other than NULL. */
  default boolean isKnownNotNull(int columnId, DataType type, int offset) {
    return false;
  }

  /** Whether the block has a column; if not, it is older than that. */
  boolean has(int columnId);

  /**
   * A column of all rows, or null when it would have to be read from a file first; for readers that
   * hold no snapshot, under whom files may go away.
   */
  @Nullable ColumnVector residentColumn(int columnId, DataType type);

  Tier tier();

  /** What users call the tier; that of a tier of their own. */
  default String tierName() {
    return tier().name();
  }

  /** The timestamp of the commit that wrote a row; 0 for rows that are not committed. */
  default long written(int offset) {
    return 0;
  }

  /**
   * Counts that the row at a position was read by its key or id.
   *
   * @param times how many reads this one stands for
   * @param random other bits each time
   */
  default void countRead(int offset, int times, int random) {}

  /** Counts that a row was read whose columns had to be read from a file first. */
  default void countMiss() {}

  /** Whether columns are in memory. */
  default boolean isResident(int[] columnIds) {
    return true;
  }

  /** Tells that columns will be read soon, so that a store in the network can send them ahead. */
  default void fetchAhead(int[] columnIds) {}

  /** What the calling thread has asked of object stores so far, where they have such rows. */
  default RemoteUse use() {
    return RemoteUse.NONE;
  }

  /** The read statistics of its rows, or null if they are not collected. */
  default @Nullable BlockHeat heat() {
    return null;
  }

  /** When any of its rows was read last, in milliseconds since 1970; 0 when that is not known. */
  default long lastReadMillis() {
    BlockHeat heat = heat();
    return heat == null ? 0 : Math.max(heat.lastLookupMillis(), heat.lastScanMillis());
  }
}
