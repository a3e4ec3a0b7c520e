package io.phenixdb.executor.expression.lock;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.StorageEngine;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports the holders and waiters of a database's locks to system views and error messages.
 * Thread-safe.
 */
public final class LockMonitor {
  private volatile @Nullable StorageEngine engine;

  /** Names the database. Until then there are no locks. */
  public void connectTo(StorageEngine opened) {
    engine = opened;
  }

  /** As {@link StorageEngine#locks}. */
  public List<LockInfo> list(boolean onlyWaiting) {
    return engine instanceof StorageEngine opened ? opened.locks(onlyWaiting) : List.of();
  }

  /** The request of each waiting session, by its id. */
  public Map<Long, LockInfo> waits() {
    return list(true).stream()
        .collect(Collectors.toMap(LockInfo::sessionId, lock -> lock, (first, _) -> first));
  }

  /** What is locked, in words. It has no values of rows, which a policy may hide. */
  public String describe(LockInfo lock) {
    return switch (lock.kind()) {
      case TABLE -> table(lock) + " in " + lock.mode().name().replace('_', ' ') + " mode";
      case ROW -> "a row of " + table(lock);
      case KEY -> "a key of " + table(lock);
      case OBJECT -> "the definition of an object";
      case NAME -> "the name of an object";
      case ADVISORY -> "advisory lock " + lock.id();
      case ADVISORY_PAIR ->
          "advisory lock (" + (lock.id() >> Integer.SIZE) + ", " + (int) lock.id() + ")";
    };
  }

  private String table(LockInfo lock) {
    return requireNonNull(engine).catalog().table(lock.id()) instanceof TableDefinition table
        ? "table " + table.name()
        : "a dropped table";
  }

  /** The ids of the blocking sessions, separated by commas. */
  public static String blockers(LockInfo lock) {
    return lock.blockers().stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
