package io.phenixdb.storage.table.search;

import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;

/**
 * The entries of a vector index in its file, so that an opening need not read the table to find
 * them. They are runs of consecutive keys whose rows are consecutive too. Confined to one thread.
 */
final class SavedEntries {
  private SavedEntries() {}

  /** Writes each entry with its latest version below a limit. Commits continue meanwhile. */
  static void write(StructureWriter out, VectorStore store, RowVersions versions, long limit)
      throws IOException {
    out.writeDouble(store.largestSquaredNorm());
    RowFilter below = rowId -> rowId < limit;
    long firstKey = 0;
    long firstRow = 0;
    int length = 0;
    for (var keys = store.rowIds().iterator(); keys.hasNext(); ) {
      long key = keys.nextLong();
      long row = versions.find(key, below);
      if (row == RowVersions.NONE) {
        continue;
      }
      if (key != firstKey + length || row != firstRow + length) {
        writeRun(out, length, firstKey, firstRow);
        firstKey = key;
        firstRow = row;
        length = 0;
      }
      length++;
    }
    writeRun(out, length, firstKey, firstRow);
    out.writeInt(0);
  }

  private static void writeRun(StructureWriter out, int length, long firstKey, long firstRow)
      throws IOException {
    if (length > 0) {
      out.writeInt(length);
      out.writeLong(firstKey);
      out.writeInt((int) (firstRow - firstKey));
    }
  }

  /** Adds the entries whose rows still stand to an empty store. */
  static void read(
      StructureReader in, VectorStore store, RowVersions versions, RowFilter standing) {
    float squaredNormBound = (float) in.readDouble();
    for (int length = in.readInt(); length > 0; length = in.readInt()) {
      long firstKey = in.readLong();
      int distance = in.readInt(0, Integer.MAX_VALUE - 1);
      for (long key = firstKey; key < firstKey + length; key++) {
        if (standing.accepts(key + distance)
            && (distance == 0 || versions.restore(key, key + distance))) {
          store.addStored(key, squaredNormBound);
        }
      }
    }
  }
}
