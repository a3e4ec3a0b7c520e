package io.phenixdb.storage.table.state;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The derived indexes that are loaded at their first use. Such an index is loaded as of the opening
 * of its database, which is still the state of its tables, because a commit to one of them is a
 * use. Thread-safe.
 */
final class DeferredIndexes {
  private final Map<Long, Deferred> waiting = new ConcurrentHashMap<>();

  private record Deferred(List<Long> tableIds, Runnable load, ReentrantLock lock) {}

  /**
   * Adds an index.
   *
   * @param load publishes the index; after a failure, the next use runs it again
   */
  void add(long indexId, List<Long> tableIds, Runnable load) {
    waiting.put(indexId, new Deferred(tableIds, load, new ReentrantLock()));
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  boolean follow(long tableId) {
    return waiting.values().stream().anyMatch(index -> index.tableIds.contains(tableId));
  }

  /** Returns when an index is loaded, by this thread or another one. */
  void load(long indexId) {
    remove(indexId, true);
  }

  /** The same for all indexes of a table. */
  void loadThoseOf(long tableId) {
    if (!waiting.isEmpty()) {
      waiting.forEach((id, index) -> {
        if (index.tableIds.contains(tableId)) {
          load(id);
        }
      });
    }
  }

  /** Returns when an index has been published, or never will be. */
  void cancel(long indexId) {
    remove(indexId, false);
  }

  void cancelAll() {
    waiting.keySet().forEach(this::cancel);
  }

  private void remove(long indexId, boolean loading) {
    if (!(waiting.get(indexId) instanceof Deferred index)) {
      return;
    }
    index.lock.lock();
    try {
      if (loading && waiting.containsKey(indexId)) {
        index.load.run();
      }
      waiting.remove(indexId);
    } finally {
      index.lock.unlock();
    }
  }
}
