package io.phenixdb.executor.operator.verification;

import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.verification.Representation;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One run of a {@link CheckedOperator}. It owns the cursor that it checks. */
final class CheckedCursor implements BatchCursor {
  /** Keys are checked among the first rows only, which bounds the memory. */
  private static final int MAX_REMEMBERED_ROWS = 4_096;

  private final CheckedOperator operator;
  private final BatchCursor input;
  private final List<DataType> types;
  private final Map<List<Integer>, KeyIndex> seenKeys = new HashMap<>();
  private @Nullable Batch previous;
  private long rowCount;

  CheckedCursor(CheckedOperator operator, BatchCursor input) {
    this.operator = operator;
    this.input = input;
    this.types = PlanColumn.types(operator.plan().columns());
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = input.next();
    if (batch == null) {
      return null;
    }
    checkColumns(batch);
    rowCount += batch.size();
    for (List<SortKey> order :
        operator.claims().stream().map(RowFacts::order).distinct().toList()) {
      checkOrder(batch, order.stream().takeWhile(key -> isRead(key.column())).toList());
    }
    operator.claims().stream()
        .flatMap(facts -> facts.uniqueKeys().stream())
        .distinct()
        .filter(operator.read()::containsAll)
        .forEach(key -> checkKey(batch, key.stream().sorted().toList()));
    previous = batch;
    return batch;
  }

  private boolean isRead(int column) {
    return operator.read().contains(column);
  }

  private void checkColumns(Batch batch) {
    if (batch.size() == 0 || batch.width() != types.size()) {
      throw violation(
          "returns a batch of %s rows and %s columns, and declares %s columns"
              .formatted(batch.size(), batch.width(), types.size()));
    }
    for (int column : operator.read()) {
      PlanColumn declared = operator.plan().columns().get(column);
      ColumnVector values = batch.column(column);
      if (!Representation.fits(values.type(), declared.type())) {
        throw violation(
            "declares " + name(column) + " as " + declared.type() + ", which is " + values.type());
      }
      for (int row = 0;
          !declared.nullable() && values.mayHaveNulls() && row < batch.size();
          row++) {
        if (values.isNull(row)) {
          throw violation("returns NULL in " + name(column) + ", which it declares never NULL");
        }
      }
    }
  }

  private void checkOrder(Batch batch, List<SortKey> order) {
    if (order.isEmpty()) {
      return;
    }
    RowComparator comparator = new RowComparator(order, types);
    ColumnVector[] keys = comparator.keys(batch);
    boolean sorted =
        previous == null
            || comparator.compare(comparator.keys(previous), previous.size() - 1, keys, 0, 0) <= 0;
    for (int row = 1; sorted && row < batch.size(); row++) {
      sorted = comparator.compare(keys, row - 1, keys, row, 0) <= 0;
    }
    if (!sorted) {
      throw violation("is not sorted by " + order.stream().map(key -> name(key.column())).toList());
    }
  }

  private void checkKey(Batch batch, List<Integer> key) {
    if (key.isEmpty() && rowCount > 1) {
      throw violation("returns several rows, and declares at most one");
    }
    if (key.isEmpty() || rowCount - batch.size() >= MAX_REMEMBERED_ROWS) {
      return;
    }
    KeyIndex seen =
        seenKeys.computeIfAbsent(
            key, _ -> KeyIndex.grouping(key.stream().map(types::get).toList()));
    ColumnVector[] values = key.stream().map(batch::column).toArray(ColumnVector[]::new);
    seen.assign(values, batch.size(), new int[batch.size()], true);
    if (seen.size() < rowCount) {
      throw violation("repeats a value of its unique key " + key.stream().map(this::name).toList());
    }
  }

  private String name(int column) {
    return "column " + column + " (" + operator.plan().columns().get(column).name() + ")";
  }

  private DatabaseException violation(String problem) {
    return Verification.violation(
        "the operator " + operator.plan().getClass().getSimpleName(), problem);
  }

  @Override
  public void close() {
    input.close();
  }
}
