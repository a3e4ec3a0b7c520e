package io.phenixdb.executor.function.cast;

import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.MoneyCodec;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.executor.value.codec.TypeCodec;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.RowType;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Conversions from and to extended types, other than those of texts. */
final class ExtendedConversions {
  private ExtendedConversions() {}

  /** Whether a conversion is one of these. */
  static boolean applies(DataType from, DataType to) {
    return from.extension() != null || to.extension() != null;
  }

  /** Raises 42846 unless there is a conversion. */
  static void check(DataType from, DataType to) {
    RowType source = from.row();
    RowType target = to.row();
    if (source == null || target == null) {
      ofCodecs(from, to, DatetimeInput.in(ZoneOffset.UTC));
    } else if (source.fields().size() != target.fields().size()) {
      throw Errors.cannotCast(from, to);
    } else {
      for (int i = 0; i < source.fields().size(); i++) {
        DataType field = source.fields().get(i).type();
        if (!Conversion.sameValues(field, target.fields().get(i).type())) {
          Conversion.check(field, target.fields().get(i).type());
        }
      }
    }
  }

  static Conversion of(ColumnVector column, DataType to, EvaluationContext context) {
    DataType from = column.type();
    if (to.is(ExtendedKind.NUMERIC) && from.isNumeric() && column instanceof LongColumn longs) {
      return toNumeric(longs, Decimals.scale(from), to);
    }
    if (to.is(ExtendedKind.NUMERIC) && from.is(ExtendedKind.MONEY)) {
      return toNumeric(MoneyCodec.cents((BytesColumn) column), MoneyCodec.SCALE, to);
    }
    UnaryOperator<Object> conversion =
        from.row() != null && to.row() != null
            ? ofFields(from, to, context)
            : ofCodecs(from, to, context.datetimeInput());
    return (row, out) ->
        BoxedValues.append(
            out, conversion.apply(Objects.requireNonNull(BoxedValues.get(column, row))));
  }

  private static Conversion toNumeric(LongColumn column, int scale, DataType to) {
    boolean rounds = to.precision() != DataType.UNBOUNDED;
    byte[] buffer = new byte[Numerics.MAX_COMPACT_BYTES];
    return (row, out) -> {
      long unscaled = column.get(row);
      if (rounds || !Numerics.isCompact(unscaled)) {
        NumericCodec.append(out, BigDecimal.valueOf(unscaled, scale));
      } else {
        out.appendBytes(buffer, 0, Numerics.encode(unscaled, scale, buffer));
      }
    };
  }

  private static UnaryOperator<Object> ofCodecs(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (from.extension() == to.extension()) {
      TypeCodec codec = TypeCodec.of(to);
      return value -> codec.fit((byte[]) value, to);
    }
    for (DataType type : List.of(to, from)) {
      UnaryOperator<Object> conversion =
          type.extension() == null ? null : TypeCodec.of(type).conversion(from, to, datetimes);
      if (conversion != null) {
        return conversion;
      }
    }
    throw Errors.cannotCast(from, to);
  }

  private static UnaryOperator<Object> ofFields(
      DataType from, DataType to, EvaluationContext context) {
    List<DataType> sources = Objects.requireNonNull(from.row()).types();
    List<DataType> targets = Objects.requireNonNull(to.row()).types();
    return value -> {
      @Nullable Object[] fields = RowCodec.fields((byte[]) value);
      for (int i = 0; i < fields.length; i++) {
        Evaluator field = new ConstantEvaluator(fields[i], sources.get(i));
        fields[i] =
            fields[i] == null
                ? null
                : new CastEvaluator(field, targets.get(i), false).value(context);
      }
      return RowCodec.box(fields, to);
    };
  }
}
