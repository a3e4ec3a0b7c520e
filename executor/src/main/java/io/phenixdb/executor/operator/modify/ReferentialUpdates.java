package io.phenixdb.executor.operator.modify;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.runtime.memory.Caches;
import java.util.List;
import java.util.function.BiFunction;

/** Plans and keeps the {@link RowRules} of tables. Thread-safe. */
public final class ReferentialUpdates {
  private static final int KEPT_PLANS = 1_000;

  private final StatementPlanner planner;
  private final PlanRunner runner;
  private final Cache<Key, BiFunction<Batch, ExecutionContext, Batch>> plans =
      Caches.builder().maximumSize(KEPT_PLANS).build();

  /** A transaction that has changed the catalog has a version that no other one has. */
  private record Key(
      long catalogVersion,
      long functionsVersion,
      long tableId,
      List<Integer> columns,
      boolean toDefaults) {}

  /** Rules that a planner plans and a runner compiles. */
  public ReferentialUpdates(StatementPlanner planner, PlanRunner runner) {
    this.planner = planner;
    this.runner = runner;
  }

  /** The rules as they are evaluated within a statement. */
  public RowRules within(ExecutionContext context) {
    return (transaction, change, rows) -> {
      Key key =
          new Key(
              transaction.catalog().version(),
              planner.functions().version(),
              change.table().id(),
              change.columns(),
              change.toDefaults());
      return plans.get(key, unused -> compile(change, transaction)).apply(rows, context);
    };
  }

  private BiFunction<Batch, ExecutionContext, Batch> compile(
      RowRules.Change change, Transaction transaction) {
    PlanningContext context =
        new PlanningContext(
            transaction.catalog(),
            change.table().name().schema(),
            AccessControl.NO_USER,
            tableId -> 1,
            transaction::newObjectId,
            GeneratedKeys.NONE);
    return runner.compile(change.table(), planner.plan(change, context));
  }
}
