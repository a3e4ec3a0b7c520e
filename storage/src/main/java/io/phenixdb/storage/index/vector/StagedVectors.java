package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.stream.LongStream;

/**
 * Temporary copies of some vectors outside the heap, for work that reads them in random order while
 * the table would fetch a block for each. Immutable.
 */
final class StagedVectors {
  private final RowNumbers places = new RowNumbers();
  private final MemorySegment copies;
  private final int dimension;

  /** Reads rows, whose ids ascend. */
  StagedVectors(TableVectors table, int dimension, long[] ascending) throws IOException {
    long[] rowIds = table.inReadingOrder(LongStream.of(ascending)).toArray();
    this.dimension = dimension;
    this.copies = ScratchFiles.allocate(start(rowIds.length));
    float[] batch = new float[Long.SIZE * dimension];
    for (int from = 0; from < rowIds.length; from += Long.SIZE) {
      int count = Math.min(Long.SIZE, rowIds.length - from);
      for (long found = table.read(rowIds, from, count, dimension, batch);
          found != 0;
          found &= found - 1) {
        int place = from + Long.numberOfTrailingZeros(found);
        places.put(rowIds[place], place);
      }
      MemorySegment.copy(batch, 0, copies, ValueLayout.JAVA_FLOAT, start(from), count * dimension);
    }
  }

  private long start(int place) {
    return (long) place * dimension * Float.BYTES;
  }

  /** Copies the vector of a row, or returns false if it is not here. */
  boolean read(long rowId, float[] out, int offset) {
    int place = places.find(rowId);
    if (place >= 0) {
      MemorySegment.copy(copies, ValueLayout.JAVA_FLOAT, start(place), out, offset, dimension);
    }
    return place >= 0;
  }
}
