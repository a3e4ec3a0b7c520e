package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.TopBound;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A grouping below a sort with a limit, whose leading key is a grouping key. It watches that key in
 * its input. Once it has seen as many values as the sort wants rows, the scan skips the blocks that
 * have only later ones. Groups with such a value may then be incomplete, so they are dropped.
 *
 * <p>Used for one execution. Thread-safe.
 */
final class TopGroups {
  /** More wanted rows would rarely let a scan skip much. */
  static final int MAX_ROWS = 1 << 16;

  /** Any values give a valid bound, so only every so many rows are watched. */
  private static final int SAMPLE_STEP = 64;

  private final TopBound bound;
  private final TreeSet<Long> firstValues;

  private TopGroups(TopBound bound) {
    this.bound = bound;
    this.firstValues =
        new TreeSet<>(
            bound.isDescending()
                ? Comparator.<Long>reverseOrder()
                : Comparator.<Long>naturalOrder());
  }

  /** The groups of an aggregation that may reach the bound of a sort on one of its keys. */
  static Operator of(AggregateOperator all, int key, TopBound ofSort) {
    TopGroups top = new TopGroups(ofSort.another());
    int column = all.groupBy().get(key);
    Operator rows = all.input().reaching(column, top.bound.belowFilter());
    Operator groups = all.over(new Mapped(rows, batch -> top.watch(batch, column)));
    return new Mapped(groups, batch -> top.complete(batch, key));
  }

  private Batch watch(Batch rows, int column) {
    int[] sample = new int[Math.ceilDiv(rows.size(), SAMPLE_STEP)];
    for (int i = 0; i < sample.length; i++) {
      sample[i] = i * SAMPLE_STEP;
    }
    add((LongColumn) rows.select(sample, sample.length).column(column));
    return rows;
  }

  private synchronized void add(LongColumn values) {
    for (int row = 0; row < values.size(); row++) {
      if (!values.isNull(row) && reaches(values, row) && firstValues.add(values.get(row))) {
        if (firstValues.size() > bound.rows()) {
          firstValues.removeLast();
        }
        if (firstValues.size() == bound.rows()) {
          bound.tighten(firstValues.last());
        }
      }
    }
  }

  private boolean reaches(LongColumn values, int row) {
    return !bound.excludes(
        values.isNull(row)
            ? bound.nullRank()
            : bound.firstRank(values.get(row), values.get(row), false));
  }

  private Batch complete(Batch groups, int key) {
    LongColumn values = (LongColumn) groups.column(key);
    int[] kept = IntStream.range(0, groups.size()).filter(row -> reaches(values, row)).toArray();
    return groups.select(kept, kept.length);
  }

  /** The batches of an operator after a function, without those that become empty. */
  private record Mapped(Operator input, UnaryOperator<Batch> function) implements Operator {
    @Override
    public BatchCursor open(ExecutionContext context) {
      return map(input.open(context));
    }

    @Override
    public boolean splits(ExecutionContext context) {
      return input.splits(context);
    }

    @Override
    public @Nullable Morsels split(ExecutionContext context, int most) {
      Morsels rows = input.split(context, most);
      return rows == null ? null : Morsels.through(rows, (cursor, _) -> map(cursor));
    }

    private BatchCursor map(BatchCursor rows) {
      return new BatchCursor() {
        @Override
        public @Nullable Batch next() {
          for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
            Batch mapped = function.apply(batch);
            if (mapped.size() > 0) {
              return mapped;
            }
          }
          return null;
        }

        @Override
        public void close() {
          rows.close();
        }
      };
    }
  }
}
