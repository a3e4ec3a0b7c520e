package io.phenixdb.executor.expression.lock;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The advisory locks of one session. Confined to the session. */
public final class SessionLocks {
  private final Supplier<AdvisoryLocks> holders;
  private final Ending ending;
  private final Function<CancellableWait, LockWait> waits;
  private @Nullable AdvisoryLocks locks;
  private BooleanSupplier elsewhere = () -> false;
  private Runnable leaderCheck = () -> {};
  private final AtomicInteger holds = new AtomicInteger();

  /** How often the session holds each lock, beside the holds of its transaction. */
  private final Map<AdvisoryLocks.Request, Integer> held = new HashMap<>();

  /** The same with the holds of its transaction. */
  private final Map<AdvisoryLocks.Request, Integer> all = new HashMap<>();

  /** The holds that an earlier run of the statement took, and that its next run must not add to. */
  private final Map<AdvisoryLocks.Request, Integer> takenBefore = new HashMap<>();

  /** Tells the locks what becomes of the running statement and its transaction. */
  public interface Ending {
    /** Has a step taken when the transaction releases its locks. */
    void onRelease(Runnable step);

    /** Has a step taken if the statement is undone to run again, and another at its end then. */
    default void onRerun(Runnable step, Runnable atEnd) {}
  }

  /** No locks yet. */
  public SessionLocks(
      Supplier<AdvisoryLocks> holders, Ending ending, Function<CancellableWait, LockWait> waits) {
    this.holders = holders;
    this.ending = ending;
    this.waits = waits;
  }

  /** Refuses locks while another node keeps those that writers rely on. */
  public void refuseWhile(BooleanSupplier keptElsewhere) {
    elsewhere = keptElsewhere;
  }

  /** Names a check that runs before and after a lock is taken, and fails if the locks are void. */
  public void confirmBy(Runnable check) {
    leaderCheck = check;
  }

  /**
   * Takes a lock; tells whether it has.
   *
   * @param ofTransaction whether the end of the transaction releases it
   * @param statement how it waits; null not to wait
   * @throws DatabaseException 55P03 when the wait is longer than lock_timeout
   */
  public boolean take(
      AdvisoryLocks.Request request, boolean ofTransaction, @Nullable CancellableWait statement) {
    leaderCheck.run();
    if (elsewhere.getAsBoolean()) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "advisory locks are kept by the leader; connect to the one that sys.nodes names, or start the nodes with --forward-writes");
    }
    if (!ofTransaction && held.containsKey(request) && takenBefore.getOrDefault(request, 0) > 0) {
      takenBefore.merge(request, -1, Integer::sum);
      noteForRerun(request, 1);
      return true;
    }
    if (locks == null || all.isEmpty()) {
      locks = holders.get(); // The database may have been reopened.
    }
    if (!all.containsKey(request)
        && !locks.take(request, statement == null ? null : waits.apply(statement))) {
      return false;
    }
    all.merge(request, 1, Integer::sum);
    holds.incrementAndGet();
    if (ofTransaction) {
      ending.onRelease(() -> drop(request));
    } else {
      held.merge(request, 1, Integer::sum);
      noteForRerun(request, 1);
    }
    leaderCheck.run();
    return true;
  }

  /** Gives back one hold of the session; tells whether it had one. */
  public boolean release(AdvisoryLocks.Request request) {
    if (!held.containsKey(request)) {
      return false;
    }
    held.computeIfPresent(request, (same, count) -> count == 1 ? null : count - 1);
    noteForRerun(request, -1);
    drop(request);
    return true;
  }

  private void noteForRerun(AdvisoryLocks.Request request, int change) {
    ending.onRerun(() -> takenBefore.merge(request, change, Integer::sum), takenBefore::clear);
  }

  /** Gives back all holds of the session. */
  public void releaseAll() {
    held.forEach((request, count) -> IntStream.range(0, count).forEach(i -> drop(request)));
    held.clear();
  }

  /**
   * The locks that a prepared transaction takes along.
   *
   * @throws DatabaseException 0A000 if the session holds one of them too
   */
  public List<AdvisoryLocks.Request> ofTransactionAlone() {
    List<AdvisoryLocks.Request> taken =
        all.keySet().stream()
            .filter(each -> !Objects.equals(all.get(each), held.get(each)))
            .toList();
    for (AdvisoryLocks.Request each : taken) {
      if (held.containsKey(each)
          || held.containsKey(
              new AdvisoryLocks.Request(each.number(), each.pair(), !each.shared()))) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot PREPARE while holding both session-level and transaction-level locks on the same object");
      }
    }
    return taken;
  }

  /** Whether the session holds none. */
  public boolean isEmpty() {
    return held.isEmpty();
  }

  /** Whether the session or its transaction holds any. Thread-safe. */
  public boolean holdsAny() {
    return holds.get() > 0;
  }

  private void drop(AdvisoryLocks.Request request) {
    holds.decrementAndGet();
    if (all.computeIfPresent(request, (_, count) -> count == 1 ? null : count - 1) == null) {
      requireNonNull(locks).release(request);
    }
  }
}
