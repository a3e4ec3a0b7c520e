package io.phenixdb.executor.function.cast;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneOffset;

/** Conversions of JSONB values to numbers and truth values. */
final class JsonConversions {
  private JsonConversions() {}

  /**
   * JSON's null becomes NULL, and a number becomes an integer as a decimal does. A value of another
   * kind than the type raises 22023.
   */
  static Conversion toScalar(BytesColumn json, DataType to) {
    boolean whole = NumericCasts.isInteger(to.kind());
    return (row, out) -> {
      String text = json.string(row);
      if (text.equals("null")) {
        out.appendNull();
      } else if (!fits(text, to)) {
        throw Errors.invalidArgument("a JSON " + kind(text) + " cannot be cast to " + to);
      } else if (whole) {
        out.appendLong(NumberConversions.rounded(CastText.parseDecimal(text, to), to));
      } else {
        BoxedValues.append(out, CastText.parse(text, to, ZoneOffset.UTC));
      }
    };
  }

  /** Unlike PostgreSQL, this takes the numbers 0 and 1 as truth values. */
  private static boolean fits(String json, DataType to) {
    return to.kind() == TypeKind.BOOLEAN
        ? kind(json).equals("boolean") || json.equals("0") || json.equals("1")
        : kind(json).equals("number");
  }

  private static String kind(String json) {
    return switch (json.charAt(0)) {
      case '{' -> "object";
      case '[' -> "array";
      case '"' -> "string";
      case 't', 'f' -> "boolean";
      default -> "number";
    };
  }
}
