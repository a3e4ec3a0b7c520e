package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.value.codec.DatetimeOutput;
import io.phenixdb.executor.value.codec.PostgresValues;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Writes the texts of {@link PostgresValues}. Strings, integers and bytes go straight to the
 * output. Stateless.
 */
final class TextForms {
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private TextForms() {}

  static ValueForm of(DataType type, DatetimeOutput datetimes) {
    ValueForm general =
        (out, column, row) ->
            out.text(Objects.requireNonNull(PostgresValues.text(column, row, datetimes)));
    return switch (type.kind()) {
      case NULL, CHAR, VARCHAR, JSON -> BinaryForms::text;

      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          (out, column, row) -> out.digits(BinaryForms.integer(column, row));
      case VARBINARY -> datetimes.escapesBytes() ? general : TextForms::hexadecimal;
      default -> general;
    };
  }

  private static void hexadecimal(ServerOutput out, ColumnVector column, int row) {
    out.text("\\x");
    byte[] value = ((BytesColumn) column).get(row);
    for (byte each : value) {
      out.int8(HEX[each >> 4 & 15]).int8(HEX[each & 15]);
    }
  }
}
