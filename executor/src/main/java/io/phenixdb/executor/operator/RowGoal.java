package io.phenixdb.executor.operator;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The row goal that a top-N sets for one of its sources in one round. */
public final class RowGoal {
  /** Outside of a top-N. */
  static final RowGoal ALL = new RowGoal(null);

  private final long rows;
  private final @Nullable Joins joins;
  private final OnceValues kept;

  /**
   * The joins and filters above a search. The search may leave out the rows that they reject. They
   * may accept rows that the query then removes.
   */
  public interface Joins extends BatchFilter {
    /** Includes all rows that pass both the search's filter and the joins. */
    RowIdSet candidates();
  }

  /** The start of a series of rounds. */
  public RowGoal(@Nullable Joins joins) {
    this(Long.MAX_VALUE, joins, new OnceValues());
  }

  private RowGoal(long rows, @Nullable Joins joins, OnceValues kept) {
    this.rows = rows;
    this.joins = joins;
    this.kept = kept;
  }

  /** Another round of the same series. */
  public RowGoal withRows(long count) {
    return new RowGoal(count, joins, kept);
  }

  /** The goal that limits a search, or null if that is no source of a top-N. */
  public static @Nullable RowGoal of(PhysicalPlan.FilteredSearch search, ExecutionContext context) {
    return search.limit() instanceof Expression.Parameter limit
            && limit.index() == Expression.Parameter.ROW_GOAL
            && !context.rowGoal().equals(ALL)
        ? context.rowGoal()
        : null;
  }

  public long rows() {
    return rows;
  }

  public @Nullable Joins joins() {
    return joins;
  }

  /** State that an operator keeps from round to round, so that it can resume. */
  public <T> T kept(Object operator, Supplier<T> first) {
    return kept.get(operator, first);
  }
}
