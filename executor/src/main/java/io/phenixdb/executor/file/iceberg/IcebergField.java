package io.phenixdb.executor.file.iceberg;

import io.phenixdb.storage.column.type.DataType;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A column of an Iceberg schema. Every column may hold NULL.
 *
 * @param id stays with the column when it is renamed; the elements of a list have the next one
 * @param type one that a Parquet file can have
 */
public record IcebergField(int id, String name, DataType type) {

  /** The id of a list's elements. */
  public int elementId() {
    return id + 1;
  }

  /** The element type where a row holds a list, else null. */
  private static @Nullable DataType element(DataType type) {
    return switch (type.kind()) {
      case ARRAY -> Objects.requireNonNull(type.component());
      case VECTOR -> DataType.REAL;
      default -> null;
    };
  }

  /** The type in Iceberg's words, as a JSON value. */
  Object typeJson() {
    DataType element = element(type);
    return element == null
        ? word(type)
        : JsonObjects.of(
            "type",
            "list",
            "element-id",
            (long) elementId(),
            "element",
            word(element),
            "element-required",
            false);
  }

  /** A value of the field's type in Iceberg's bytes. */
  byte[] bytes(long value) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, DATE ->
          ByteBuffer.allocate(Integer.BYTES)
              .order(ByteOrder.LITTLE_ENDIAN)
              .putInt((int) value)
              .array();
      case DECIMAL -> BigInteger.valueOf(value).toByteArray();
      default ->
          ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array();
    };
  }

  private static String word(DataType type) {
    return switch (type.kind()) {
      case BOOLEAN -> "boolean";
      case TINYINT, SMALLINT, INTEGER -> "int";
      case BIGINT -> "long";
      case REAL -> "float";
      case DOUBLE -> "double";
      case DECIMAL -> "decimal(" + type.precision() + ", " + type.scale() + ")";
      case DATE -> "date";
      case TIME -> "time";
      case TIMESTAMP -> "timestamp";
      case TIMESTAMP_TZ -> "timestamptz";
      case CHAR, VARCHAR, JSON -> "string";
      case VARBINARY -> "binary";
      case UUID -> "uuid";
      case NULL, INTERVAL_MONTH, INTERVAL_MICROS, VECTOR, ARRAY, ENUM, EXTENDED ->
          throw new IllegalArgumentException("Iceberg has no type " + type);
    };
  }
}
