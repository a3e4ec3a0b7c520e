package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An operator that checks an assumption of the planner at run time, and has a fallback. */
public sealed interface AdaptivePlan extends PhysicalPlan {
  /** The plan for the case that the assumption holds. */
  PhysicalPlan body();

  /** The plan for any case. */
  PhysicalPlan fallback();

  @Override
  default List<PlanColumn> columns() {
    return body().columns();
  }

  @Override
  default List<PhysicalPlan> fallbacks() {
    return List.of(fallback());
  }

  /** Runs its body if a condition that reads no row is true. */
  @WireName("Guard")
  record Guard(Expression condition, PhysicalPlan body, PhysicalPlan fallback, PlanNotes notes)
      implements AdaptivePlan {
    @Override
    public List<PhysicalPlan> inputs() {
      return List.of(body);
    }
  }

  /**
   * A join that computes its outer side first, and its inner side only for the keys of that.
   *
   * @param name of the working table from which the body and the fallback read the outer rows
   * @param maxOuterRows with more rows, the fallback computes the whole inner side
   */
  @WireName("ParameterizedJoin")
  record ParameterizedJoin(
      String name,
      PhysicalPlan outer,
      PhysicalPlan body,
      PhysicalPlan fallback,
      long maxOuterRows,
      PlanNotes notes)
      implements AdaptivePlan {
    @Override
    public List<PhysicalPlan> inputs() {
      return List.of(outer, body);
    }
  }

  /**
   * The first rows of a sorted query, computed from a growing prefix of the tables that decide the
   * order.
   *
   * @param body the unsorted query over the working tables of the sources
   * @param keys over the columns of the body
   * @param fallback gives the sorted and limited rows
   */
  @WireName("IncrementalTopN")
  record IncrementalTopN(
      List<OrderedSource> sources,
      PhysicalPlan body,
      List<SortKey> keys,
      Expression limit,
      @Nullable Expression offset,
      Prefix prefix,
      PhysicalPlan fallback,
      PlanNotes notes)
      implements AdaptivePlan {
    @Override
    public List<PhysicalPlan> inputs() {
      return Stream.concat(sources.stream().map(OrderedSource::rows), Stream.of(body)).toList();
    }

    @Override
    public List<PhysicalPlan> fallbacks() {
      return Stream.concat(
              sources.stream()
                  .flatMap(source -> Stream.ofNullable(source.joins()))
                  .flatMap(joins ->
                      Stream.concat(
                          Stream.of(joins.candidates()), Stream.ofNullable(joins.probe()))),
              Stream.of(fallback))
          .toList();
    }
  }

  /**
   * Rows in the order of a top-N.
   *
   * @param name of the working table that holds its prefix
   * @param rows gives as many rows as {@link Expression.Parameter#ROW_GOAL} says, if it has them.
   *     The sort keys are its last columns.
   * @param joins those above it, if it is a search
   */
  record OrderedSource(String name, PhysicalPlan rows, @Nullable Joins joins) {}

  /**
   * The joins and filters above a search of a table.
   *
   * @param candidates gives the ids of all rows that pass
   * @param candidatesFrom from this row goal on, finding the candidates is cheaper than searching
   *     without them
   * @param probe gives the ids of the rows that pass among those of the working table {@link
   *     #PROBED}; null if it would cost too much to run it repeatedly
   * @param probedColumns the columns of the table that the working table has
   */
  record Joins(
      TableDefinition table,
      PhysicalPlan candidates,
      double candidatesCost,
      long candidatesFrom,
      @Nullable PhysicalPlan probe,
      List<Integer> probedColumns) {
    /** The name of a working table. */
    public static final String PROBED = "$probed";
  }

  /**
   * How a top-N reads its sources.
   *
   * @param keyCount how many leading sort keys they are ordered by
   * @param needsTies whether rows with equal keys must be read all or not at all
   * @param rejectsNulls whether a NULL in the first key calls for the fallback
   * @param omitsNulls whether the body lacks rows whose first key is NULL, so that only the
   *     fallback can reach them
   * @param selectivity the estimated number of result rows for each row of a source
   * @param maxRows with a longer prefix, the fallback is cheaper
   */
  record Prefix(
      int keyCount,
      boolean needsTies,
      boolean rejectsNulls,
      boolean omitsNulls,
      double selectivity,
      long maxRows) {}
}
