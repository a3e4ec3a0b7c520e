package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The texts of values as PostgreSQL writes them: {@code t}, {@code {1,2}}, {@code 1 day 02:00:00},
 * {@code 1e+15}; all others are the same as those of {@link CastText}. Stateless.
 */
public final class PostgresValues {
  private PostgresValues() {}

  /** Whether its text there differs from the one of {@link CastText}. */
  public static boolean isOwn(DataType type, DatetimeOutput datetimes) {
    return switch (type.kind()) {
      case BOOLEAN, REAL, DOUBLE, INTERVAL_MONTH, INTERVAL_MICROS, ARRAY, VECTOR, EXTENDED -> true;
      case VARBINARY -> datetimes.escapesBytes();
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> datetimes.dateStyle().format() != DateStyle.Format.ISO;
      default -> false;
    };
  }

  /** The text of a row, or null. */
  public static @Nullable String text(ColumnVector column, int row, DatetimeOutput datetimes) {
    return column.isNull(row)
        ? null
        : text(column.type(), Objects.requireNonNull(BoxedValues.get(column, row)), datetimes);
  }

  /** The text of a value in layout form. */
  public static String text(DataType type, Object value, DatetimeOutput datetimes) {
    return switch (type.kind()) {
      case BOOLEAN -> (Long) value != 0 ? "t" : "f";
      case REAL -> PostgresNumbers.of(((Double) value).floatValue());
      case DOUBLE -> PostgresNumbers.of((Double) value);
      case DATE, TIMESTAMP, TIMESTAMP_TZ, INTERVAL_MONTH, INTERVAL_MICROS ->
          datetimes.text(type, (Long) value);
      case VARBINARY ->
          datetimes.escapesBytes()
              ? BinaryText.escaped((byte[]) value)
              : CastText.text(type, value, datetimes.zone());
      case ARRAY -> array(Objects.requireNonNull(type.component()), (Object[]) value, datetimes);
      case VECTOR -> vector((float[]) value, type.element() == VectorElement.BINARY);
      case EXTENDED -> TypeCodec.of(type).text((byte[]) value, type, datetimes);
      default -> CastText.text(type, value, datetimes.zone());
    };
  }

  private static String array(
      DataType component, @Nullable Object[] values, DatetimeOutput datetimes) {
    List<String> texts = new ArrayList<>();
    for (Object value : values) {
      String text = value == null ? "NULL" : text(component, value, datetimes);
      texts.add(value == null || component.component() != null ? text : quoted(text));
    }
    return "{" + String.join(",", texts) + "}";
  }

  /** The text of a vector, or of a string of bits. */
  public static String vector(float[] values, boolean bits) {
    List<String> texts = new ArrayList<>();
    for (float value : values) {
      texts.add(bits ? value == 0 ? "0" : "1" : PostgresNumbers.of(value));
    }
    return bits ? String.join("", texts) : "[" + String.join(",", texts) + "]";
  }

  /** An element of an array, in quotes where it would be read as something else without them. */
  public static String quoted(String text) {
    boolean needed = text.isEmpty() || text.equalsIgnoreCase("NULL");
    for (int i = 0; i < text.length() && !needed; i++) {
      char c = text.charAt(i);
      needed = "{},\"\\".indexOf(c) >= 0 || Character.isWhitespace(c);
    }
    return needed ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : text;
  }
}
