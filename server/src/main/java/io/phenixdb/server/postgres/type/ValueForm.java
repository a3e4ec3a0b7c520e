package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.value.codec.BinaryText;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.Objects;

/** Writes the values of a column in one of the two forms that clients ask for. Stateless. */
@FunctionalInterface
public interface ValueForm {

  /** Writes the value of a row, which is not NULL, without its length. */
  void write(ServerOutput out, ColumnVector column, int row);

  /**
   * How the values of a type are written.
   *
   * @param datetimes how dates and times are shown as text
   */
  static ValueForm of(DataType type, boolean binary, TextOutput datetimes) {
    if (binary) {
      return BinaryForms.of(type);
    }
    ValueForm general =
        (out, column, row) ->
            out.text(Objects.requireNonNull(ValueText.of(column, row, datetimes)));
    // Strings, integers and bytes go to the buffer without an intermediate string.
    return switch (type.kind()) {
      case NULL, CHAR, VARCHAR, JSON -> BinaryForms::text;
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          (out, column, row) -> out.digits(BinaryForms.integer(column, row));
      case VARBINARY ->
          datetimes.escapesBytes()
              ? general
              : (out, column, row) ->
                  BinaryText.hexadecimal(((BytesColumn) column).get(row), out::int8);
      default -> general;
    };
  }

  /** Writes a value with its length before it, or what stands for NULL. */
  default void writeValue(ServerOutput out, ColumnVector column, int row) {
    if (column.isNull(row)) {
      out.int32(-1);
      return;
    }
    int from = out.beginValue();
    write(out, column, row);
    out.endValue(from);
  }

  /** The binary form of arrays whose elements have a type and a form. */
  static ValueForm ofArrays(int elementOid, ValueForm element) {
    return (out, column, row) ->
        ArrayShape.of((ArrayColumn) column, row).write(out, elementOid, element);
  }
}
