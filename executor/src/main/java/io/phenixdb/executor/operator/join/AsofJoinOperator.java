package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ASOF join: matches each left row with the right row that has its keys, meets a further
 * condition, and is nearest in time in one direction. The right rows are kept in memory ({@link
 * AsofSide}), block by block if they do not fit ({@link AsofBlocks}). The left order is preserved.
 * Among right rows with equal times, a backward join takes the last one read and a forward join the
 * first.
 *
 * @param kind INNER or LEFT
 * @param leftMoment over left rows; of one type with {@code rightMoment}
 * @param before whether the nearest one before is wanted, or else behind
 * @param orEqual whether one at the very moment counts
 * @param filter null when equal keys are enough
 */
public record AsofJoinOperator(
    Operator left,
    Operator right,
    JoinKind kind,
    List<Evaluator> leftKeys,
    List<Evaluator> rightKeys,
    List<Boolean> nullSafe,
    Evaluator leftMoment,
    Evaluator rightMoment,
    boolean before,
    boolean orEqual,
    @Nullable AsofFilter filter,
    List<DataType> leftTypes,
    List<DataType> rightTypes)
    implements Operator {
  public AsofJoinOperator {
    leftKeys = List.copyOf(leftKeys);
    rightKeys = List.copyOf(rightKeys);
    nullSafe = List.copyOf(nullSafe);
    leftTypes = List.copyOf(leftTypes);
    rightTypes = List.copyOf(rightTypes);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    Buffer buffer = context.workBuffer();
    try (BatchCursor rights = right.open(context)) {
      BuildReader reader = new BuildReader(rights, context, buffer);
      List<Batch> first = reader.read();
      if (reader.atEnd()) {
        return Cursors.closing(inMemory(first, context), buffer::close);
      }
      BatchCursor rows = new AsofBlocks(this, context).run(first, reader);
      buffer.close();
      return rows;
    } catch (RuntimeException | Error failure) {
      buffer.close();
      throw failure;
    }
  }

  private BatchCursor inMemory(List<Batch> rights, ExecutionContext context) {
    AsofMatcher matcher = AsofMatcher.of(this, rights, context);
    BatchCursor lefts = Cursors.lazy(() -> left.open(context));
    BatchCursor joined =
        () -> {
          for (Batch batch = lefts.next(); batch != null; batch = lefts.next()) {
            context.checkCancelled();
            if (matcher.joined(Columns.dense(batch)) instanceof Batch rows) {
              return rows;
            }
          }
          return null;
        };
    return Cursors.closing(Cursors.closing(joined, lefts::close), matcher::close);
  }
}
