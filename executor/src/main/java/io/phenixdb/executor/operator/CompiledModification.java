package io.phenixdb.executor.operator;

import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;
import java.util.function.BiConsumer;

/** An INSERT, UPDATE, DELETE or MERGE, compiled once and run many times. Thread-safe. */
public interface CompiledModification {

  /** What it was compiled from. */
  ModifyPlan plan();

  /**
   * Runs the statement to its end. Atomic: when it fails the transaction is as it was before.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 23xxx, 21000, 22xxx, 40001, 57014, 53200
   */
  ModifyResult run(ExecutionContext context);

  /**
   * As {@link #run}, when the transaction commits right afterwards. A write on another node may
   * then take the commit with it.
   */
  default ModifyResult runLast(ExecutionContext context) {
    return run(context);
  }

  /** Whether a routine or subquery may read a table after the statement has written a row. */
  default boolean readsAfterWrites() {
    return false;
  }

  /** Whether the planner can learn something from a profile of its executions. */
  default boolean isWorthProfiling() {
    return true;
  }

  /**
   * Makes the changes of a statement without triggers on one shard. The coordinator completes the
   * statement, and undoes it if it fails.
   */
  default ModifyResult runInShard(ExecutionContext context, WriteCounts counts) {
    throw new UnsupportedOperationException("not a modification of one table");
  }

  /**
   * Whether {@link #runAll} may be called: the modification inserts one row an execution, into a
   * table without triggers.
   */
  default boolean takesParameterRows(Catalog catalog) {
    return false;
  }

  /**
   * Inserts a row for each set of parameters at once; the outcome is that of running the statement
   * with each set in turn. Atomic: when it fails the transaction is as it was before, and running
   * the sets one by one tells which of them is at fault.
   *
   * @param parameters a row a set, a column a parameter, in the layouts of the parameters' types
   * @return the rows of RETURNING in the order of the sets; empty without RETURNING
   */
  default List<Batch> runAll(ExecutionContext context, Batch parameters) {
    throw new UnsupportedOperationException("one execution at a time");
  }

  /**
   * Computes and checks the new rows of an UPDATE, and passes them on with the ids of the old ones
   * instead of writing them.
   */
  default void preview(ExecutionContext context, BiConsumer<long[], Batch> results) {
    throw new UnsupportedOperationException("not an UPDATE");
  }
}
