package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.Objects;

/** The binary forms of values, as PostgreSQL's and pgvector's types send them. Stateless. */
final class BinaryForms {
  /** PostgreSQL counts from 2000-01-01. */
  static final long EPOCH_DAYS = 10_957;

  static final long EPOCH_MICROS = EPOCH_DAYS * 86_400_000_000L;
  private static final int JSONB_VERSION = 1;

  private BinaryForms() {}

  static ValueForm of(DataType type) {
    return switch (type.kind()) {
      case NULL, VARBINARY, UUID -> BinaryForms::bytes;
      case CHAR, VARCHAR -> BinaryForms::text;
      case JSON -> type.equals(DataType.JSONB) ? BinaryForms::jsonb : BinaryForms::text;
      case BOOLEAN -> (out, column, row) -> out.int8((int) integer(column, row));
      case TINYINT, SMALLINT -> (out, column, row) -> out.int16((int) integer(column, row));
      case INTEGER -> (out, column, row) -> out.int32((int) integer(column, row));
      case BIGINT, TIME -> (out, column, row) -> out.int64(integer(column, row));
      case DATE -> (out, column, row) -> out.int32(date(integer(column, row)));
      case TIMESTAMP, TIMESTAMP_TZ ->
          (out, column, row) -> out.int64(timestamp(integer(column, row)));
      case REAL ->
          (out, column, row) -> out.int32(Float.floatToIntBits((float) number(column, row)));
      case DOUBLE -> (out, column, row) -> out.int64(Double.doubleToLongBits(number(column, row)));
      case DECIMAL -> ExtendedForms::decimal;
      case EXTENDED -> ExtendedForms.binary(type);
      case INTERVAL_MONTH ->
          (out, column, row) -> out.int64(0).int32(0).int32(months(integer(column, row)));
      case INTERVAL_MICROS -> BinaryForms::dayTime;
      case ENUM -> (out, column, row) -> out.text(label(column, row));
      case VECTOR -> vector(Objects.requireNonNull(type.element()));
      case ARRAY -> array(Objects.requireNonNull(type.component()));
    };
  }

  /** PostgreSQL's infinities are the largest and the smallest number. */
  private static int date(long days) {
    if (DateTimes.isInfiniteDate(days)) {
      return days > 0 ? Integer.MAX_VALUE : Integer.MIN_VALUE;
    }
    return (int) (days - EPOCH_DAYS);
  }

  private static long timestamp(long micros) {
    if (DateTimes.isInfinite(micros)) {
      return micros > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
    }
    return DateTimes.plus(micros, -EPOCH_MICROS);
  }

  static long integer(ColumnVector column, int row) {
    return ((LongColumn) column).get(row);
  }

  static double number(ColumnVector column, int row) {
    return ((DoubleColumn) column).get(row);
  }

  static String label(ColumnVector column, int row) {
    return Objects.requireNonNull(column.type().enumeration()).text(integer(column, row));
  }

  static void bytes(ServerOutput out, ColumnVector column, int row) {
    BytesColumn values = (BytesColumn) column;
    BytesColumn dictionary = values.dictionary();
    if (dictionary != null) {
      int code = values.codes()[row];
      out.bytes(dictionary.bytes(), dictionary.start(code), dictionary.length(code));
    } else {
      out.bytes(values.bytes(), values.start(row), values.length(row));
    }
  }

  /** A text in the client's encoding. */
  static void text(ServerOutput out, ColumnVector column, int row) {
    BytesColumn values = (BytesColumn) column;
    var dictionary = values.dictionary();
    if (dictionary != null) {
      int code = values.codes()[row];
      out.utf8(dictionary.bytes(), dictionary.start(code), dictionary.length(code));
    } else {
      out.utf8(values.bytes(), values.start(row), values.length(row));
    }
  }

  private static void jsonb(ServerOutput out, ColumnVector column, int row) {
    text(out.int8(JSONB_VERSION), column, row);
  }

  private static int months(long months) {
    if (months != (int) months) {
      throw Errors.datetimeOverflow(DataType.INTERVAL_MONTH);
    }
    return (int) months;
  }

  private static void dayTime(ServerOutput out, ColumnVector column, int row) {
    long micros = integer(column, row);
    long day = 86_400_000_000L;
    out.int64(micros % day).int32((int) (micros / day)).int32(0);
  }

  private static ValueForm vector(VectorElement element) {
    return (out, column, row) -> {
      float[] values = ((VectorColumn) column).get(row);
      switch (element) {
        case FLOAT32, INT8 -> {
          out.int16(values.length).int16(0);
          for (float value : values) {
            out.int32(Float.floatToIntBits(value));
          }
        }
        case FLOAT16 -> {
          out.int16(values.length).int16(0);
          for (float value : values) {
            out.int16(Float.floatToFloat16(value));
          }
        }
        case BINARY -> bits(out, values);
      }
    };
  }

  private static void bits(ServerOutput out, float[] values) {
    out.int32(values.length);
    for (int from = 0; from < values.length; from += Byte.SIZE) {
      int packed = 0;
      for (int i = from; i < Math.min(values.length, from + Byte.SIZE); i++) {
        packed |= values[i] != 0 ? 0x80 >> i - from : 0;
      }
      out.int8(packed);
    }
  }

  private static ValueForm array(DataType component) {
    DataType innermost = component;
    for (DataType next = component; next != null; next = next.component()) {
      innermost = next;
    }
    ValueForm form = of(innermost);
    int oid = innermost.enumeration() != null ? WireType.TEXT.oid() : WireType.oid(innermost);
    return (out, column, row) -> ArrayShape.of((ArrayColumn) column, row).write(out, oid, form);
  }
}
