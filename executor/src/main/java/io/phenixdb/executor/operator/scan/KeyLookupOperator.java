package io.phenixdb.executor.operator.scan;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the row of a unique key, or the rows of a secondary index entry. */
public final class KeyLookupOperator implements Operator {
  private final PhysicalPlan.KeyLookup plan;
  private final Evaluator[] keyValues;
  private final @Nullable Evaluator filter;
  private final int[] columns;
  private final boolean singleLong;
  private final boolean allTiers;

  /**
   * A lookup; key values are constant, the filter reads the output columns.
   *
   * @param columns the ordinals or pseudo-columns to read; not to be changed
   */
  public KeyLookupOperator(
      PhysicalPlan.KeyLookup plan,
      int[] columns,
      List<Evaluator> keyValues,
      @Nullable Evaluator filter) {
    this.plan = plan;
    this.keyValues = keyValues.toArray(Evaluator[]::new);
    this.filter = filter;
    this.columns = columns;
    this.singleLong =
        plan.key() >= 0
            && keyValues.size() == 1
            && keyValues.getFirst().type().layout() == Layout.LONG;
    this.allTiers = TierFilter.all(plan.tiers());
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    TableReader reader = context.transaction().read(plan.table());
    reader.expect(columns);
    ScanStatistics statistics = context.statistics(plan);
    long[] rowIds;
    if (singleLong) {
      Object value = keyValues[0].value(context);
      long rowId = value == null ? TableReader.NO_ROW : reader.lookupLong(plan.key(), (Long) value);
      if (rowId == TableReader.NO_ROW) {
        return Cursors.empty();
      }
      rowIds = new long[] {rowId};
    } else {
      rowIds = find(reader, context);
    }
    int count = rowIds.length;
    if (!allTiers) {
      count = TierFilter.keep(reader, plan.tiers(), rowIds, count);
    }
    if (count == 0) {
      return Cursors.empty();
    }
    if (rowIds.length == 1) {
      return Cursors.of(fetch(reader, rowIds, statistics, context));
    }
    return Cursors.mapping(
        reader.batches(rowIds, count, columns, statistics),
        some -> fetch(reader, some, statistics, context));
  }

  private Batch fetch(
      TableReader reader, long[] rowIds, ScanStatistics statistics, ExecutionContext context) {
    Batch batch = reader.fetch(rowIds, rowIds.length, columns, statistics);
    return filter == null ? batch : Selection.of(batch, filter, context);
  }

  private long[] find(TableReader reader, ExecutionContext context) {
    ColumnVector[] keys = new ColumnVector[keyValues.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = keyValues[i].evaluate(Evaluator.ONE_ROW, context);
      if (keys[i].isNull(0)) {
        return new long[0];
      }
    }
    Batch key = Batch.of(1, keys);
    LookupIndex index = plan.index();
    if (index != null) {
      return reader.lookupAll(index, key, 0);
    }
    long[] rowIds = new long[1];
    reader.lookup(plan.key(), key, rowIds);
    return rowIds[0] == TableReader.NO_ROW ? new long[0] : rowIds;
  }
}
