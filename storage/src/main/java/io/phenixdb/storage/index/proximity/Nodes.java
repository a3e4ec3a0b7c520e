package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.RowIdArray;
import io.phenixdb.storage.index.vector.RowNumbers;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The row of each node, and the node of each row. Nodes are only added; that of a removed row stays
 * as a tombstone. One writer at a time, any number of readers.
 */
final class Nodes {
  static final int NONE = -1;

  private final RowIdArray rowIds = new RowIdArray();
  private final RowNumbers byRow = new RowNumbers();

  /** A reader may use the nodes below a count that it has read. */
  int count() {
    return rowIds.length();
  }

  int tombstones() {
    return count() - (int) byRow.size();
  }

  /** {@link VectorStore#EMPTY} for a tombstone. */
  long rowId(int node) {
    return rowIds.get(node);
  }

  /** The node of a row, or {@link #NONE}. */
  int find(long rowId) {
    return byRow.find(rowId);
  }

  /** The row ids from one on, ascending. */
  LongStream rowIds(long from) {
    return byRow.rowIds(from);
  }

  /** See {@link VectorStore#compare}. */
  void compareWith(VectorStore store, LongConsumer removed, LongConsumer added) {
    store.compare(byRow, removed, added);
  }

  void add(long rowId) {
    int node = count();
    rowIds.set(node, rowId);
    if (rowId != VectorStore.EMPTY) {
      byRow.put(rowId, node);
    }
  }

  void remove(long rowId) {
    int node = find(rowId);
    if (node != NONE) {
      byRow.remove(rowId);
      rowIds.set(node, VectorStore.EMPTY);
    }
  }

  long memoryBytes() {
    return rowIds.memoryBytes() + byRow.memoryBytes();
  }

  void save(StructureWriter out, int count) throws IOException {
    out.writeInt(count);
    for (int node = 0; node < count; node++) {
      out.writeLong(rowId(node));
    }
  }

  static Nodes read(StructureReader in) {
    Nodes nodes = new Nodes();
    long[] batch = new long[4096];
    long maxRowId = 0;
    for (int left = in.readInt(0, NodeKey.MAX_NODES); left > 0; left -= batch.length) {
      int count = Math.min(left, batch.length);
      in.readLongs(batch, count);
      for (int i = 0; i < count; i++) {
        nodes.rowIds.set(nodes.count(), batch[i]);
        maxRowId = Math.max(maxRowId, batch[i]);
      }
    }
    nodes.mapRows(maxRowId);
    return nodes;
  }

  /** Fills {@link #byRow}. Dense row ids are sorted first, which avoids most cache misses. */
  private void mapRows(long maxRowId) {
    int[] nodesPlusOne = new int[(int) Math.min(maxRowId, 2L * count()) + 1];
    for (int node = 0, count = count(); node < count; node++) {
      long rowId = rowId(node);
      if (rowId >= nodesPlusOne.length) {
        byRow.put(rowId, node);
      } else if (rowId != VectorStore.EMPTY) {
        nodesPlusOne[(int) rowId] = node + 1;
      }
    }
    for (int rowId = 0; rowId < nodesPlusOne.length; rowId++) {
      if (nodesPlusOne[rowId] != 0) {
        byRow.put(rowId, nodesPlusOne[rowId] - 1);
      }
    }
  }
}
