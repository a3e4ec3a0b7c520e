package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.log.effects.ColumnPatch;
import java.lang.foreign.MemorySegment;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ColumnPatch} in the heap or in a temporary file. It stays decoded until the next garbage
 * collection. Thread-safe.
 */
final class StoredPatch {
  private final long firstRowId;
  private final long lastRowId;
  private final int meanBytes;
  private volatile ColumnPatch content;
  private volatile @Nullable WeakReference<Decoded> cached;

  /** Ascending row ids and their values. */
  record Decoded(long[] rowIds, ColumnVector values) {}

  StoredPatch(ColumnPatch content) {
    long[] rowIds = content.rowIds();
    this.content = content;
    this.firstRowId = rowIds[0];
    this.lastRowId = rowIds[rowIds.length - 1];
    this.meanBytes = (int) (content.encoded().byteSize() / rowIds.length);
  }

  ColumnPatch content() {
    return content;
  }

  int columnId() {
    return content.column().id();
  }

  int meanBytes() {
    return meanBytes;
  }

  /** Whether it may have a row in a range; both bounds are inclusive. */
  boolean overlaps(long first, long last) {
    return first <= lastRowId && firstRowId <= last;
  }

  void moveTo(MemorySegment file) {
    ColumnPatch inHeap = content;
    content = inHeap.at(file);
  }

  Decoded decoded(DataType type) {
    WeakReference<Decoded> known = cached;
    Decoded decoded = known == null ? null : known.get();
    if (decoded == null || !decoded.values.type().equals(type)) {
      decoded = new Decoded(content.rowIds(), content.values(type));
      cached = new WeakReference<>(decoded);
    }
    return decoded;
  }
}
