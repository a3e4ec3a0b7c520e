package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.error.SqlErrors;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns of one name, in all tables, and how they are encrypted.
 *
 * @param name in lower case
 */
record EncryptedColumn(String name, Mode mode, Type type) {
  enum Mode {
    RANDOMIZED,
    DETERMINISTIC,
    ADDITIVE
  }

  enum Type {
    TEXT,
    NUMBER,
    VECTOR,
    BYTES
  }

  /** Reads {@code name:mode[:type],...}; 08001 for anything else. */
  static Map<String, EncryptedColumn> parse(String list) throws SQLException {
    Map<String, EncryptedColumn> columns = new HashMap<>();
    for (String item : list.split(",", -1)) {
      EncryptedColumn column =
          of(
              item.strip()
                  .toUpperCase(Locale.ROOT)
                  .replace(":RANDOMISED", ":RANDOMIZED")
                  .split(":", -1));
      if (column == null || columns.put(column.name, column) != null) {
        throw SqlErrors.of(
            "08001",
            "'"
                + item
                + "' in encryptedColumns is not valid; list each column once, without its table, as"
                + " name:randomized|deterministic[:text|number|vector|bytes] or name:additive[:number|vector]");
      }
    }
    return columns;
  }

  private static @Nullable EncryptedColumn of(String[] parts) {
    if (parts.length < 2 || parts.length > 3 || !parts[0].matches("[\\p{L}_][\\p{L}\\d_]*")) {
      return null;
    }
    try {
      Mode mode = Mode.valueOf(parts[1]);
      Type type =
          parts.length == 3
              ? Type.valueOf(parts[2])
              : mode == Mode.ADDITIVE ? Type.NUMBER : Type.TEXT;
      boolean fits = mode != Mode.ADDITIVE || type == Type.NUMBER || type == Type.VECTOR;
      return fits ? new EncryptedColumn(parts[0].toLowerCase(Locale.ROOT), mode, type) : null;
    } catch (IllegalArgumentException unknown) {
      return null;
    }
  }

  /** The plaintext of a value. Equal values have equal bytes in a deterministic column. */
  byte[] encode(Object value) {
    if (type == Type.BYTES && value instanceof byte[] bytes) {
      return bytes;
    }
    if (type == Type.TEXT && value instanceof String text) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    return numbers(value).stream()
        .map(number ->
            (mode == Mode.DETERMINISTIC ? number.stripTrailingZeros() : number).toPlainString())
        .collect(Collectors.joining(","))
        .getBytes(StandardCharsets.UTF_8);
  }

  Object decode(byte[] plain) {
    if (type == Type.BYTES) {
      return plain;
    }
    String text = new String(plain, StandardCharsets.UTF_8);
    return type == Type.TEXT ? text : valueOf(PaillierCiphertext.vector(text));
  }

  /** The number, or the components of the vector, that a value is. */
  List<BigDecimal> numbers(Object value) {
    List<BigDecimal> numbers;
    if (type == Type.NUMBER && (value instanceof Number || value instanceof String)) {
      numbers = List.of(PaillierCiphertext.number(value.toString()));
    } else if (type == Type.VECTOR) {
      numbers = PaillierCiphertext.vector(vectorText(value));
    } else {
      throw new IllegalArgumentException(
          "a " + value.getClass().getSimpleName() + " is not of its type " + type);
    }
    PaillierCiphertext.scaleOf(numbers);
    return numbers;
  }

  static String vectorText(Object value) {
    if (value instanceof float[] floats) {
      return Arrays.toString(floats);
    }
    return value instanceof double[] doubles ? Arrays.toString(doubles) : value.toString();
  }

  /** A {@code BigDecimal} for a number, a {@code double[]} for a vector. */
  Object valueOf(List<BigDecimal> numbers) {
    return type == Type.VECTOR
        ? numbers.stream().mapToDouble(BigDecimal::doubleValue).toArray()
        : numbers.get(0);
  }
}
