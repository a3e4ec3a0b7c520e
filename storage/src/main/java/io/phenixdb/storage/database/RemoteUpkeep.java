package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the COLD segments that wait on the local disk, and deletes unused objects. While a store
 * is unavailable they stay on the disk, and are read there. Thread-safe; one thread at a time does
 * it.
 */
final class RemoteUpkeep {
  private static final Logger LOGGER = LoggerFactory.getLogger(RemoteUpkeep.class);

  /** Segments on their way at the same time. */
  private static final int UPLOADS = 4;

  private final DatabaseState state;
  private final RemotePlaces places;
  private volatile boolean closing;

  RemoteUpkeep(DatabaseState state, RemotePlaces places) {
    this.state = state;
    this.places = places;
  }

  /**
   * Does all pending work.
   *
   * @throws DatabaseException 58030 when a store is unavailable; the rest is done with the next
   *     call
   */
  synchronized void run() {
    if (places.isEmpty()) {
      return;
    }
    state.snapshots().activity().touch(); // Deletions become due with time.
    places.claim();
    storeWaiting();
    places.deleteGone();
  }

  /** Stores several at a time, for each waits for answers; ends with the first that fails. */
  private void storeWaiting() {
    AtomicReference<@Nullable DatabaseException> failure = new AtomicReference<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(UPLOADS, Thread.ofVirtual().factory())) {
      for (TableStore store : state.tables()) {
        for (Segment segment : store.segments()) {
          if (segment.tier() == Tier.COLD && places.isWaiting(segment.name())) {
            threads.execute(() -> {
              if (failure.get() == null && !closing) {
                try {
                  store(store, segment);
                } catch (DatabaseException e) {
                  failure.compareAndSet(null, e);
                }
              }
            });
          }
        }
      }
    }
    DatabaseException first = failure.get();
    if (first != null) {
      throw first;
    }
  }

  private void store(TableStore store, Segment segment) {
    // Else it could be replaced and deleted meanwhile.
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
    try {
      if (places.isWaiting(segment.name())) {
        places.store(segment.name(), segment.crc32c(), segment.index(keys(store)));
      }
    } finally {
      state.snapshots().unpin(pin);
    }
  }

  /** Begins nothing more: the database is closing, and the next opening continues. */
  void stop() {
    closing = true;
  }

  /** The columns that an opening reads. */
  private static Set<Integer> keys(TableStore store) {
    Set<Integer> columns = new HashSet<>();
    for (StoredIndex index : store.keys().all()) {
      for (int column : index.columns().ids()) {
        columns.add(column);
      }
    }
    return columns;
  }

  /**
   * The same at the end of a statement, which has done its work whether or not a store is
   * unavailable.
   */
  void tryRun() {
    try {
      run();
    } catch (DatabaseException e) {
      LOGGER.warn("what an object store is to store or delete waits: {}", e.getMessage());
    }
  }
}
