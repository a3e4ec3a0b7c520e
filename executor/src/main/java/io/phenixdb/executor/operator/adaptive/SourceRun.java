package io.phenixdb.executor.operator.adaptive;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One ordered source during one run of a top-N. Confined to one thread. */
final class SourceRun implements AutoCloseable {
  private final IncrementalTopNOperator.Source source;
  private final ExecutionContext context;
  private @Nullable RowIdSet candidates;
  private MaterializedRows rows;
  private @Nullable Batch last;
  private boolean exhausted;
  private boolean startsWithNull;

  SourceRun(IncrementalTopNOperator.Source source, ExecutionContext context) {
    this.source = source;
    this.context = context;
    this.rows = new MaterializedRows(source, source.types(), context);
  }

  String name() {
    return source.plan().name();
  }

  /** Confines a search to its candidates if that is cheaper than a goal, and says if it has now. */
  boolean confine(double goal) {
    Operator finder = source.candidates();
    if (finder == null
        || candidates != null
        || exhausted
        || goal < source.plan().candidatesFrom()) {
      return false;
    }
    RowIdSet found = new RowIdSet();
    try (BatchCursor cursor = Gather.open(finder, context)) {
      while (cursor.next() instanceof Batch batch) {
        context.checkCancelled();
        LongColumn ids = (LongColumn) batch.column(0);
        for (int i = 0; i < batch.size(); i++) {
          found.add(ids.get(i));
        }
      }
    }
    candidates = found;
    return true;
  }

  /** Replaces its rows by the first {@code goal} ones. A wider search may find nearer rows too. */
  void read(long goal) {
    if (exhausted) {
      return;
    }
    rows.close();
    rows = new MaterializedRows(source, source.types(), context);
    try (BatchCursor cursor = source.rows().open(context.nested(new RowGoal(goal, candidates)))) {
      while (cursor.next() instanceof Batch batch) {
        context.checkCancelled();
        if (batch.size() > 0) {
          startsWithNull |= source.order().keys(batch)[0].isNull(0);
          rows.add(batch);
          last = Columns.dense(LimitOperator.range(batch, batch.size() - 1, 1));
        }
      }
    }
    exhausted = rows.size() < goal;
  }

  boolean startsWithNull() {
    return startsWithNull;
  }

  /** The earlier of some keys and those of its last row. Null stands for the end of all rows. */
  ColumnVector @Nullable [] earlier(ColumnVector @Nullable [] bound) {
    if (exhausted || last == null) {
      return bound;
    }
    ColumnVector[] own = source.order().keys(last);
    return bound == null || source.order().compare(own, 0, bound, 0, 0) < 0 ? own : bound;
  }

  /** Adds its rows up to a bound, without their keys. */
  void addPrefix(MaterializedRows prefix, ColumnVector @Nullable [] bound, boolean inclusive) {
    int[] columns = IntStream.range(0, source.width()).toArray();
    try (BatchCursor cursor = rows.read()) {
      while (cursor.next() instanceof Batch batch) {
        ColumnVector[] keys = source.order().keys(batch);
        int[] positions = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < positions.length; row++) {
          if (bound == null
              || source.order().compare(keys, row, bound, 0, 0) < (inclusive ? 1 : 0)) {
            positions[count++] = row;
          }
        }
        prefix.add(batch.project(columns).select(positions, count));
      }
    }
  }

  /** Empty rows for {@link #addPrefix}. */
  MaterializedRows newPrefix() {
    return new MaterializedRows(source, source.types().subList(0, source.width()), context);
  }

  @Override
  public void close() {
    rows.close();
  }
}
