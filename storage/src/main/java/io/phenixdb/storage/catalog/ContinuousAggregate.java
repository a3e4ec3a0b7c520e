package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a continuous aggregate: a materialized view over time buckets. Writers of its
 * sources record the affected times in a {@link StaleTable}.
 *
 * @param staleTableId id of the {@link StaleTable}
 * @param bucketColumnId id of the view's column that holds where a row's bucket begins
 * @param sources the base tables that it follows, also through other continuous aggregates; the one
 *     whose time makes the buckets comes first
 * @param additive for each column of the view how new rows are added to it; empty when a bucket is
 *     recomputed for them
 * @param everyMicros the pause between refreshes in the background; 0 for the usual one
 * @param finalAfter the age from which on a bucket stays as it is, or null if the view names none
 * @param keepsFinalBuckets whether it may have final buckets from a retention rule that is gone
 * @param merging null if it cannot add rows to final buckets
 */
public record ContinuousAggregate(
    long staleTableId,
    int bucketColumnId,
    List<Source> sources,
    List<AdditiveColumn> additive,
    long everyMicros,
    @Nullable Age finalAfter,
    @NotSent boolean keepsFinalBuckets,
    @NotSent @Nullable Merging merging) {

  public ContinuousAggregate {
    sources = List.copyOf(sources);
    additive = List.copyOf(additive);
  }

  /**
   * A table that is followed. Lengths are in the unit of its time: days or microseconds.
   *
   * @param timeColumnId id of the column that makes the buckets; {@link #NO_TIME} where any change
   *     concerns all of them
   * @param gap times that lie no further apart have no bucket between them
   * @param margin how far a change of clocks can put buckets out of the order of their times
   */
  public record Source(long tableId, int timeColumnId, long gap, long margin) {
    /** In the place of a column's id. */
    public static final int NO_TIME = -1;
  }

  /**
   * A column as canonical SQL. One that groups rows has a part alone, one that follows from other
   * columns a merge alone.
   *
   * @param part its value for some rows of the sources, or null
   * @param merge its value for several such parts, whose columns are {@code c0, c1, ...}, or null
   */
  public record AdditiveColumn(@Nullable String part, @Nullable String merge) {}

  /** How the {@link #additive} parts of late rows are computed. */
  public enum Merging {
    /** The view reads the table itself. */
    DIRECT,
    /** The queries of the views between run over the late rows. Other buckets are recomputed. */
    THROUGH_VIEW
  }

  /** A length of time. */
  public record Age(long months, long micros) {}

  /** The table whose time makes the buckets. */
  public Source timed() {
    return sources.getFirst();
  }

  /** Whether inserted rows are added to buckets that are not final, without recomputing them. */
  public boolean addsNewRows() {
    return !additive.isEmpty() && merging != Merging.THROUGH_VIEW;
  }

  /** The definition with another way to take late rows. */
  public ContinuousAggregate withMerging(@Nullable Merging other) {
    return new ContinuousAggregate(
        staleTableId,
        bucketColumnId,
        sources,
        additive,
        everyMicros,
        finalAfter,
        keepsFinalBuckets,
        other);
  }

  /** The definition with other sources. */
  public ContinuousAggregate withSources(List<Source> other) {
    return new ContinuousAggregate(
        staleTableId,
        bucketColumnId,
        other,
        additive,
        everyMicros,
        finalAfter,
        keepsFinalBuckets,
        merging);
  }

  /** The definition with other parts. */
  public ContinuousAggregate withAdditive(List<AdditiveColumn> other) {
    return new ContinuousAggregate(
        staleTableId,
        bucketColumnId,
        sources,
        other,
        everyMicros,
        finalAfter,
        keepsFinalBuckets,
        merging);
  }

  ContinuousAggregate keepingFinalBuckets() {
    return new ContinuousAggregate(
        staleTableId, bucketColumnId, sources, additive, everyMicros, finalAfter, true, merging);
  }
}
