package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts together a column whose rows come from several evaluators; other rows are NULL. */
final class MergedColumn {
  private final DataType type;
  private final int size;

  /** The values of a LONG column, which are written to their rows at once; otherwise null. */
  private final long @Nullable [] longs;

  private final long[] nulls;

  /** For other layouts, the position of each row's value in the parts. */
  private final int[] places;

  private final List<Batch> parts = new ArrayList<>();
  private int total;

  MergedColumn(DataType type, int size) {
    this.type = type;
    this.size = size;
    boolean direct = type.layout() == Layout.LONG;
    this.longs = direct ? new long[size] : null;
    this.nulls = NullBits.all(direct ? size : 0);
    this.places = new int[direct ? 0 : size];
    Arrays.fill(places, -1);
  }

  /** Gives a value to the rows that get no other; false if the layout does not allow that. */
  boolean fill(@Nullable Object value) {
    if (longs != null && value instanceof Long number) {
      Arrays.fill(longs, number);
      Arrays.fill(nulls, 0);
      return true;
    }
    return value == null;
  }

  /** Evaluates over some rows, whose positions are ascending and may be changed afterwards. */
  void add(Evaluator evaluator, Batch input, int[] rows, int count, EvaluationContext context) {
    if (count == 0) {
      return;
    }
    if (evaluator instanceof ConstantEvaluator && evaluator.value(context) == null) {
      setNull(rows, count);
      return;
    }
    Batch selected = count == size ? input : input.select(Arrays.copyOf(rows, count), count);
    add(evaluator.evaluate(selected, context), rows, count);
  }

  /** Takes values for some rows. */
  void add(ColumnVector column, int[] rows, int count) {
    if (column.type().layout() != type.layout()) {
      setNull(rows, count); // only an untyped NULL has another layout
      return;
    }
    if (longs != null) {
      long[] values = ((LongColumn) column).values();
      long[] ownNulls = column.nulls();
      for (int i = 0; i < count; i++) {
        if (!NullBits.isNull(ownNulls, i)) {
          longs[rows[i]] = values[i];
          nulls[rows[i] >> 6] &= ~(1L << rows[i]);
        } else {
          longs[rows[i]] = 0;
          NullBits.set(nulls, rows[i]);
        }
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      places[rows[i]] = total + i;
    }
    parts.add(Batch.of(count, column.as(type)));
    total += count;
  }

  private void setNull(int[] rows, int count) {
    for (int i = 0; longs != null && i < count; i++) {
      longs[rows[i]] = 0;
      NullBits.set(nulls, rows[i]);
    }
  }

  ColumnVector result() {
    if (longs != null) {
      long any = 0;
      for (long word : nulls) {
        any |= word;
      }
      return new LongColumn(type, longs, any == 0 ? null : nulls, size);
    }
    if (parts.isEmpty()) {
      return Columns.nulls(type, size);
    }
    ColumnVector all = Columns.concat(parts, List.of(type)).column(0);
    boolean inOrder = total == size;
    for (int i = 0; i < size && inOrder; i++) {
      inOrder = places[i] == i;
    }
    return inOrder ? all : all.gather(places, size);
  }
}
