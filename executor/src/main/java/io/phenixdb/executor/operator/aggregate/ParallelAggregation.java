package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/**
 * Partial aggregates of the parts of an input, one after the other merged into the first: groups
 * come out as one thread would have found them, and sums of floating-point numbers do not depend on
 * which thread was quicker.
 */
final class ParallelAggregation {
  private static final int PARTS_PER_THREAD = 4;

  /**
   * With more groups than this the parts are as few as the threads: merging would cost too much.
   */
  private static final double MANY_GROUPS = 10_000;

  private final AggregateOperator operator;
  private final ExecutionContext context;

  ParallelAggregation(AggregateOperator operator, ExecutionContext context) {
    this.operator = operator;
    this.context = context;
  }

  /** The groups of one part, or null when they did not fit the memory. */
  private static final class Part {
    final ExecutionContext context;
    @Nullable GroupingSets sets;

    Part(ExecutionContext context) {
      this.context = context;
    }
  }

  /** Into how many parts an input is best split. */
  static int parts(AggregateOperator operator, ExecutionContext context) {
    boolean mergesSlowly = operator.expectedGroups() > MANY_GROUPS || operator.hasDistinctCall();
    return (mergesSlowly ? 1 : PARTS_PER_THREAD) * context.parallelism();
  }

  /** Aggregates the whole input, or returns null because the groups do not fit the memory. */
  @Nullable GroupingSets run(Morsels morsels) {
    Part[] parts = new Part[morsels.count()];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = new Part(context.fork());
    }
    long limitBytes = context.workMemoryBytes() / 2 / Math.max(1, parts.length);
    context.inParallel(
        parts.length,
        i ->
            parts[i].sets =
                read(morsels.open(i, parts[i].context), parts[i].context, limitBytes, i > 0));
    GroupingSets merged = null;
    for (Part part : parts) {
      GroupingSets sets = part.sets;
      if (sets == null) {
        return null;
      }
      context.joined(part.context);
      if (merged == null) {
        merged = sets;
      } else {
        merged.merge(sets);
      }
      part.sets = null;
    }
    GroupingSets rest = read(morsels.rest(context), context, limitBytes, true);
    if (merged == null || rest == null) {
      return rest;
    }
    merged.merge(rest);
    return merged;
  }

  private @Nullable GroupingSets read(
      BatchCursor rows, ExecutionContext own, long limitBytes, boolean mergedLater) {
    GroupingSets sets = operator.newSets(own);
    if (mergedLater) {
      sets.keepForMerge();
    }
    try (rows;
        Buffer buffer = new Buffer(own.memory(), limitBytes)) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        own.checkCancelled();
        sets.add(batch);
        if (!sets.tryReserve(buffer)) {
          return null;
        }
      }
    }
    return sets;
  }
}
