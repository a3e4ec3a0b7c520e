package io.phenixdb.executor.operator;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TopBound;
import org.jspecify.annotations.Nullable;

/** A compiled operator. Immutable and thread-safe: opened any number of times, even at once. */
@FunctionalInterface
public interface Operator {

  /** Starts a run. The caller closes the cursor, which closes those of the inputs. */
  BatchCursor open(ExecutionContext context);

  /**
   * Whether {@link #split} is worth a call: false is a promise that it returns null. Cheap and
   * without effects.
   */
  default boolean splits(ExecutionContext context) {
    return false;
  }

  /**
   * Starts a run in parts for several threads, or returns null without having done anything: then
   * {@link #open} is the way. The caller closes the parts.
   *
   * @param most how many parts are useful
   */
  default @Nullable Morsels split(ExecutionContext context, int most) {
    return null;
  }

  /**
   * An operator that may leave out the rows which a join cannot match, so that scans skip blocks
   * and other joins have fewer rows.
   *
   * @param column an output column whose layout is LONG
   */
  default Operator within(int column, JoinFilter filter) {
    return this;
  }

  /**
   * An operator for a sort with a limit. It may return its rows in another order, and leave out
   * those that do not reach a bound.
   *
   * @param column an output column whose layout is LONG
   */
  default Operator reaching(int column, TopBound bound) {
    return this;
  }
}
