package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * A column of VALUES whose rows come from several sources. Each source is evaluated once, and the
 * rows take their values from the sources in order.
 */
public final class InterleavedEvaluator implements Evaluator {
  private final DataType type;
  private final List<Source> sources;
  private final int[] sourceOfRow;

  /** An expression and the rows over which it is evaluated. */
  public record Source(Evaluator expression, Batch input) {}

  /**
   * A column of {@code sourceOfRow.length} rows.
   *
   * @param sourceOfRow for each row the index of its source; not copied
   */
  public InterleavedEvaluator(DataType type, List<Source> sources, int[] sourceOfRow) {
    this.type = type;
    this.sources = List.copyOf(sources);
    this.sourceOfRow = sourceOfRow;
  }

  @Override
  public DataType type() {
    return type;
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    assert input.size() == sourceOfRow.length : input.size() + " rows of " + sourceOfRow.length;
    ColumnVector[] values = new ColumnVector[sources.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = sources.get(i).expression().evaluate(sources.get(i).input(), context);
    }
    if (values.length == 1 && values[0].type().equals(type)) {
      return values[0];
    }
    ColumnBuilder column = new ColumnBuilder(type);
    int[] taken = new int[values.length];
    for (int source : sourceOfRow) {
      column.appendFrom(values[source], taken[source]++);
    }
    return column.build();
  }
}
