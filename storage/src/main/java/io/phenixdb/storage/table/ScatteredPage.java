package io.phenixdb.storage.table;

import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.table.SegmentPlace.SegmentBlock;
import org.jspecify.annotations.Nullable;

/**
 * The places of a page's rows where they lie in many blocks, as after clustering by a vector. It
 * takes six bytes a row, and finds one in constant time. Filled by one thread, then immutable.
 */
final class ScatteredPage {
  private final @Nullable SegmentBlock[] blocks = new SegmentBlock[DeltaChunk.ROWS];
  private final short[] offsets = new short[DeltaChunk.ROWS];

  void put(int position, SegmentBlock block, int offset) {
    blocks[position] = block;
    offsets[position] = (short) offset;
  }

  /** The block of the row at a position of the page, or null. */
  @Nullable SegmentBlock block(int position) {
    return blocks[position];
  }

  /** The position of that row in its block, or -1. */
  int offset(int position) {
    return blocks[position] == null ? -1 : offsets[position];
  }
}
