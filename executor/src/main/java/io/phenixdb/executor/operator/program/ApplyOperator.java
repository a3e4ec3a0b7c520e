package io.phenixdb.executor.operator.program;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.join.JoinedRows;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A lateral join that opens its right side once for each left row, with the row's values as further
 * parameters.
 *
 * @param enclosingValues how many of the last parameters are those of enclosing joins
 */
public record ApplyOperator(
    Operator left, Operator right, JoinKind kind, int enclosingValues, List<DataType> rightTypes)
    implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    return new Rows(left.open(context), context);
  }

  private final class Rows implements BatchCursor {
    private final BatchCursor lefts;
    private final ExecutionContext context;
    private @Nullable Batch batch;
    private int row;
    private @Nullable BatchCursor rights;
    private boolean matched;

    /** How many rows before the current one a left join has found no match for and not returned. */
    private int unmatched;

    /** Rows that are returned after the unmatched ones. */
    private @Nullable Batch waiting;

    Rows(BatchCursor lefts, ExecutionContext context) {
      this.lefts = lefts;
      this.context = context;
    }

    @Override
    public @Nullable Batch next() {
      Batch rows = waiting;
      if (rows != null) {
        waiting = null;
        return rows;
      }
      while (true) {
        context.checkCancelled();
        if (batch == null || row == batch.size()) {
          batch = lefts.next();
          row = 0;
        }
        Batch current = batch;
        if (current == null) {
          return null;
        }
        Batch result = row < current.size() ? step(current) : null;
        if (result != null) {
          return result;
        }
      }
    }

    /** Reads the next rows of the right side for the current left row; null if they give none. */
    private @Nullable Batch step(Batch current) {
      BatchCursor cursor =
          rights == null ? right.open(context.withOuterRow(parameters(current))) : rights;
      rights = cursor;
      Batch found = cursor.next();
      boolean pairs = kind == JoinKind.INNER || kind == JoinKind.LEFT;
      if (found != null && (pairs || found.size() == 0)) {
        matched |= found.size() > 0;
        Batch rows = found.size() == 0 ? null : paired(current, row, found);
        if (rows == null || unmatched == 0) {
          return rows;
        }
        waiting = rows;
        return padded(current, row);
      }
      boolean any = matched || found != null;
      closeRight();
      matched = false;
      int done = row++;
      if (!pairs) {
        return any == (kind == JoinKind.SEMI) ? current.select(new int[] {done}, 1) : null;
      }
      unmatched += kind == JoinKind.LEFT && !any ? 1 : 0;
      return unmatched > 0 && row == current.size() ? padded(current, row) : null;
    }

    /** The unmatched rows before a position, with NULL in the columns of the right side. */
    private Batch padded(Batch current, int end) {
      int count = unmatched;
      unmatched = 0;
      return JoinedRows.pairs(
          current, IntStream.range(end - count, end).toArray(), nulls(), new int[count], count);
    }

    private @Nullable Object[] parameters(Batch current) {
      List<@Nullable Object> values = new ArrayList<>(Arrays.asList(context.parameters()));
      for (int column = 0; column < current.width(); column++) {
        values.add(values.size() - enclosingValues, BoxedValues.get(current.column(column), row));
      }
      return values.toArray();
    }

    private static Batch paired(Batch current, int leftRow, Batch found) {
      int[] same = new int[found.size()];
      Arrays.fill(same, leftRow);
      return JoinedRows.pairs(
          current, same, found, IntStream.range(0, found.size()).toArray(), found.size());
    }

    private Batch nulls() {
      return Batch.of(
          1,
          rightTypes.stream()
              .map(type -> {
                ColumnBuilder column = new ColumnBuilder(type);
                column.appendNull();
                return column.build();
              })
              .toArray(ColumnVector[]::new));
    }

    private void closeRight() {
      BatchCursor cursor = rights;
      rights = null;
      if (cursor != null) {
        cursor.close();
      }
    }

    @Override
    public void close() {
      closeRight();
      lefts.close();
    }
  }
}
