package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.value.CastText;
import io.phenixdb.executor.value.DatetimeOutput;
import io.phenixdb.executor.value.Decimals;
import io.phenixdb.executor.value.PostgresNumbers;
import io.phenixdb.executor.value.PostgresValues;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.batch.ArrayColumn;
import io.phenixdb.storage.batch.BytesColumn;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.VectorColumn;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.VectorElement;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The texts of values as PostgreSQL's and pgvector's types have them. Stateless. */
final class TextForms {
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private TextForms() {}

  static ValueForm of(DataType type, DatetimeOutput datetimes) {
    return switch (type.kind()) {
      case NULL, CHAR, VARCHAR, JSON -> BinaryForms::text;
      case BOOLEAN ->
          (out, column, row) -> out.int8(BinaryForms.integer(column, row) != 0 ? 't' : 'f');
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          (out, column, row) -> out.digits(BinaryForms.integer(column, row));
      case REAL ->
          (out, column, row) ->
              out.text(PostgresNumbers.of((float) BinaryForms.number(column, row)));
      case DOUBLE ->
          (out, column, row) -> out.text(PostgresNumbers.of(BinaryForms.number(column, row)));
      case DECIMAL -> (out, column, row) -> out.text(Decimals.get(column, row).toPlainString());
      case VARBINARY ->
          datetimes.escapesBytes()
              ? (out, column, row) ->
                  out.text(Objects.requireNonNull(PostgresValues.text(column, row, datetimes)))
              : TextForms::hexadecimal;
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ, INTERVAL_MONTH, INTERVAL_MICROS ->
          (out, column, row) -> out.text(datetimes.text(type, BinaryForms.integer(column, row)));
      case UUID ->
          (out, column, row) ->
              out.text(Objects.requireNonNull(CastText.text(column, row, datetimes.zone())));
      case EXTENDED ->
          (out, column, row) ->
              out.text(Objects.requireNonNull(PostgresValues.text(column, row, datetimes)));
      case ENUM -> (out, column, row) -> out.text(BinaryForms.label(column, row));
      case VECTOR ->
          type.element() == VectorElement.BINARY ? TextForms::bits : TextForms::components;
      case ARRAY -> array(Objects.requireNonNull(type.component()), datetimes);
    };
  }

  private static void hexadecimal(ServerOutput out, ColumnVector column, int row) {
    out.text("\\x");
    byte[] value = ((BytesColumn) column).get(row);
    for (byte each : value) {
      out.int8(HEX[each >> 4 & 15]).int8(HEX[each & 15]);
    }
  }

  private static void components(ServerOutput out, ColumnVector column, int row) {
    char before = '[';
    for (float value : ((VectorColumn) column).get(row)) {
      out.int8(before).text(PostgresNumbers.of(value));
      before = ',';
    }
    out.int8(']');
  }

  private static void bits(ServerOutput out, ColumnVector column, int row) {
    for (float value : ((VectorColumn) column).get(row)) {
      out.int8(value == 0 ? '0' : '1');
    }
  }

  private static ValueForm array(DataType component, DatetimeOutput datetimes) {
    ValueForm form = of(component, datetimes);
    boolean plain = component.isNumeric() || component.component() != null || isPlain(component);
    return (out, column, row) -> {
      ArrayColumn arrays = (ArrayColumn) column;
      ColumnVector elements = arrays.elements();
      out.int8('{');
      for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
        if (i > arrays.offsets()[row]) {
          out.int8(',');
        }
        if (elements.isNull(i)) {
          out.text("NULL");
        } else if (plain) {
          form.write(out, elements, i);
        } else {
          out.text(PostgresValues.quoted(text(form, elements, i)));
        }
      }
      out.int8('}');
    };
  }

  private static boolean isPlain(DataType component) {
    return switch (component.kind()) {
      case BOOLEAN, TIME, UUID -> true;
      default -> false;
    };
  }

  private static String text(ValueForm form, ColumnVector column, int row) {
    java.io.ByteArrayOutputStream bytes = new java.io.ByteArrayOutputStream();
    ServerOutput out = new ServerOutput(bytes);
    form.write(out, column, row);
    out.flush();
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
