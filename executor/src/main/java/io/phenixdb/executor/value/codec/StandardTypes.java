package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The closest standard types of the extended ones, for file formats and clients that lack them. */
public final class StandardTypes {
  private static final DataType DECIMAL = DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 16);

  private StandardTypes() {}

  /** The type itself unless it is extended, or an array of an extended type. */
  public static DataType of(DataType type) {
    DataType component = type.component();
    if (component != null) {
      return DataType.array(of(component));
    } else if (type.extension() == null) {
      return type;
    } else if (type.is(ExtendedKind.INTERVAL) && !type.equals(DataType.INTERVAL_IN_WORDS)) {
      return Objects.requireNonNull(IntervalCodec.standardType(Interval.ZERO, type));
    }
    return type.equals(DataType.NUMERIC) ? DECIMAL : DataType.VARCHAR;
  }

  /** A column as its standard type. Numbers are rounded; a value that does not fit is an error. */
  public static ColumnVector converted(ColumnVector column, ZoneId zone) {
    DataType to = of(column.type());
    if (to.equals(column.type())) {
      return column;
    }
    ColumnBuilder out = new ColumnBuilder(to);
    for (int row = 0; row < column.size(); row++) {
      BoxedValues.append(out, converted(BoxedValues.get(column, row), column.type(), zone));
    }
    return out.build();
  }

  /**
   * A column as its standard type, for a file.
   *
   * @throws DatabaseException 22003 for a number that would be rounded
   */
  public static ColumnVector exactly(ColumnVector column, ZoneId zone) {
    if (column.type().parts().anyMatch(DataType.NUMERIC::equals)) {
      for (int row = 0; row < column.size(); row++) {
        requireScale(BoxedValues.get(column, row), column.type(), zone);
      }
    }
    return converted(column, zone);
  }

  private static void requireScale(@Nullable Object value, DataType type, ZoneId zone) {
    DataType component = type.component();
    if (value != null && component != null) {
      Arrays.stream((Object[]) value).forEach(each -> requireScale(each, component, zone));
    } else if (value != null && type.equals(DataType.NUMERIC)) {
      String text = ValueText.standard(type, value, zone);
      if (text.indexOf('.') >= 0
          && new BigDecimal(text).stripTrailingZeros().scale() > DECIMAL.scale()) {
        throw new DatabaseException(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
            text
                + " would be rounded, because a NUMERIC is written as "
                + DECIMAL
                + "; give it a type with a scale, or make it text");
      }
    }
  }

  private static @Nullable Object converted(@Nullable Object value, DataType type, ZoneId zone) {
    DataType component = type.component();
    if (value == null) {
      return null;
    } else if (component != null) {
      return Arrays.stream((Object[]) value)
          .map(each -> converted(each, component, zone))
          .toArray();
    }
    UnaryOperator<Object> conversion =
        of(type).isCharacter()
            ? null
            : TypeCodec.of(type).conversion(type, of(type), DatetimeInput.in(zone));
    return conversion == null
        ? ValueText.standard(type, value, zone).getBytes(StandardCharsets.UTF_8)
        : conversion.apply(value);
  }
}
