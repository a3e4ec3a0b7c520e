package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.file.DiskFailure;
import io.phenixdb.storage.file.ScratchFiles;
import io.phenixdb.storage.key.KeyEncoder;
import io.phenixdb.storage.key.KeyIndex;
import io.phenixdb.storage.key.KeyRunBuilder;
import io.phenixdb.storage.key.KeyRuns;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.Layout;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys over some columns of a transaction's own rows in a table, by ordinal + 1; rows that no
 * longer stand are among them. As long as keys come in ascending order, the last one answers
 * whether the next is new, and no index is built. Confined to the transaction's thread until the
 * commit, then read only.
 */
final class UncommittedKeys {
  private final List<DeltaChunk> chunks;
  private final int[] columnIds;
  private final List<DataType> types;
  private final boolean ordered;
  private final KeyEncoder encoder = new KeyEncoder();
  private final @Nullable ScratchFiles files;
  private final long maxBytes;

  private @Nullable KeyIndex index;
  private long lastKey = Long.MIN_VALUE;
  private int checkedOrdinals;

  /**
   * The keys of rows that are there and of those to come.
   *
   * @param chunks the own rows, to which more are added
   * @param files where keys go that take more than {@code maxBytes}, or null
   */
  UncommittedKeys(
      List<DeltaChunk> chunks,
      int[] columnIds,
      List<DataType> types,
      @Nullable ScratchFiles files,
      long maxBytes) {
    this.chunks = chunks;
    this.columnIds = columnIds;
    this.types = types;
    this.ordered = types.size() == 1 && types.getFirst().layout() == Layout.LONG;
    this.files = files;
    this.maxBytes = maxBytes;
  }

  boolean over(int[] wanted) {
    return Arrays.equals(columnIds, wanted);
  }

  /** The index; made when it is first needed, and kept up from then on. */
  KeyIndex index() {
    KeyIndex built = index;
    if (built == null) {
      built = KeyIndex.over(types);
      index = built;
      long rows = (long) chunks.size() * DeltaChunk.ROWS;
      if (files != null && rows * Long.BYTES * 4 > maxBytes) {
        store(built, files);
      } else {
        for (int i = 0; i < chunks.size(); i++) {
          ColumnVector[] key = key(chunks.get(i));
          for (int row = 0; row < chunks.get(i).count(); row++) {
            built.add(key, row, encoder, id(i, row));
          }
        }
      }
    }
    return built;
  }

  private static long id(int chunk, int row) {
    return (long) chunk * DeltaChunk.ROWS + row + 1;
  }

  private ColumnVector[] key(DeltaChunk chunk) {
    ColumnVector[] key = new ColumnVector[columnIds.length];
    for (int i = 0; i < key.length; i++) {
      key[i] = chunk.column(columnIds[i], types.get(i), chunk.count());
    }
    return key;
  }

  /**
   * Takes up rows that were appended.
   *
   * @param ids of all columns of the rows
   */
  void add(int[] ids, ColumnVector[] columns, long[] rowIds) {
    KeyIndex built = index;
    if (built == null) {
      return;
    }
    ColumnVector[] key = new ColumnVector[columnIds.length];
    for (int i = 0; i < key.length; i++) {
      for (int j = 0; j < ids.length; j++) {
        if (ids[j] == columnIds[i]) {
          key[i] = columns[j];
        }
      }
    }
    for (int row = 0; row < rowIds.length; row++) {
      built.add(key, row, encoder, -rowIds[row]);
    }
    if (files != null && built.memoryBytes() > maxBytes) {
      store(built, files);
    }
  }

  /** Moves what is in memory into files. */
  private void store(KeyIndex built, ScratchFiles to) {
    KeyRuns before = built.runs();
    KeyRunBuilder builder = built.runBuilder(to, maxBytes);
    int last = chunks.size() - 1;
    try {
      for (int i = (int) (Math.max(0, before.below() - 1) / DeltaChunk.ROWS); i <= last; i++) {
        ColumnVector[] key = key(chunks.get(i));
        for (int row = 0; row < chunks.get(i).count(); row++) {
          if (id(i, row) >= before.below()) {
            builder.add(key, row, id(i, row));
          }
        }
      }
      long below = id(last, chunks.get(last).count());
      built.moveTo(before.with(to, builder, below, id -> true));
    } catch (IOException e) {
      throw DiskFailure.of("cannot write keys to a temporary file", e);
    }
  }

  /** Whether keys just appended go on ascending; then they have no twin among the own rows. */
  boolean ascend(ColumnVector[] key, int firstOrdinal, int nextOrdinal) {
    if (!ordered || index != null || checkedOrdinals != firstOrdinal || key[0].mayHaveNulls()) {
      return false;
    }
    LongColumn column = (LongColumn) key[0];
    long[] values = column.values();
    long last = lastKey;
    boolean first = firstOrdinal == 0;
    for (int row = 0; row < column.size(); row++) {
      if (values[row] <= last && !(first && row == 0)) {
        return false;
      }
      last = values[row];
    }
    lastKey = last;
    checkedOrdinals = nextOrdinal;
    return true;
  }

  /** Bytes held in memory. */
  long memoryBytes() {
    return index == null ? 0 : index.memoryBytes();
  }
}
