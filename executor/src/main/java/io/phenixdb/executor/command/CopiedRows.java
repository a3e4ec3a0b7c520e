package io.phenixdb.executor.command;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Maps the ids of rows to those of their copies, in about two bytes a row. Confined to one thread.
 */
final class CopiedRows {
  private final RowIdSet originals = new RowIdSet();

  /** For each batch, pairs of ids as differences from the previous pair. */
  private final List<byte[]> batches = new ArrayList<>();

  boolean contains(long original) {
    return originals.accepts(original);
  }

  long size() {
    return originals.size();
  }

  void add(long[] rowIds, long[] copies) {
    ByteWriter pairs = new ByteWriter(2 * rowIds.length);
    for (int row = 0; row < rowIds.length; row++) {
      originals.add(rowIds[row]);
      putDifference(pairs, rowIds, row);
      putDifference(pairs, copies, row);
    }
    batches.add(pairs.toByteArray());
  }

  /** Forgets all rows but some, and reports the ids of their copies in batches. */
  void retain(RowIdSet kept, Consumer<long[]> removed) {
    for (byte[] batch : batches) {
      ByteReader pairs = new ByteReader(batch, "the ids of copied rows");
      LongStream.Builder copies = LongStream.builder();
      for (long original = 0, copy = 0; pairs.remaining() > 0; ) {
        original += difference(pairs);
        copy += difference(pairs);
        if (!kept.accepts(original) && originals.remove(original)) {
          copies.add(copy);
        }
      }
      long[] ended = copies.build().toArray();
      if (ended.length > 0) {
        removed.accept(ended);
      }
    }
  }

  /** In zigzag encoding, since the ids of uncommitted rows descend. */
  private static void putDifference(ByteWriter out, long[] ids, int row) {
    long difference = ids[row] - (row == 0 ? 0 : ids[row - 1]);
    out.putVarLong((difference << 1) ^ (difference >> 63));
  }

  private static long difference(ByteReader in) {
    long encoded = in.getVarLong();
    return (encoded >>> 1) ^ -(encoded & 1);
  }
}
