package io.phenixdb.executor.operator;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The row goal that a top-N sets for one of its sources in one round. */
public final class RowGoal {
  /** Outside of a top-N. */
  static final RowGoal ALL = new RowGoal(null, 0, false);

  private final long rows;
  private final Series series;

  /** What the rounds of one source share. Confined to one thread. */
  private static final class Series {
    private final OnceValues kept = new OnceValues();
    private final @Nullable Supplier<Joins> opening;
    private final long fingerprint;
    private final boolean hasOffset;
    private @Nullable Joins joins;
    private BooleanSupplier hasSkipped = () -> false;
    private boolean wantsSkipped;

    Series(@Nullable Supplier<Joins> opening, long fingerprint, boolean hasOffset) {
      this.opening = opening;
      this.fingerprint = fingerprint;
      this.hasOffset = hasOffset;
    }
  }

  /**
   * The joins and filters above a search. The search may leave out the rows that they reject. They
   * may accept rows that the query then removes.
   */
  public interface Joins extends BatchFilter {
    /** Includes all rows that pass both the search's filter and the joins. */
    RowIdSet candidates();

    /** Whether the candidates are known, so that probing the joins would not pay. */
    boolean hasCandidates();
  }

  /**
   * The start of a series of rounds.
   *
   * @param joins opens the joins above the source; null without any
   * @param fingerprint a hash of the conditions of those joins
   * @param hasOffset whether the top-N skips rows
   */
  public RowGoal(@Nullable Supplier<Joins> joins, long fingerprint, boolean hasOffset) {
    this(Long.MAX_VALUE, new Series(joins, fingerprint, hasOffset));
  }

  private RowGoal(long rows, Series series) {
    this.rows = rows;
    this.series = series;
  }

  /** Another round of the same series. */
  public RowGoal withRows(long count) {
    return new RowGoal(count, series);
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

  public long fingerprint() {
    return series.fingerprint;
  }

  public boolean hasOffset() {
    return series.hasOffset;
  }

  /** The joins that the source applies; null before {@link #confine}. */
  public @Nullable Joins joins() {
    return series.joins;
  }

  /** Lets the source apply the joins from now on, and returns them if there are any. */
  public @Nullable Joins confine() {
    if (series.joins == null && series.opening != null) {
      series.joins = series.opening.get();
    }
    return series.joins;
  }

  /** Says that an approximate source may have left out rows to keep its order. */
  public void mayHaveSkipped(BooleanSupplier hasSkipped) {
    series.hasSkipped = hasSkipped;
  }

  /** Asks for those rows in the next rounds, and returns whether that adds any. */
  public boolean askForSkipped() {
    boolean adds = !series.wantsSkipped && !series.hasOffset && series.hasSkipped.getAsBoolean();
    series.wantsSkipped |= adds;
    return adds;
  }

  public boolean wantsSkipped() {
    return series.wantsSkipped;
  }

  /** State that an operator keeps from round to round, so that it can resume. */
  public <T> T kept(Object operator, Supplier<T> first) {
    return series.kept.get(operator, first);
  }
}
