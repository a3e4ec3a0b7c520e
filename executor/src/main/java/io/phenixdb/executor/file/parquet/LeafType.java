package io.phenixdb.executor.file.parquet;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * The type that single values have in a file.
 *
 * @param lengthBytes of FIXED_LEN_BYTE_ARRAY, else 0
 */
record LeafType(DataType type, PhysicalType physical, int lengthBytes) {
  private static final int UUID_BYTES = 16;
  private static final int INT32_DECIMAL_DIGITS = 9;

  /** The type of a column's values, or of the elements of an array; 0A000 for arrays of arrays. */
  static LeafType of(DataType type) {
    return switch (type.kind()) {
      case BOOLEAN -> new LeafType(type, PhysicalType.BOOLEAN, 0);
      case TINYINT, SMALLINT, INTEGER, DATE -> new LeafType(type, PhysicalType.INT32, 0);
      case NULL, BIGINT, TIME, TIMESTAMP, TIMESTAMP_TZ -> new LeafType(type, PhysicalType.INT64, 0);
      case REAL -> new LeafType(type, PhysicalType.FLOAT, 0);
      case DOUBLE -> new LeafType(type, PhysicalType.DOUBLE, 0);
      case DECIMAL -> decimal(type);
      case CHAR, VARCHAR, JSON, VARBINARY -> new LeafType(type, PhysicalType.BYTE_ARRAY, 0);
      case UUID -> new LeafType(type, PhysicalType.FIXED_LEN_BYTE_ARRAY, UUID_BYTES);
      case INTERVAL_MONTH, INTERVAL_MICROS, VECTOR, ARRAY, ENUM, EXTENDED ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a value of type " + type + " cannot be written to a Parquet file; cast it to text");
    };
  }

  /** The smallest physical type that holds the precision, which Iceberg requires. */
  private static LeafType decimal(DataType type) {
    if (type.precision() <= INT32_DECIMAL_DIGITS) {
      return new LeafType(type, PhysicalType.INT32, 0);
    }
    if (type.precision() <= DataType.MAX_LONG_DECIMAL_PRECISION) {
      return new LeafType(type, PhysicalType.INT64, 0);
    }
    int bitsWithSign = BigInteger.TEN.pow(type.precision()).bitLength() + 1;
    return new LeafType(
        type, PhysicalType.FIXED_LEN_BYTE_ARRAY, Math.ceilDiv(bitsWithSign, Byte.SIZE));
  }

  /**
   * Writes the fields of a schema element that tell the values' meaning.
   *
   * @param id of the column, or 0
   */
  void describe(ThriftWriter out, int id) {
    Integer converted = convertedType();
    if (converted != null) {
      out.number(6, converted);
    }
    if (type.kind() == TypeKind.DECIMAL) {
      out.number(7, type.scale()).number(8, type.precision());
    }
    if (id > 0) {
      out.number(9, id);
    }
    switch (type.kind()) {
      case DECIMAL ->
          out.begin(10).begin(5).number(1, type.scale()).number(2, type.precision()).end().end();
      case CHAR, VARCHAR -> out.begin(10).begin(1).end().end();
      case JSON -> out.begin(10).begin(12).end().end();
      case DATE -> out.begin(10).begin(6).end().end();
      case TIME -> micros(out.begin(10).begin(7), false).end().end();
      case TIMESTAMP -> micros(out.begin(10).begin(8), false).end().end();
      case TIMESTAMP_TZ -> micros(out.begin(10).begin(8), true).end().end();
      case TINYINT, SMALLINT -> out.begin(10).begin(10).small(1, bits()).flag(2, true).end().end();
      case UUID -> out.begin(10).begin(14).end().end();
      default -> {}
    }
  }

  /** Whether the clock is UTC, and microseconds as the unit. */
  private static ThriftWriter micros(ThriftWriter out, boolean utc) {
    return out.flag(1, utc).begin(2).begin(2).end().end();
  }

  private int bits() {
    return type.equals(DataType.TINYINT) ? 8 : 16;
  }

  /** The older way to tell the meaning, which old readers know alone. */
  private @Nullable Integer convertedType() {
    return switch (type.kind()) {
      case CHAR, VARCHAR -> 0;
      case DECIMAL -> 5;
      case DATE -> 6;
      case TINYINT -> 15;
      case SMALLINT -> 16;
      case JSON -> 19;
      case TIMESTAMP_TZ -> 10;
      default -> null;
    };
  }
}
