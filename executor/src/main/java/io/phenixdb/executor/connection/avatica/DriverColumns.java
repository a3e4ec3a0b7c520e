package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.StandardTypes;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.IntervalForm;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;

/**
 * Converts columns of extended types to the forms that {@link ValueKind} describes.
 *
 * @param extended whether the driver knows NUMERIC and INTERVAL
 */
record DriverColumns(Session session, boolean extended) implements ValueForms {
  @Override
  public ColumnType parameter(DataType type) {
    return ColumnTypes.of(type, extended);
  }

  @Override
  public ResultColumns columns(String catalog, List<ResultColumn> columns) {
    return ColumnTypes.columns(catalog, columns, column -> ColumnTypes.of(column.type(), extended));
  }

  /** The kind that a driver gets for an extended type. */
  static ValueKind kind(DataType type) {
    if (type.is(ExtendedKind.INTERVAL) && !type.equals(DataType.INTERVAL_IN_WORDS)) {
      return ValueKind.INTERVAL;
    }
    return type.isNumeric() ? ValueKind.NUMERIC : ValueKind.VARCHAR;
  }

  @Override
  public boolean converts(DataType type) {
    return type.component() != null ? converts(type.component()) : type.extension() != null;
  }

  @Override
  public ColumnVector convert(ColumnVector column) {
    return extended ? of(column, session.zone()) : StandardTypes.converted(column, session.zone());
  }

  /** A column that needs a conversion, for a driver that knows NUMERIC and INTERVAL. */
  private static ColumnVector of(ColumnVector column, ZoneId zone) {
    if (column instanceof ArrayColumn arrays) {
      ColumnVector elements = of(arrays.elements(), zone);
      return new ArrayColumn(
          DataType.array(elements.type()),
          elements,
          arrays.offsets(),
          arrays.nulls(),
          arrays.size());
    }
    boolean interval = kind(column.type()) == ValueKind.INTERVAL;
    ColumnBuilder out = new ColumnBuilder(DataType.VARBINARY, column.size());
    for (int row = 0; row < column.size(); row++) {
      String text = ValueText.standard(column, row, zone);
      if (text == null) {
        out.appendNull();
      } else if (interval) {
        BoxedValues.append(out, interval(IntervalCodec.get(column, row), column.type(), text));
      } else {
        out.appendString(text);
      }
    }
    return out.build();
  }

  private static byte[] interval(Interval interval, DataType type, String text) {
    DataType standard = IntervalCodec.standardType(interval, type);
    IntervalForm form =
        standard == null
            ? IntervalForm.TEXT
            : standard.kind() == TypeKind.INTERVAL_MONTH
                ? IntervalForm.MONTHS
                : IntervalForm.MICROS;
    return ByteBuffer.allocate(1 + Long.BYTES + text.length())
        .put((byte) form.ordinal())
        .putLong(form == IntervalForm.MICROS ? interval.dayTimeMicros() : interval.months())
        .put(text.getBytes(StandardCharsets.US_ASCII))
        .array();
  }
}
