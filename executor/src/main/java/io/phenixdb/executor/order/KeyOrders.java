package io.phenixdb.executor.order;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.read.TableReader;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The orders of keys that are remembered, in at most a sixteenth of the heap. Thread-safe; one a
 * database.
 *
 * <p>A key is sorted, for the first time or anew, once queries have looked in vain at so many rows
 * that sorting would have been the cheaper way. So a query that comes once pays nothing, and one
 * that comes often at most about twice what it had to.
 */
public final class KeyOrders {
  /** A row is sorted in the time in which so many are passed over. */
  private static final int SORTING_COST = 16;

  private static final int ENTRY_BYTES = 512;

  /** A key's column in a table. */
  private record Name(long tableId, int columnId) {}

  /** What is known about one key. */
  static final class Entry {
    private final TableDefinition table;
    private final @Nullable KeyOrder newest;

    /** For snapshots that were taken just before the newest was made. */
    private final @Nullable KeyOrder previous;

    private final AtomicLong wastedRows = new AtomicLong();

    private Entry(TableDefinition table, @Nullable KeyOrder newest, @Nullable KeyOrder previous) {
      this.table = table;
      this.newest = newest;
      this.previous = previous;
    }

    /** An order that is true for a reader, or null. */
    @Nullable KeyOrder order(TableReader reader) {
      if (newest != null && reader.isSince(newest.version())) {
        return newest;
      }
      return previous != null && reader.isSince(previous.version()) ? previous : null;
    }

    /** Counts rows that a fresh order would have spared a query. */
    void waste(long rows) {
      wastedRows.addAndGet(rows);
    }

    private int sizeBytes() {
      long bytes =
          (newest == null ? 0 : newest.sizeBytes()) + (previous == null ? 0 : previous.sizeBytes());
      return (int) Math.min(Integer.MAX_VALUE, ENTRY_BYTES + bytes);
    }
  }

  private final long mostBytes = Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 16);
  private final Cache<Name, Entry> entries =
      Caffeine.newBuilder()
          .maximumWeight(mostBytes)
          .weigher((Name name, Entry entry) -> entry.sizeBytes())
          .executor(Runnable::run)
          .build();

  /** What is known about a key; the calling statement sorts it when that is due. */
  Entry of(TableReader reader, int column, ExecutionContext context) {
    TableDefinition table = reader.table();
    Name name = new Name(table.id(), table.columns().get(column).id());
    Entry entry = entries.getIfPresent(name);
    if (entry == null || !entry.table.equals(table)) {
      entry = new Entry(table, null, null);
      entries.put(name, entry);
    }
    long wasted = entry.wastedRows.get();
    if (wasted < SORTING_COST * reader.estimatedRows()) {
      return entry;
    }
    long version = reader.version();
    // One statement sorts; the others go on with what there is.
    if (version == TableReader.NO_VERSION || !entry.wastedRows.compareAndSet(wasted, 0)) {
      return entry;
    }
    long room = (mostBytes - ENTRY_BYTES) / 2;
    KeyOrder order =
        reader.estimatedRows() > room / (2 * Long.BYTES)
            ? null
            : KeyOrder.of(reader, version, column, room, context);
    if (order != null) {
      entry = new Entry(table, order, entry.newest);
      entries.put(name, entry);
    }
    return entry;
  }
}
