package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.runtime.memory.GarbageCollections;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks before a commit is logged that there is enough heap to apply it, because a logged commit
 * cannot be refused. If memory is short, it is reserved until then. Another thread may take it when
 * it is released, so a failure to apply is rare but possible. Used under the sequencer's lock.
 */
final class HeapRoom {
  /** Beside the rows themselves: arrays that grow, an index that splits. */
  private static final long BESIDE_BYTES = 1L << 20;

  /** With this much free beyond what is needed, nothing is tried. */
  private static final long PLENTY_BYTES = 32L << 20;

  /** With this much free, the next small commits do not ask, because asking locks the heap. */
  private static final long AMPLE_BYTES = 8 * PLENTY_BYTES;

  private static final int MAX_UNCHECKED_COMMITS = 15;

  private static final int PIECE_BYTES = 256 << 10;

  /** Held while there is plenty. */
  static final Reservation NOTHING = new Reservation(List.of());

  /** A heap with less than one part in this many free counts as full. */
  private static final int FULL_SHARE = 32;

  private final LongSupplier freeBytes;
  private final GarbageCollections collections = GarbageCollections.ofJvm();
  private int uncheckedCommits;

  /** Memory that others cannot take until it is released. */
  static final class Reservation {
    private final List<byte[]> pieces;

    private Reservation(List<byte[]> pieces) {
      this.pieces = pieces;
    }

    long bytes() {
      return (long) pieces.size() * PIECE_BYTES;
    }

    /** Frees the memory, even while a caller's stack frame still refers to this object. */
    void release() {
      if (!pieces.isEmpty()) {
        pieces.clear();
      }
    }
  }

  /** The room in this JVM. */
  HeapRoom() {
    this(HeapRoom::freeBytes);
  }

  /** For tests: with another opinion of what is free without a collection of garbage. */
  HeapRoom(LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
  }

  private static long freeBytes() {
    Runtime runtime = Runtime.getRuntime();
    return HeapLimit.JVM_BYTES - runtime.totalMemory() + runtime.freeMemory();
  }

  /**
   * Returns when there is room for a commit.
   *
   * @param tables finds the table with an id, or null for one that the commit creates
   * @return what to release just before the commit is applied
   * @throws DatabaseException 53200 when there is none, not even after a collection of garbage
   */
  Reservation require(CommitEffects effects, LongFunction<@Nullable TableStore> tables) {
    long bytes = BESIDE_BYTES;
    for (TableEffects table : effects.tables()) {
      long doubling = 0;
      for (InsertedRows rows : table.inserted()) {
        // Full chunks are taken over as they are, other rows are copied into arrays that double.
        if (!rows.isStored() && (!rows.lasting() || rows.count() < DeltaChunk.ROWS)) {
          long size = RowSizes.bytes(rows.rows());
          bytes += size;
          doubling += 3 * size;
        }
      }
      bytes += Math.min(doubling, 6L * Batch.TARGET_BYTES); // One chunk grows at a time.
      TableStore store = tables.apply(table.tableId());
      if (store != null) {
        bytes += store.keys().growthBytes(table.insertedCount());
      }
    }
    return require(bytes);
  }

  Reservation require(long bytes) {
    if (bytes < 2 * BESIDE_BYTES && uncheckedCommits > 0) {
      uncheckedCommits--;
      return NOTHING;
    }
    long spare = freeBytes.getAsLong() - bytes;
    uncheckedCommits = spare > AMPLE_BYTES ? MAX_UNCHECKED_COMMITS : 0;
    if (spare > PLENTY_BYTES) {
      return NOTHING;
    }
    // The program may end the JVM at any OutOfMemoryError, so an attempt must be likely to succeed.
    if (!fits(bytes)) {
      collections.collect();
      if (!fits(bytes)) {
        throw noRoom(bytes);
      }
    }
    try {
      return allocate(bytes);
    } catch (OutOfMemoryError e) {
      throw noRoom(bytes);
    }
  }

  private boolean fits(long bytes) {
    return collections.tenuredBytes() + bytes
        <= HeapLimit.JVM_BYTES - HeapLimit.JVM_BYTES / FULL_SHARE;
  }

  private static DatabaseException noRoom(long bytes) {
    return new DatabaseException(
        SqlState.OUT_OF_MEMORY,
        "nothing was committed, the heap has no room for "
            + bytes
            + " more bytes; commit in smaller transactions, or give the JVM a larger heap (-Xmx)");
  }

  private static Reservation allocate(long bytes) {
    List<byte[]> pieces = new ArrayList<>();
    for (long held = 0; held <= bytes; held += PIECE_BYTES) {
      pieces.add(new byte[PIECE_BYTES]);
    }
    return new Reservation(pieces);
  }

  /** Makes sure of the room that every commit needs, which is enough for one small row. */
  Reservation requireLittle() {
    return require(BESIDE_BYTES);
  }
}
