package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hash join of system tables that first reads the side that names an object. If that has few
 * rows, the other side looks up their keys.
 *
 * @param settled whether that side was chosen by a condition of its own, and not by the keys of a
 *     join above
 * @param repeatableKeys whether the computed keys may be evaluated twice
 */
public record CatalogJoinOperator(
    HashJoinOperator join, First first, boolean settled, boolean repeatableKeys)
    implements Operator {
  private static final int FEW_ROWS = 256;

  /** The side that is read first. */
  public enum First {
    LEFT,
    RIGHT
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    First side = column < join.leftTypes().size() ? First.LEFT : First.RIGHT;
    return new CatalogJoinOperator(
        join.within(column, filter),
        settled || filter.few() == null ? first : side,
        settled,
        repeatableKeys);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    boolean dropsUnmatchedRows =
        switch (first) {
          case RIGHT -> join.needsRightRow();
          case LEFT ->
              switch (join.kind()) {
                case INNER, LEFT, SEMI, ANTI, RIGHT_SEMI -> true;
                case RIGHT, RIGHT_ANTI, FULL -> false;
              };
        };
    if (!dropsUnmatchedRows) {
      return join.open(context);
    }
    boolean left = first == First.LEFT;
    BatchCursor source = (left ? join.left() : join.right()).open(context);
    try {
      ReadAhead rows = new ReadAhead(source);
      HashJoinOperator narrowed =
          left
              ? join.with(
                  _ -> rows,
                  narrowed(join.right(), join.rightKeys(), join.leftKeys(), rows, context))
              : join.with(
                  narrowed(join.left(), join.leftKeys(), join.rightKeys(), rows, context),
                  _ -> rows);
      return Cursors.closing(narrowed.open(context), source::close);
    } catch (RuntimeException | Error e) {
      source.close();
      throw e;
    }
  }

  private Operator narrowed(
      Operator side,
      List<Evaluator> keys,
      List<Evaluator> knownKeys,
      ReadAhead known,
      ExecutionContext context) {
    Operator narrowed = side;
    for (int i = 0; known.complete && i < keys.size(); i++) {
      Evaluator knownKey = knownKeys.get(i);
      if (keys.get(i) instanceof ColumnEvaluator key
          && (repeatableKeys || knownKey instanceof ColumnEvaluator)
          && canLookUp(key.type())
          && canLookUp(knownKey.type())) {
        List<Object> values = known.values(knownKey, context);
        if (!join.nullSafe().get(i) || values.size() == known.rows) {
          narrowed =
              narrowed.within(
                  key.index(),
                  new JoinFilter(
                      Long.MIN_VALUE,
                      Long.MAX_VALUE,
                      null,
                      false,
                      ScanKeys.of(key.type(), values)));
        }
      }
    }
    return narrowed;
  }

  private static boolean canLookUp(DataType type) {
    return type.layout() == Layout.LONG || type.kind() == TypeKind.VARCHAR;
  }

  /** A cursor whose first rows have been read. It does not own its source. */
  private static final class ReadAhead implements BatchCursor {
    private final BatchCursor source;
    private final Deque<Batch> batches = new ArrayDeque<>();
    private final boolean complete;
    private int rows;

    ReadAhead(BatchCursor source) {
      this.source = source;

      while (rows <= FEW_ROWS && source.next() instanceof Batch batch) {
        batches.add(batch);
        rows += batch.size();
      }
      this.complete = rows <= FEW_ROWS;
    }

    /** The values of a key, without NULLs. */
    List<Object> values(Evaluator key, ExecutionContext context) {
      List<Object> values = new ArrayList<>();
      for (Batch batch : batches) {
        ColumnVector column = key.evaluate(batch, context);
        for (int row = 0; row < batch.size(); row++) {
          if (BoxedValues.get(column, row) instanceof Object value) {
            values.add(value);
          }
        }
      }
      return values;
    }

    @Override
    public @Nullable Batch next() {
      return complete || !batches.isEmpty() ? batches.poll() : source.next();
    }
  }
}
