package io.phenixdb.executor.value.codec;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.VectorElement;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The text of values in results, casts, files and messages. Extended types have theirs in a {@link
 * TypeCodec}. Stateless.
 *
 * <p>Where the console writes {@code true}, {@code 1.0E15}, {@code [1,2]} and {@code 1 02:00:00},
 * PostgreSQL writes {@code t}, {@code 1e+15}, {@code {1,2}} and {@code 1 day 02:00:00}.
 */
public final class ValueText {
  private ValueText() {}

  /** The text of a value in layout form. */
  public static String of(DataType type, Object value, TextOutput output) {
    boolean postgres = output.isPostgres();
    return switch (type.kind()) {
      case NULL -> "NULL";
      case BOOLEAN -> (Long) value != 0 ? (postgres ? "t" : "true") : (postgres ? "f" : "false");
      case TINYINT, SMALLINT, INTEGER, BIGINT -> value.toString();
      case REAL ->
          postgres
              ? PostgresNumbers.of(((Double) value).floatValue())
              : Float.toString(((Double) value).floatValue());
      case DOUBLE -> postgres ? PostgresNumbers.of((Double) value) : value.toString();
      case DECIMAL -> Decimals.of(value, type).toPlainString();
      case CHAR, VARCHAR, JSON -> new String((byte[]) value, StandardCharsets.UTF_8);
      case VARBINARY -> binary((byte[]) value, output);
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ, INTERVAL_MONTH, INTERVAL_MICROS ->
          output.text(type, (Long) value);
      case UUID -> uuid(ByteBuffer.wrap((byte[]) value));
      case ARRAY -> array(requireNonNull(type.component()), (Object[]) value, output);
      case VECTOR -> vector((float[]) value, type.element() == VectorElement.BINARY, postgres);
      case ENUM -> requireNonNull(type.enumeration()).text((Long) value);
      case EXTENDED -> TypeCodec.of(type).text((byte[]) value, type, output);
    };
  }

  /** The text of a row, or null. */
  public static @Nullable String of(ColumnVector column, int row, TextOutput output) {
    return column.isNull(row)
        ? null
        : of(column.type(), requireNonNull(BoxedValues.get(column, row)), output);
  }

  /** The text of a value in the console's notation. */
  public static String standard(DataType type, Object value, ZoneId zone) {
    return of(type, value, TextOutput.standard(zone));
  }

  /** The text of a row in the console's notation, or null. */
  public static @Nullable String standard(ColumnVector column, int row, ZoneId zone) {
    return of(column, row, TextOutput.standard(zone));
  }

  /**
   * The text of a row for a file, or null. It is PostgreSQL's text where the standard one would
   * read back as another interval, such as 50 hours as 2 days and 2 hours.
   */
  public static @Nullable String exact(ColumnVector column, int row, ZoneId zone) {
    String text = standard(column, row, zone);
    DataType element = column.type();
    while (element.component() != null) {
      element = element.component();
    }
    boolean exact =
        text == null
            || !element.is(ExtendedKind.INTERVAL)
            || Objects.deepEquals(
                CastText.parse(text, column.type(), zone), BoxedValues.get(column, row));
    return exact ? text : of(column, row, TextOutput.postgres(zone));
  }

  /** Whether an output may write a type in another way than {@link #standard}. */
  public static boolean differsFromStandard(DataType type, TextOutput output) {
    return switch (type.kind()) {
      case BOOLEAN, REAL, DOUBLE, INTERVAL_MONTH, INTERVAL_MICROS, ARRAY, VECTOR, EXTENDED ->
          output.isPostgres();
      case VARBINARY -> output.escapesBytes();
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> output.dateStyle().format() != DateStyle.Format.ISO;
      default -> false;
    };
  }

  private static String binary(byte[] value, TextOutput output) {
    if (output.escapesBytes()) {
      return BinaryText.escaped(value);
    }
    StringBuilder text = new StringBuilder(2 * value.length + 2);
    BinaryText.hexadecimal(value, text::appendCodePoint);
    return text.toString();
  }

  private static String uuid(ByteBuffer bytes) {
    return new UUID(bytes.getLong(), bytes.getLong()).toString();
  }

  /** The text of a vector. PostgreSQL writes one of bits as a bit string. */
  public static String vector(float[] values, boolean bits, boolean postgres) {
    if (bits && postgres) {
      StringBuilder digits = new StringBuilder(values.length);
      for (float value : values) {
        digits.append(value == 0 ? '0' : '1');
      }
      return digits.toString();
    }
    StringBuilder text = new StringBuilder(13 * values.length + 2).append('[');
    for (int i = 0; i < values.length; i++) {
      if (i > 0) {
        text.append(',');
      }
      if (postgres) {
        PostgresNumbers.append(text, values[i]);
      } else {
        text.append(values[i]);
      }
    }
    return text.append(']').toString();
  }

  private static String array(DataType component, @Nullable Object[] values, TextOutput output) {
    StringBuilder text = new StringBuilder(output.isPostgres() ? "{" : "[");
    String delimiter = String.valueOf(output.isPostgres() ? ArrayText.delimiter(component) : ',');
    for (int i = 0; i < values.length; i++) {
      text.append(i == 0 ? "" : delimiter)
          .append(values[i] instanceof Object value ? element(component, value, output) : "NULL");
    }
    return text.append(output.isPostgres() ? '}' : ']').toString();
  }

  private static String element(DataType type, Object value, TextOutput output) {
    String text = of(type, value, output);
    if (output.isPostgres()) {
      return type.component() == null && ArrayText.delimiter(type) == ',' ? quoted(text) : text;
    }
    return type.layout() == Layout.BYTES && ArrayText.needsQuotes(text)
        ? ArrayText.quote(text)
        : text;
  }

  /** An element of an array in PostgreSQL's notation, in quotes where it needs them. */
  public static String quoted(String text) {
    boolean needed = text.isEmpty() || text.equalsIgnoreCase("NULL");
    for (int i = 0; i < text.length() && !needed; i++) {
      char c = text.charAt(i);
      needed = "{},\"\\".indexOf(c) >= 0 || Character.isWhitespace(c);
    }
    return needed ? ArrayText.quote(text) : text;
  }
}
