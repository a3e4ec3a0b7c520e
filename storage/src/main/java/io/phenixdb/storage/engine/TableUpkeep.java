package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the upkeep of single tables so that a failure stays with its table. A failure is logged,
 * counted and listed until its task succeeds. Thread-safe.
 */
public final class TableUpkeep {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableUpkeep.class);

  private final Clock clock;
  private final Supplier<Catalog> catalog;
  private final Map<Key, Failure> failing = new ConcurrentHashMap<>();
  private final LongAdder count = new LongAdder();

  private record Key(long tableId, String task) {}

  /**
   * A task whose last run failed.
   *
   * @param task what it does, such as {@code retention}
   * @param attempts how many runs in a row failed
   * @param sinceMillis when the first of them failed
   * @param lastMillis when the last of them failed
   */
  public record Failure(
      TableDefinition table,
      String task,
      SqlState state,
      String message,
      long attempts,
      long sinceMillis,
      long lastMillis) {

    /** One sentence for a log or a warning. */
    public String describe() {
      return task + " of table " + table.name() + " failed and will be tried again: " + message;
    }
  }

  /** Upkeep of the tables in the current catalog. */
  public TableUpkeep(Clock clock, Supplier<Catalog> catalog) {
    this.clock = clock;
    this.catalog = catalog;
  }

  /**
   * Runs a task. Only the shutdown of the database and errors of the JVM reach the caller.
   *
   * @return what the task returns; 0 when it fails
   */
  public long run(TableDefinition table, String task, LongSupplier work) {
    Key key = new Key(table.id(), task);
    try {
      long result = work.getAsLong();
      if (failing.remove(key) != null) {
        LOGGER.info("{} of table {} works again", task, table.name());
      }
      return result;
    } catch (DatabaseException e) {
      if (e.state() == SqlState.SHUTTING_DOWN) {
        throw e;
      }
      failed(table, task, e.state(), e);
    } catch (RuntimeException e) {
      failed(table, task, SqlState.INTERNAL_ERROR, e);
    }
    return 0;
  }

  private void failed(TableDefinition table, String task, SqlState state, RuntimeException cause) {
    count.increment();
    long now = clock.millis();
    String message =
        cause instanceof DatabaseException ? String.valueOf(cause.getMessage()) : cause.toString();
    Failure failure =
        failing.merge(
            new Key(table.id(), task),
            new Failure(table, task, state, message, 1, now, now),
            (old, unused) ->
                new Failure(
                    table, task, state, message, old.attempts() + 1, old.sinceMillis(), now));
    // The 1st, 2nd, 4th, 8th time and so on.
    if (Long.bitCount(failure.attempts()) == 1) {
      LOGGER.warn("{}", failure.describe(), state == SqlState.INTERNAL_ERROR ? cause : null);
    }
  }

  /**
   * The tasks whose last run failed, by table and task. A change of a table's definition may remove
   * a task, so the failures under the earlier definition are forgotten.
   */
  public List<Failure> failures() {
    Catalog current = catalog.get();
    failing
        .values()
        .removeIf(failure -> !failure.table().equals(current.table(failure.table().id())));
    return failing.values().stream()
        .sorted(
            Comparator.comparing((Failure each) -> each.table().name())
                .thenComparing(Failure::task))
        .toList();
  }

  /** Forgets the failures of tasks that have been removed. */
  public void forget(BiPredicate<Long, String> tableIdAndTask) {
    failing.keySet().removeIf(key -> tableIdAndTask.test(key.tableId(), key.task()));
  }

  /** Counts a failure of background work that {@link #run} did not see. */
  public void countFailure() {
    count.increment();
  }

  /** How many runs have failed since the database was opened. */
  public long failedRuns() {
    return count.sum();
  }
}
