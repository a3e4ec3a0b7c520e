package io.phenixdb.executor.command.time;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Command.RefreshContinuous.Extent;
import io.phenixdb.planner.plan.command.Command.RefreshContinuous.Revision;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.StaleTable.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.Staleness;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the stale rows of continuous aggregates, in the transaction of a statement and under its
 * snapshot. Thread-safe.
 *
 * <ol>
 *   <li>The row of the view's state is locked: refreshes of one view take turns.
 *   <li>The rows of the stale buckets are rewritten.
 *   <li>The spans that the snapshot has are deleted, and the state is replaced. Concurrent commits
 *       record their own stale spans.
 * </ol>
 */
public final class AggregateRefresh {
  private static final @Nullable Object[] NO_PARAMETERS = {};
  private static final int KEPT_PLANS = 1_000;

  /** Joins are ordered by the sizes of their tables, which change. */
  private static final Duration PLAN_LIFE = Duration.ofMinutes(1);

  private final PlanRunner runner;
  private final Cache<Version, Plans> plans =
      Caches.builder().maximumSize(KEPT_PLANS).expireAfterWrite(PLAN_LIFE).build();

  private record Version(long viewId, long catalogVersion, long functionsVersion) {}

  private record Plans(PhysicalPlan stale, ModifyPlan insert, PhysicalPlan progress) {}

  /** Refreshes that run their plans with a runner. */
  public AggregateRefresh(PlanRunner runner) {
    this.runner = runner;
  }

  /**
   * Refreshes a view, and carries out the revision that follows.
   *
   * @return how many rows were written, or deleted by a DELETE
   * @throws DatabaseException 40001 when another refresh has committed since the snapshot
   */
  public long run(
      Command.RefreshContinuous refresh, @Nullable Object[] parameters, CommandContext context) {
    TableDefinition view = refresh.view();
    Transaction transaction = context.transaction();
    if (refresh.extent() == Extent.NO_DATA
        && Staleness.of(transaction.read(staleTable(view, transaction.catalog()))).pendingLateRows()
            > 0) {
      var _ = refresh(refresh, Extent.STALE, context); // Nothing else could count those rows.
    }
    long written = refresh(refresh, refresh.extent(), context);
    return refresh.revision() instanceof Revision revision
        ? new AggregateRevision(runner, view, revision, context).run(parameters)
        : written;
  }

  private long refresh(Command.RefreshContinuous refresh, Extent extent, CommandContext context) {
    long start = System.nanoTime();
    Transaction transaction = context.transaction();
    TableDefinition view = refresh.view();
    TableDefinition stale = staleTable(view, transaction.catalog());
    Staleness before = Staleness.of(transaction.read(stale));
    if (!transaction.claim(stale, before.stateRowId(), LockStrength.EXCLUSIVE, true)) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "a concurrent transaction has refreshed " + view.name() + "; run the transaction again");
    }
    List<@Nullable Long[]> left = new ArrayList<>();
    if (extent != Extent.STALE) {
      markAllStale(view, transaction);
    }
    Plans planned = plans(refresh, context);
    List<Batch> replaced = rows(planned.stale(), context);
    @Nullable Long[] state = before.state().clone();
    long written = 0;
    state[StaleTable.LATE_ROWS] = before.lateRows();
    if (extent == Extent.NEW_COLUMN) {
      state[StaleTable.MERGES_FROM] = state[StaleTable.FINAL_BEFORE];
    }
    if (extent == Extent.NO_DATA) {
      left.add(StaleTable.row(Kind.EVERYTHING));
    } else {
      ExecutionContext execution = context.execution(NO_PARAMETERS, null);
      written = runner.modify(planned.insert(), execution).updateCount();
      advance(state, rows(planned.progress(), context).getFirst(), stale, transaction);
      state[StaleTable.REFRESHED_AT] = DateTimes.micros(execution.statementStart());
      state[StaleTable.REFRESH_ROWS] = written;
      state[StaleTable.REFRESH_MICROS] = (System.nanoTime() - start) / 1_000;
      left.addAll(ofOwnRows(view, stale, transaction));
    }
    replaced.forEach(
        rows -> transaction.delete(view, ((LongColumn) rows.column(0)).values(), rows.size()));
    transaction.truncate(stale);
    left.add(state);
    var unused = transaction.insert(stale, StaleTable.batch(stale, left));
    return written;
  }

  /** Has all buckets of a view recomputed that are not final. */
  static void markAllStale(TableDefinition view, Transaction transaction) {
    TableDefinition stale = staleTable(view, transaction.catalog());
    List<@Nullable Long[]> row = List.<@Nullable Long[]>of(StaleTable.row(Kind.EVERYTHING));
    var _ = transaction.insert(stale, StaleTable.batch(stale, row));
  }

  /** Keeps the stored rows of a new view's buckets before a time; all others are stale. */
  public static void setFinalBefore(TableDefinition view, long time, Transaction transaction) {
    TableDefinition stale = staleTable(view, transaction.catalog());
    @Nullable Long[] state = StaleTable.row(Kind.STATE);
    state[StaleTable.FINAL_BEFORE] = time;
    if (mayLackParts(view, transaction)) {
      state[StaleTable.MERGES_FROM] = time;
    }
    transaction.truncate(stale);
    var unused =
        transaction.insert(
            stale, StaleTable.batch(stale, List.of(state, StaleTable.row(Kind.EVERYTHING))));
  }

  /**
   * Whether the rows that a view has taken over have NULL for a partial result. They have that in
   * the hidden columns, and in those that were added after their buckets had become final.
   */
  private static boolean mayLackParts(TableDefinition view, Transaction transaction) {
    List<ContinuousAggregate.AdditiveColumn> columns =
        Objects.requireNonNull(view.continuous()).additive();
    int[] parts =
        IntStream.range(0, columns.size())
            .filter(i -> columns.get(i).part() != null && columns.get(i).merge() != null)
            .toArray();
    try (BatchCursor cursor =
        transaction.read(view).scan(ScanRequest.of(parts), new ScanStatistics())) {
      while (cursor.next() instanceof Batch rows) {
        for (int i = 0; i < parts.length; i++) {
          if (IntStream.range(0, rows.size()).anyMatch(rows.column(i)::isNull)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** The {@link StaleTable} of a view as a catalog has it. */
  public static TableDefinition staleTable(TableDefinition view, Catalog catalog) {
    return Objects.requireNonNull(
        catalog.table(Objects.requireNonNull(view.continuous()).staleTableId()));
  }

  private Plans plans(Command.RefreshContinuous refresh, CommandContext context) {
    Version version =
        new Version(
            refresh.view().id(),
            context.transaction().catalog().version(),
            context.planner().functions().version());
    Plans known = plans.getIfPresent(version);
    if (known == null) {
      UnaryOperator<PlanningContext> scope =
          session -> session.unrestricted().insideQuery(refresh.view());
      known =
          new Plans(
              ((PlannedStatement.Query) context.plan(refresh.stale(), scope)).plan(),
              ((PlannedStatement.Modification) context.plan(refresh.insert(), scope)).plan(),
              ((PlannedStatement.Query) context.plan(refresh.progress(), scope)).plan());
      if (version.catalogVersion() >= 0) { // else it is a transaction's own
        plans.put(version, known);
      }
    }
    return known;
  }

  private List<Batch> rows(PhysicalPlan query, CommandContext context) {
    return runner.rows(query, context.execution(NO_PARAMETERS, null));
  }

  /**
   * Neither of the two goes back, whatever the clock does. No bucket becomes final while another
   * transaction is adding old rows.
   */
  private static void advance(
      @Nullable Long[] state, Batch progress, TableDefinition stale, Transaction transaction) {
    if (!progress.column(0).isNull(0)) {
      long next = Math.max(0, ((LongColumn) progress.column(0)).get(0)) + 1;
      state[StaleTable.NEXT_ROW_ID] =
          Math.max(next, Objects.requireNonNullElse(state[StaleTable.NEXT_ROW_ID], next));
    }
    if (!progress.column(1).isNull(0)) {
      long due = ((LongColumn) progress.column(1)).get(0);
      Long known = state[StaleTable.FINAL_BEFORE];
      if ((known == null || due > known) && transaction.tryLockFinalBuckets(stale)) {
        state[StaleTable.FINAL_BEFORE] = due;
      }
    }
  }

  /**
   * Rows that the transaction has inserted into the source get their ids when it commits, and would
   * be added a second time then: their buckets stay stale, to be recomputed.
   */
  private static List<@Nullable Long[]> ofOwnRows(
      TableDefinition view, TableDefinition stale, Transaction transaction) {
    ContinuousAggregate continuous = Objects.requireNonNull(view.continuous());
    List<@Nullable Long[]> spans = new ArrayList<>();
    if (!continuous.addsNewRows() || !transaction.hasRowsOf(continuous.timed().tableId())) {
      return spans;
    }
    TableReader reader = transaction.read(stale);
    try (BatchCursor cursor =
        reader.scan(ScanRequest.of(ScanRequest.ROW_ID), new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        for (int row = 0; row < batch.size(); row++) {
          long rowId = ((LongColumn) batch.column(0)).get(row);
          if (rowId < 0) {
            spans.add(Staleness.row(reader, rowId));
          }
        }
      }
    }
    spans.removeIf(span -> is(span, Kind.STATE) || is(span, Kind.LATE));
    spans.stream()
        .filter(span -> is(span, Kind.ADDED))
        .forEach(span -> span[StaleTable.KIND] = (long) Kind.CHANGED.ordinal());
    return spans;
  }

  private static boolean is(@Nullable Long[] row, Kind kind) {
    return Objects.equals(row[StaleTable.KIND], (long) kind.ordinal());
  }
}
