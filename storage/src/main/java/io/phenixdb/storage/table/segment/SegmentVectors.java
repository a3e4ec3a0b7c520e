package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.codec.EncodedVectors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.PageCache;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads single vectors of a block in a local segment. A mapped file is read in place. Reading any
 * other file, such as an encrypted one, costs more, so its block is decoded into the cache if there
 * is room. Thread-safe.
 */
final class SegmentVectors implements VectorBlock {
  private static final int READS_BEFORE_CACHING = 16;

  private final BlockReader.Part part;
  private final BlockCache.Slots cache;
  private final int slot;

  /** Null if the block is compressed. */
  private final @Nullable EncodedVectors header;

  private final @Nullable ByteBuffer mapped;
  private final @Nullable VectorBlock inPlace;
  private volatile boolean failed;

  /** Racy, because it only decides when to cache. */
  private int reads;

  SegmentVectors(BlockReader.Part part, BlockCache.Slots cache, int slot) {
    this.part = part;
    this.cache = cache;
    this.slot = slot;
    this.header = part.vectorHeader();
    this.mapped = part.range(0, 1).isDirect() ? part.range(0, part.lengthBytes()) : null;
    this.inPlace = header == null || mapped == null ? null : header.in(mapped);
  }

  boolean isInPlace() {
    return inPlace != null;
  }

  /** The vectors of some rows, as a column. */
  ColumnVector gather(DataType type, int[] rows, int count) {
    ColumnBuilder column = new ColumnBuilder(type, count);
    float[] vector = new float[type.precision()];
    for (int i = 0; i < count; i++) {
      if (read(rows[i], vector, 0)) {
        column.appendVector(vector, 0);
      } else {
        column.appendNull();
      }
    }
    return column.build();
  }

  /** Whether a read has failed, after which a repair may have replaced the file. */
  boolean hasFailed() {
    return failed;
  }

  @Override
  public boolean read(int row, float[] out, int offset) {
    if (header != null && !failed && (inPlace != null || !prefersCache())) {
      try {
        part.verifyOnce(header.from(row), header.to(row));
        return inPlace != null
            ? inPlace.read(row, out, offset)
            : header.decode(part.range(header.from(row), header.to(row)), row, out, offset);
      } catch (DatabaseException e) {
        failed = true; // Decoding the block repairs the file or reports the damage.
      }
    }
    return ((VectorColumn) cache.get(slot, part::decodeAll)).read(row, out, offset);
  }

  /**
   * Looks for room each time that the reads have doubled, so an evicted block is rarely decoded
   * again.
   */
  private boolean prefersCache() {
    return cache.holds(slot)
        || (++reads % READS_BEFORE_CACHING == 0
            && Integer.bitCount(reads) == 1
            && cache.hasRoom(2L * part.lengthBytes()));
  }

  @Override
  public int loadAhead(int row) {
    int sum = 0;
    if (header != null && mapped != null) {
      for (int at = header.from(row), to = header.to(row); at < to; at += LOAD_AHEAD_BYTES) {
        sum += mapped.get(at);
      }
    }
    return sum;
  }

  @Override
  public void prefetch(int row) {
    if (header != null && mapped != null) {
      // The checksums of whole pages are verified, so the rest of those pages is read too.
      int end = Math.ceilDiv(header.to(row), PageChecksums.PAGE_BYTES) * PageChecksums.PAGE_BYTES;
      PageCache.prefetch(
          mapped, header.from(row) & -PageChecksums.PAGE_BYTES, Math.min(end, mapped.limit()));
    }
  }
}
