package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.column.batch.Batch;
import java.util.stream.IntStream;

/**
 * The rows that a transaction has inserted into a table and not deleted again.
 *
 * @param rowIds their negative ids
 * @param rows every column of the table, in order of ordinals; none where there are no rows
 */
public record UncommittedRows(long[] rowIds, Batch rows) {
  /** No rows. */
  public static final UncommittedRows NONE = new UncommittedRows(new long[0], Batch.of(0));

  /** Fetches all columns of some rows. */
  public static UncommittedRows of(TableReader reader, long[] rowIds) {
    int[] columns = IntStream.range(0, reader.table().columns().size()).toArray();
    return new UncommittedRows(
        rowIds, reader.fetch(rowIds, rowIds.length, columns, new ScanStatistics()));
  }
}
