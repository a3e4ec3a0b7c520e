package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.column.batch.Batch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The grouping sets of one run of an aggregation. Confined to one thread.
 *
 * <p>ROLLUP and CUBE have a finest set, which keeps all columns. As long as memory is plentiful,
 * rows go into that set alone, and afterwards each coarser set is computed from the smallest finer
 * one.
 */
final class GroupingSets {
  private final List<GroupingSet> sets;

  /** The only set that has rows so far; null if all sets have. */
  private @Nullable GroupingSet finest;

  /** Sets without groups; {@code kept} has positions within the operator's grouping columns. */
  GroupingSets(AggregateOperator operator, List<List<Integer>> kept, ExecutionContext context) {
    this.sets = new ArrayList<>(kept.size());
    for (List<Integer> each : kept) {
      sets.add(
          new GroupingSet(
              operator.groupBy(), each, operator.calls(), operator.inputTypes(), context));
    }
    for (int i = 0; i < kept.size() && kept.size() > 1 && finest == null; i++) {
      if (kept.get(i).size() == operator.groupBy().size() && sets.get(i).isDecomposable()) {
        finest = sets.get(i);
      }
    }
  }

  /** Adds rows. */
  void add(Batch rows) {
    if (finest != null) {
      finest.add(rows);
    } else {
      sets.forEach(set -> set.add(rows));
    }
  }

  /** Reserves the memory of all sets, if the buffer has room for it. */
  boolean tryReserve(Buffer buffer) {
    // No coarser set has more groups than the finest one.
    return (finest != null && buffer.tryResize(finest.sizeBytes() * sets.size()))
        || buffer.tryResize(sizeBytes());
  }

  /** Bytes that all sets hold. */
  long sizeBytes() {
    long bytes = 0;
    for (GroupingSet set : all()) {
      bytes += set.sizeBytes();
    }
    return bytes;
  }

  /** Whether {@link #merge} can be called. */
  boolean merges() {
    return sets.getFirst().merges();
  }

  /** Prepares sets without rows to be merged into others. */
  void keepForMerge() {
    sets.forEach(GroupingSet::keepForMerge);
  }

  /** Adds the groups of the same sets over later rows, which are used up. */
  void merge(GroupingSets later) {
    if (finest != null && later.finest != null) {
      finest.merge(later.finest);
      return;
    }
    for (int i = 0; i < sets.size(); i++) {
      all().get(i).merge(later.all().get(i));
    }
  }

  /** All sets in their order, each with all rows so far. Later rows go into each of them. */
  @SuppressWarnings("ReferenceEquality")
  List<GroupingSet> all() {
    GroupingSet source = finest;
    if (source != null) {
      finest = null;
      List<GroupingSet> done = new ArrayList<>(List.of(source));
      for (GroupingSet set :
          sets.stream().sorted(Comparator.comparingInt(GroupingSet::width).reversed()).toList()) {
        if (set != source) {
          set.rollUp(
              done.stream()
                  .filter(finer -> finer.refines(set))
                  .min(Comparator.comparingInt(GroupingSet::groupCount))
                  .orElseThrow());
          done.add(set);
        }
      }
    }
    return sets;
  }
}
