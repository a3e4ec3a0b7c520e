package io.phenixdb.executor.operator;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All rows of all inputs, one input after the other; an input is opened when its turn comes.
 *
 * @param streams whether the inputs only scan, filter, project and probe small hash tables: then
 *     they hold little memory, so the parts of all can be read at the same time, and no {@link
 *     Morsels#rest} has rows that would come out of order
 */
public record UnionAllOperator(List<Operator> inputs, List<DataType> types, boolean streams)
    implements Operator {
  public UnionAllOperator {
    inputs = List.copyOf(inputs);
    types = List.copyOf(types);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new BatchCursor() {
      private int next;
      private @Nullable BatchCursor current;

      @Override
      public @Nullable Batch next() {
        while (true) {
          BatchCursor cursor = current;
          if (cursor == null) {
            if (next == inputs.size()) {
              return null;
            }
            cursor = inputs.get(next++).open(context);
            current = cursor;
          }
          Batch batch = cursor.next();
          if (batch != null) {
            return retyped(batch);
          }
          cursor.close();
          current = null;
        }
      }

      @Override
      public void close() {
        BatchCursor cursor = current;
        current = null;
        next = inputs.size();
        if (cursor != null) {
          cursor.close();
        }
      }
    };
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return streams && inputs.stream().allMatch(input -> input.splits(context));
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    if (!splits(context)) {
      return null;
    }
    Parts parts = new Parts();
    for (Operator input : inputs) {
      Morsels morsels;
      try {
        morsels = input.split(context, Math.max(2, most / inputs.size()));
      } catch (RuntimeException | Error failure) {
        parts.close();
        throw failure;
      }
      if (morsels == null) {
        parts.close();
        return null;
      }
      parts.ofInputs.add(morsels);
    }
    return parts;
  }

  /** The parts of all inputs, numbered through. */
  private final class Parts implements Morsels {
    final List<Morsels> ofInputs = new ArrayList<>();

    @Override
    public int count() {
      return ofInputs.stream().mapToInt(Morsels::count).sum();
    }

    @Override
    public BatchCursor open(int part, ExecutionContext context) {
      int input = 0;
      int within = part;
      while (within >= ofInputs.get(input).count()) {
        within -= ofInputs.get(input++).count();
      }
      Morsels morsels = ofInputs.get(input);
      int number = within;
      Operator rows = own -> morsels.open(number, own);
      return new UnionAllOperator(List.of(rows), types, false).open(context);
    }

    @Override
    public BatchCursor rest(ExecutionContext context) {
      List<Operator> rests = ofInputs.stream().<Operator>map(morsels -> morsels::rest).toList();
      return new UnionAllOperator(rests, types, false).open(context);
    }

    @Override
    public void close() {
      ofInputs.forEach(Morsels::close);
    }
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return new UnionAllOperator(
        inputs.stream().map(input -> input.within(column, filter)).toList(), types, streams);
  }

  private Batch retyped(Batch batch) {
    ColumnVector[] columns = new ColumnVector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = typed(batch.column(i), types.get(i));
    }
    return Batch.of(batch.size(), columns);
  }

  private static ColumnVector typed(ColumnVector column, DataType type) {
    return column.type().layout() == type.layout()
        ? column.as(type)
        : Columns.nulls(type, column.size()); // only an untyped NULL has another layout
  }
}
