package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * One modification run with many sets of parameters. Confined to the session.
 *
 * <p>An INSERT of a row a set takes them in groups, as columns; a group that fails is undone and
 * run again set by set, so that the error and the sets before it are those of single executions.
 */
final class BatchRun {
  /** Sets of parameters that become columns at once. */
  private static final int GROUP_SETS = Batch.TARGET_ROWS;

  /** Fewer sets are not worth it. */
  static final int MIN_GROUP_SETS = 4;

  private final PreparedPlan plan;
  private final ParameterBinder binder;
  private final CompiledModification modification;
  private final RunningStatement statement;
  private final ValueConversion values;
  private final List<DataType> types;
  private final BiFunction<PreparedPlan, List<? extends @Nullable Object>, @Nullable Object[]>
      parameters;
  private final List<? extends List<? extends @Nullable Object>> sets;
  private final long[] counts;
  private int done;

  /**
   * A run.
   *
   * @param plan of a modification
   * @param parameters turns one set into the layouts of a plan's parameters
   */
  BatchRun(
      PreparedPlan plan,
      ParameterBinder binder,
      RunningStatement statement,
      ValueConversion values,
      BiFunction<PreparedPlan, List<? extends @Nullable Object>, @Nullable Object[]> parameters,
      List<? extends List<? extends @Nullable Object>> sets) {
    this.plan = plan;
    this.binder = binder;
    this.modification = modification(plan);
    this.statement = statement;
    this.values = values;
    this.types = plan.planned().parameters();
    this.parameters = parameters;
    this.sets = sets;
    this.counts = new long[sets.size()];
  }

  private static CompiledModification modification(PreparedPlan plan) {
    return ((PreparedPlan.ModificationBody) plan.body()).modification();
  }

  /** Runs all sets; when one fails, {@link #counts} tells of those before it. */
  void run() {
    while (done < counts.length) {
      int end = Math.min(counts.length, done + GROUP_SETS);
      statement.activity().cancellation().check();
      if (end - done >= MIN_GROUP_SETS
          && modification.takesParameterRows(statement.unit().transaction().catalog())
          && runGroup(end) != null) {
        Arrays.fill(counts, done, end, 1);
        done = end;
      } else {
        runEach(end);
      }
      statement.activity().tell(done, counts.length);
    }
  }

  /** Update counts of the sets that are done. */
  long[] counts() {
    return done == counts.length ? counts : Arrays.copyOf(counts, done);
  }

  /**
   * Inserts the sets up to a position at once, if the modification takes parameter rows.
   *
   * @return the rows of RETURNING, or null if nothing was done
   */
  @SuppressWarnings("ReferenceEquality")
  @Nullable List<Batch> runGroup(int end) {
    boolean assigned = binder.assignsAll(plan, sets.subList(done, end));
    try {
      for (List<? extends @Nullable Object> set : sets.subList(done, end)) {
        if (set.size() != types.size() || (!assigned && binder.bind(plan, set).plan() != plan)) {
          return null;
        }
      }
      ColumnVector[] columns = new ColumnVector[types.size()];
      for (int i = 0; i < columns.length; i++) {
        columns[i] = values.toColumn(sets, done, end, i, types.get(i));
      }
      return modification.runAll(
          statement.context(new @Nullable Object[0], null), Batch.of(end - done, columns));
    } catch (DatabaseException failure) {
      // Which set is at fault, and how a single execution words it, shows when they run one by one.
      return null;
    }
  }

  private void runEach(int end) {
    Transaction transaction = statement.unit().transaction();
    while (done < end) {
      statement.activity().cancellation().check();
      int position = transaction.position();
      try {
        ParameterBinder.Bound bound = binder.bind(plan, sets.get(done));
        @Nullable Object[] set = parameters.apply(bound.plan(), bound.values());
        counts[done] = modification(bound.plan()).run(statement.context(set, null)).updateCount();
        done++;
      } catch (RuntimeException | Error failure) {
        transaction.rollbackTo(position);
        if (!mayRunAgain(failure, transaction)) {
          throw failure;
        }
        transaction.startStatement();
      }
    }
  }

  /** A row was changed while the set waited for it; the next snapshot sees it as it is now. */
  private static boolean mayRunAgain(Throwable failure, Transaction transaction) {
    return transaction.isolation().hasStatementSnapshots()
        && failure instanceof DatabaseException lost
        && lost.state() == SqlState.SERIALIZATION_FAILURE;
  }
}
