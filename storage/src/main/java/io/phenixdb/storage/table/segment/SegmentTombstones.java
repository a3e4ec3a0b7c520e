package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.delta.BlockTombstones;
import io.phenixdb.storage.runtime.file.Crc32c;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones of a segment, by block and offset; only blocks with tombstones take memory. One
 * writer, readers without locks, as {@link BlockTombstones} says.
 */
public final class SegmentTombstones {
  /** The end timestamp of a live row. */
  public static final long NO_END = BlockTombstones.NO_END;

  private static final int MAGIC = 0x4E455850;
  private static final int FORMAT_VERSION = 1;

  private final int[] blockRows;
  private final AtomicReferenceArray<@Nullable BlockTombstones> blocks;
  private volatile long count;

  SegmentTombstones(int[] blockRows) {
    this.blockRows = blockRows;
    this.blocks = new AtomicReferenceArray<>(blockRows.length);
  }

  /** Rows that have ended. */
  public long count() {
    return count;
  }

  /** Those of a block; null if it has no ended row. */
  public @Nullable BlockTombstones of(int block) {
    return blocks.get(block);
  }

  /** When a row ends. */
  public long end(int block, int offset) {
    // A mark is counted before its commit is published. The test saves two cache misses.
    BlockTombstones ends = count == 0 ? null : blocks.get(block);
    return ends == null ? NO_END : ends.end(offset);
  }

  /**
   * Ends a row; false when it had an end already. Writer only.
   *
   * @param oldest no snapshot is older than this one, now or later
   */
  public boolean mark(int block, int offset, long timestamp, long oldest) {
    BlockTombstones ends = blocks.get(block);
    if (ends == null) {
      ends = new BlockTombstones(blockRows[block]);
      blocks.set(block, ends);
    }
    boolean marked = ends.mark(offset, timestamp, oldest);
    count += marked ? 1 : 0;
    return marked;
  }

  /** The marks as a file: docs/formats/segment.md. */
  public byte[] toBytes(long segmentId) {
    ByteWriter out = new ByteWriter(64);
    out.putInt(MAGIC);
    out.putInt(FORMAT_VERSION);
    out.putLong(segmentId);
    for (int block = 0; block < blockRows.length; block++) {
      BlockTombstones ends = blocks.get(block);
      if (ends == null) {
        continue;
      }
      out.putVarLong(block + 1L);
      out.putVarLong(ends.count());
      for (int offset = 0; offset < blockRows[block]; offset++) {
        long end = ends.end(offset);
        if (end != NO_END) {
          out.putVarLong(offset);
          out.putLong(end);
        }
      }
    }
    out.putVarLong(0);
    out.putInt(Crc32c.of(out.array(), out.size()));
    return out.toByteArray();
  }

  /**
   * Loads the tombstones from a file, before the first snapshot.
   *
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when it is damaged or belongs to
   *     another segment
   */
  void restore(byte[] bytes, long segmentId, String source) {
    ByteReader in = new ByteReader(bytes, source);
    ByteReader end =
        new ByteReader(
            Arrays.copyOfRange(bytes, Math.max(0, bytes.length - 4), bytes.length), source);
    if (bytes.length < 21 || end.getInt() != Crc32c.of(bytes, Math.max(0, bytes.length - 4))) {
      throw in.corrupt("end marks with another checksum");
    }
    if (in.getInt() != MAGIC || in.getInt() != FORMAT_VERSION || in.getLong() != segmentId) {
      throw in.corrupt("the end marks of segment " + segmentId + " expected");
    }
    for (long block = in.getVarLong(); block != 0; block = in.getVarLong()) {
      long marks = in.getVarLong();
      if (block < 0 || block > blockRows.length) {
        throw in.corrupt("end marks of block " + (block - 1));
      }
      for (long i = 0; i < marks; i++) {
        long offset = in.getVarLong();
        if (offset < 0 || offset >= blockRows[(int) block - 1]) {
          throw in.corrupt("an end mark of row " + offset);
        }
        var unused = mark((int) block - 1, (int) offset, in.getLong(), Long.MAX_VALUE - 1);
      }
    }
  }
}
