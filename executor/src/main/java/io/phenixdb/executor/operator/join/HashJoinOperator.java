package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.BoundedBatches;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.join.CandidateIndex.Factory;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.executor.value.hash.KeyRange;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hash join: the right side is read into a hash table, the left side streams past it. Without
 * keys it compares the candidates that a search finds, or else all pairs. The order of left rows is
 * kept by INNER, SEMI and ANTI joins, that of right rows by RIGHT_SEMI and RIGHT_ANTI, as long as
 * the right side fits the work memory; beyond it see {@link JoinRun}.
 *
 * @param left if it comes row by row, each pair is returned before the next is tested
 * @param leftKeys over left rows; of the form of the right keys
 * @param nullSafe for each key, whether NULL equals NULL
 * @param condition over left then right columns, or null
 * @param search of a join without keys, or null
 */
public record HashJoinOperator(
    Operator left,
    Operator right,
    JoinKind kind,
    List<Evaluator> leftKeys,
    List<Evaluator> rightKeys,
    List<Boolean> nullSafe,
    @Nullable Evaluator condition,
    @Nullable Factory search,
    List<DataType> leftTypes,
    List<DataType> rightTypes)
    implements Operator {
  public HashJoinOperator {
    leftKeys = List.copyOf(leftKeys);
    rightKeys = List.copyOf(rightKeys);
    nullSafe = List.copyOf(nullSafe);
    leftTypes = List.copyOf(leftTypes);
    rightTypes = List.copyOf(rightTypes);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new BoundedBatches(new JoinRun(this, context).open());
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return left.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels rows = splits(context) ? new JoinRun(this, context).split(most) : null;
    return rows == null ? null : Morsels.through(rows, (cursor, _) -> new BoundedBatches(cursor));
  }

  @Override
  public HashJoinOperator within(int column, JoinFilter filter) {
    JoinFilter further = filter.further();
    int width = leftTypes.size();
    return switch (kind) {
      case INNER, SEMI ->
          column < width
              ? with(
                  left.within(column, further),
                  within(right, rightKeys, keyOf(leftKeys, column), further))
              : with(
                  within(left, leftKeys, keyOf(rightKeys, column - width), further),
                  right.within(column - width, further));
      case LEFT, ANTI -> column < width ? with(left.within(column, further), right) : this;
      case RIGHT_SEMI, RIGHT_ANTI -> with(left, right.within(column, further));
      case RIGHT -> column < width ? this : with(left, right.within(column - width, further));
      case FULL -> this;
    };
  }

  /** The position of a column among the keys of a side, or -1. */
  private static int keyOf(List<Evaluator> keys, int column) {
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i) instanceof ColumnEvaluator key && key.index() == column) {
        return i;
      }
    }
    return -1;
  }

  /** A side with a filter on one of its keys, if that is a plain column; -1 stands for no key. */
  private static Operator within(Operator side, List<Evaluator> keys, int key, JoinFilter filter) {
    return key >= 0 && keys.get(key) instanceof ColumnEvaluator column
        ? side.within(column.index(), filter)
        : side;
  }

  HashJoinOperator with(Operator newLeft, Operator newRight) {
    return new HashJoinOperator(
        newLeft,
        newRight,
        kind,
        leftKeys,
        rightKeys,
        nullSafe,
        condition,
        search,
        leftTypes,
        rightTypes);
  }

  /** The left side, which need not read rows whose keys no right row has. */
  Operator leftFor(BuildSide build, ExecutionContext context) {
    if (!needsRightRow() || !left.splits(context)) {
      return left;
    }
    Operator narrowed = left;
    for (int i = 0; i < leftKeys.size(); i++) {
      if (!nullSafe.get(i) && build.ranges().get(i) instanceof KeyRange range) {
        KeyIndex keys = leftKeys.size() == 1 ? build.index() : null;
        long most = range.least() + range.places() - 1;
        narrowed = within(narrowed, leftKeys, i, new JoinFilter(range.least(), most, keys, false));
      }
    }
    return narrowed;
  }

  /** Whether nothing comes out when the right side is empty. */
  boolean needsRightRow() {
    return switch (kind) {
      case INNER, SEMI, RIGHT, RIGHT_SEMI, RIGHT_ANTI -> true;
      case LEFT, FULL, ANTI -> false;
    };
  }
}
