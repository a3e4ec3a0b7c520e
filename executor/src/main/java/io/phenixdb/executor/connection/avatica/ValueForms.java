package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.IntervalStyle;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.jdbc.value.IntervalForm;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.wire.DriverFormat;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Converts the values that the driver cannot read in the engine's layout to the forms that {@link
 * ValueKind} describes. Confined to the session.
 */
record ValueForms(Session session, DriverFormat format) {
  private static final int LONG_DIGITS = 18;

  /** The kind in which the driver gets the values of a type. */
  ValueKind kind(DataType type) {
    if (format == DriverFormat.TEXTS && (converts(type) || type.isCharacter())) {
      return ValueKind.VARCHAR;
    }
    return switch (type.kind()) {
      case NULL -> ValueKind.NULL;
      case BOOLEAN -> ValueKind.BOOLEAN;
      case TINYINT -> ValueKind.TINYINT;
      case SMALLINT -> ValueKind.SMALLINT;
      case INTEGER -> ValueKind.INTEGER;
      case BIGINT -> ValueKind.BIGINT;
      case REAL -> ValueKind.REAL;
      case DOUBLE -> ValueKind.DOUBLE;
      case DECIMAL -> ValueKind.DECIMAL;
      case CHAR -> ValueKind.CHAR;
      case VARCHAR, ENUM -> ValueKind.VARCHAR;
      case VARBINARY -> ValueKind.VARBINARY;
      case DATE -> ValueKind.DATE;
      case TIME -> ValueKind.TIME;
      case TIMESTAMP -> ValueKind.TIMESTAMP;
      case TIMESTAMP_TZ -> ValueKind.TIMESTAMP_TZ;
      case INTERVAL_MONTH, INTERVAL_MICROS -> ValueKind.INTERVAL;
      case UUID -> ValueKind.UUID;
      case JSON -> ValueKind.JSON;
      case ARRAY -> ValueKind.ARRAY;
      case VECTOR -> ValueKind.VECTOR;
      case EXTENDED ->
          type.is(ExtendedKind.INTERVAL) && !type.equals(DataType.INTERVAL_IN_WORDS)
              ? ValueKind.INTERVAL
              : type.isNumeric() ? ValueKind.NUMERIC : ValueKind.VARCHAR;
    };
  }

  /** Whether the driver needs the values of a type in another form. */
  boolean converts(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, CHAR, VARCHAR, VARBINARY -> false;
      case INTERVAL_MONTH, INTERVAL_MICROS, ENUM, EXTENDED -> true;
      case ARRAY ->
          format == DriverFormat.TEXTS || converts(Objects.requireNonNull(type.component()));
      default -> format == DriverFormat.TEXTS;
    };
  }

  Batch convert(Batch batch) {
    ColumnVector[] columns = new ColumnVector[batch.width()];
    for (int i = 0; i < columns.length; i++) {
      ColumnVector column = batch.column(i);
      columns[i] = converts(column.type()) ? convert(column) : column;
    }
    return Batch.of(batch.size(), columns);
  }

  /** A column whose type needs a conversion, in the driver's form. */
  ColumnVector convert(ColumnVector column) {
    ValueKind kind = kind(column.type());
    if (kind == ValueKind.ARRAY && column instanceof ArrayColumn arrays) {
      ColumnVector elements = convert(arrays.elements());
      return new ArrayColumn(
          DataType.array(elements.type()),
          elements,
          arrays.offsets(),
          arrays.nulls(),
          arrays.size());
    }
    TextOutput output =
        kind == ValueKind.NUMERIC
            ? TextOutput.postgres(session.zone())
            : new TextOutput(
                session.zone(),
                DateStyle.DEFAULT,
                IntervalStyle.of(session.option(SettingDefinition.INTERVAL_STYLE)),
                false);
    ColumnBuilder out = new ColumnBuilder(DataType.VARBINARY, column.size());
    for (int row = 0; row < column.size(); row++) {
      if (column.isNull(row)) {
        out.appendNull();
      } else {
        byte[] value =
            switch (kind) {
              case INTERVAL ->
                  interval(IntervalCodec.get(column, row), column.type(), output.intervalStyle());
              case NUMERIC -> number(NumericCodec.get(column, row));
              default -> bytes(Objects.requireNonNull(ValueText.of(column, row, output)));
            };
        out.appendBytes(value, 0, value.length);
      }
    }
    return out.build();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private byte[] number(Number number) {
    if (format == DriverFormat.CURRENT
        && number instanceof BigDecimal finite
        && finite.precision() <= LONG_DIGITS) {
      return ByteBuffer.allocate(1 + Integer.BYTES + Long.BYTES)
          .put((byte) 0)
          .putInt(finite.scale())
          .putLong(finite.scaleByPowerOfTen(finite.scale()).longValue())
          .array();
    }
    return bytes(Numerics.text(number));
  }

  private byte[] interval(Interval interval, DataType type, IntervalStyle style) {
    DataType standard =
        type.extension() == null ? type : IntervalCodec.standardType(interval, type);
    IntervalForm form =
        standard == null
            ? IntervalForm.TEXT
            : standard.kind() == TypeKind.INTERVAL_MONTH
                ? IntervalForm.MONTHS
                : IntervalForm.MICROS;
    if (format == DriverFormat.CURRENT && style == IntervalStyle.POSTGRES) {
      return ByteBuffer.allocate(1 + 2 * Integer.BYTES + Long.BYTES)
          .put((byte) (form.ordinal() + IntervalForm.FIELDS))
          .putInt(interval.months())
          .putInt(interval.days())
          .putLong(interval.micros())
          .array();
    }
    byte[] text = bytes(style.text(interval));
    return ByteBuffer.allocate(1 + Long.BYTES + text.length)
        .put((byte) form.ordinal())
        .putLong(form == IntervalForm.MICROS ? interval.dayTimeMicros() : interval.months())
        .put(text)
        .array();
  }
}
