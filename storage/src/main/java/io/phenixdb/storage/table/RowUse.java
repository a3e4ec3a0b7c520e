package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.log.effects.CommitTimestamp;

/**
 * The pseudo-columns that tell how rows are used: {@link ScanRequest#WRITTEN} and {@link
 * ScanRequest#LAST_READ}. Stateless.
 */
final class RowUse {
  private static final long MICROS_PER_MILLI = 1000;

  private RowUse() {}

  /** Whether an id is that of one of them. */
  static boolean isColumn(int id) {
    return id == ScanRequest.WRITTEN || id == ScanRequest.LAST_READ;
  }

  /** One of them, for the first rows of a block. */
  static ColumnVector column(int id, RowBlock block, int rows) {
    ColumnBuilder times = new ColumnBuilder(DataType.TIMESTAMP_TZ, rows);
    long lastRead = id == ScanRequest.LAST_READ ? block.lastReadMillis() : 0;
    for (int row = 0; row < rows; row++) {
      append(id == ScanRequest.LAST_READ ? lastRead : writtenMillis(block, row), times);
    }
    return times.build();
  }

  /** One of them, for rows in any blocks. */
  static ColumnVector column(int id, RowBlock[] blocks, int[] offsets, int count) {
    ColumnBuilder times = new ColumnBuilder(DataType.TIMESTAMP_TZ, count);
    for (int row = 0; row < count; row++) {
      append(
          id == ScanRequest.LAST_READ
              ? blocks[row].lastReadMillis()
              : writtenMillis(blocks[row], offsets[row]),
          times);
    }
    return times.build();
  }

  private static long writtenMillis(RowBlock block, int offset) {
    return CommitTimestamp.millis(block.written(offset));
  }

  private static void append(long millis, ColumnBuilder times) {
    if (millis == 0) {
      times.appendNull();
    } else {
      times.appendLong(millis * MICROS_PER_MILLI);
    }
  }
}
