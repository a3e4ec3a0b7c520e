package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnGather;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;

/**
 * One replaceable value of any type for each group. Confined to one thread.
 *
 * <p>The values are rows of a few columns, the chunks. Objects for each group would lengthen the
 * garbage collector's pauses, which all sessions share. {@link #set} only borrows a row, and {@link
 * #flush} copies the rows that are still current into a new chunk. When a third of the bytes is
 * replaced values, all chunks are compacted into one.
 */
final class ValueSlots {
  /** The chunk of the groups without a value. It has one NULL. */
  private static final int EMPTY = 0;

  private static final int CHUNK_OVERHEAD_BYTES = 128;
  private static final int MIN_GARBAGE_BYTES = 1024;

  private final DataType type;

  /** The owned chunks, and then the borrowed ones. */
  private final List<ColumnVector> chunks = new ArrayList<>();

  private int ownedChunks = 1;

  private int[] chunkOfGroup = {};
  private int[] rowOfGroup = {};
  private int groupCount;
  private int[] borrowingGroups = {};
  private int borrowingCount;
  private long storedBytes;
  private long garbageBytes;

  ValueSlots(DataType type) {
    this.type = type;
    chunks.add(Columns.nulls(type, 1));
  }

  /** Makes room for a number of groups. New ones are empty. */
  void ensure(int groups) {
    chunkOfGroup = Growth.to(chunkOfGroup, groups);
    rowOfGroup = Growth.to(rowOfGroup, groups);
    groupCount = Math.max(groupCount, groups);
  }

  /** Whether a group was never set, not even to NULL. */
  boolean isEmpty(int group) {
    return chunkOfGroup[group] == EMPTY;
  }

  /** The column that has a group's value at {@link #row}, until the next change. */
  ColumnVector column(int group) {
    return chunks.get(chunkOfGroup[group]);
  }

  int row(int group) {
    return rowOfGroup[group];
  }

  /** Replaces a group's value. The source must not change until the next {@link #flush}. */
  @SuppressWarnings("ReferenceEquality")
  void set(int group, ColumnVector source, int sourceRow) {
    if (chunkOfGroup[group] < ownedChunks) {
      if (tryOverwrite(column(group), row(group), source, sourceRow)) {
        return;
      }
      garbageBytes +=
          isEmpty(group) ? 0 : RowSizes.bytes(column(group), row(group), row(group) + 1);
      borrowingGroups = Growth.to(borrowingGroups, borrowingCount + 1);
      borrowingGroups[borrowingCount++] = group;
    }
    if (chunks.size() == ownedChunks || chunks.getLast() != source) {
      chunks.add(source);
    }
    chunkOfGroup[group] = chunks.size() - 1;
    rowOfGroup[group] = sourceRow;
  }

  /** Byte strings of equal length, such as UUIDs and long decimals, are replaced in place. */
  private static boolean tryOverwrite(
      ColumnVector chunk, int row, ColumnVector source, int sourceRow) {
    if (chunk instanceof BytesColumn to
        && source instanceof BytesColumn from
        && from.dictionary() == null
        && !to.isNull(row)
        && !from.isNull(sourceRow)
        && to.length(row) == from.length(sourceRow)) {
      System.arraycopy(
          from.bytes(), from.start(sourceRow), to.bytes(), to.start(row), to.length(row));
      return true;
    }
    return false;
  }

  /** Copies the borrowed values. */
  void flush() {
    if (borrowingCount == 0) {
      return;
    }
    int[] sources = new int[borrowingCount];
    int[] rows = new int[borrowingCount];
    for (int i = 0; i < borrowingCount; i++) {
      int group = borrowingGroups[i];
      sources[i] = chunkOfGroup[group] - ownedChunks;
      rows[i] = rowOfGroup[group];
      chunkOfGroup[group] = ownedChunks;
      rowOfGroup[group] = i;
    }
    ColumnVector[] borrowed =
        chunks.subList(ownedChunks, chunks.size()).toArray(ColumnVector[]::new);
    replaceChunks(
        ownedChunks, new ColumnGather(borrowed, sources, rows, borrowingCount).column(type));
    borrowingCount = 0;
    if (garbageBytes > MIN_GARBAGE_BYTES + sizeBytes() / 3) {
      compact();
    }
  }

  private void compact() {
    storedBytes = 0;
    garbageBytes = 0;
    replaceChunks(EMPTY + 1, gather(groupCount).column(type));
    for (int group = 0; group < groupCount; group++) {
      if (!isEmpty(group)) {
        chunkOfGroup[group] = EMPTY + 1;
        rowOfGroup[group] = group;
      }
    }
  }

  /** Replaces the chunks from an index on with one that is owned. */
  private void replaceChunks(int from, ColumnVector chunk) {
    chunks.subList(from, chunks.size()).clear();
    chunks.add(chunk);
    ownedChunks = chunks.size();
    storedBytes += CHUNK_OVERHEAD_BYTES + Columns.sizeBytes(chunk);
    garbageBytes += CHUNK_OVERHEAD_BYTES;
  }

  /** A copy of the values of the first groups, with NULL for the empty ones. */
  ColumnVector toColumn(int groups) {
    return gather(groups).column(type);
  }

  private ColumnGather gather(int groups) {
    return new ColumnGather(chunks.toArray(ColumnVector[]::new), chunkOfGroup, rowOfGroup, groups);
  }

  long sizeBytes() {
    return storedBytes + Integer.BYTES * (2L * chunkOfGroup.length + borrowingGroups.length);
  }
}
