package io.phenixdb.executor.function.cast;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.ScalarEvaluator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.error.DatabaseException;
import org.jspecify.annotations.Nullable;

/** A conversion of a column to another type. */
public final class CastEvaluator implements Evaluator {
  private final Evaluator operand;
  private final DataType type;
  private final boolean safe;
  private final boolean retype;
  private final boolean constant;

  /** Whether each value is the same long in both types. */
  private final boolean keepsLong;

  /**
   * A conversion.
   *
   * @param safe NULL instead of a data exception
   * @throws DatabaseException 42846 when there is no such conversion
   */
  public CastEvaluator(Evaluator operand, DataType type, boolean safe) {
    this.operand = operand;
    this.type = type;
    this.safe = safe;
    this.constant = operand.constant();
    this.retype = Conversion.sameValues(operand.type(), type);
    this.keepsLong =
        retype
            ? type.layout() == Layout.LONG
            : NumericCasts.isInteger(operand.type().kind())
                && NumericCasts.isInteger(type.kind())
                && Integers.max(operand.type()) <= Integers.max(type);
    if (!retype) {
      Conversion.check(operand.type(), type);
    }
  }

  @Override
  public DataType type() {
    return type;
  }

  @Override
  public boolean constant() {
    return constant;
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    if (constant && size != 1) {
      return size == 0
          ? Columns.nulls(type, 0)
          : Columns.broadcast(evaluate(ONE_ROW, context), size);
    }
    ColumnVector column = constant ? operand.single(context) : operand.evaluate(input, context);
    if (retype) {
      return column.as(type);
    }
    ColumnVector fast = NumericCasts.whole(column, type);
    fast = fast == null ? DatetimeConversions.whole(column, type) : fast;
    if (fast != null) {
      return fast;
    }
    Conversion conversion = Conversion.of(column, type, context);
    ColumnBuilder out = new ColumnBuilder(type, size);
    for (int row = 0; row < size; row++) {
      if (column.isNull(row)) {
        out.appendNull();
      } else if (safe) {
        convertSafely(conversion, row, out);
      } else {
        conversion.convert(row, out);
      }
    }
    return out.build();
  }

  private static void convertSafely(Conversion conversion, int row, ColumnBuilder out) {
    try {
      conversion.convert(row, out);
    } catch (DatabaseException e) {
      if (!e.state().code().startsWith("22")) {
        throw e;
      }
      // Conversions append only what they have computed in full.
      out.appendNull();
    }
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    return keepsLong ? ScalarEvaluator.valueOf(operand, context) : Evaluator.super.value(context);
  }
}
