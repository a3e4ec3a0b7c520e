package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.LogicalType;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.storage.column.type.DataType;

/**
 * The types that columns of Parquet files have here. Structs, maps and lists of them are JSON;
 * lists of anything else are arrays. Stateless.
 */
final class ParquetTypes {
  private static final int UNSIGNED_LONG_DIGITS = 20;

  private ParquetTypes() {}

  static DataType of(SchemaNode node) {
    return switch (node) {
      case SchemaNode.PrimitiveNode primitive -> of(primitive);
      case SchemaNode.GroupNode group when group.isList() -> {
        DataType element = of(group.getListElement());
        yield element.equals(DataType.JSON) ? DataType.JSON : DataType.array(element);
      }
      default -> DataType.JSON;
    };
  }

  /** Whether numbers are without a sign, which the library does not tell from their values. */
  static boolean isUnsigned(SchemaNode node) {
    return node instanceof SchemaNode.PrimitiveNode primitive
        && primitive.logicalType() instanceof LogicalType.IntType whole
        && !whole.isSigned();
  }

  private static DataType of(SchemaNode.PrimitiveNode node) {
    return switch (node.logicalType()) {
      case null -> physical(node);
      case LogicalType.IntType whole -> whole(whole.bitWidth(), whole.isSigned());
      case LogicalType.DecimalType decimal ->
          decimal.precision() <= DataType.MAX_DECIMAL_PRECISION
              ? DataType.decimal(decimal.precision(), decimal.scale())
              : DataType.VARCHAR;
      case LogicalType.DateType ignored -> DataType.DATE;
      case LogicalType.TimeType ignored -> DataType.TIME;
      case LogicalType.TimestampType moment ->
          moment.isAdjustedToUTC() ? DataType.TIMESTAMP_TZ : DataType.TIMESTAMP;
      case LogicalType.StringType ignored -> DataType.VARCHAR;
      case LogicalType.EnumType ignored -> DataType.VARCHAR;
      case LogicalType.JsonType ignored -> DataType.JSON;
      case LogicalType.UuidType ignored -> DataType.UUID;
      case LogicalType.Float16Type ignored -> DataType.REAL;
      case LogicalType.IntervalType ignored -> DataType.VARCHAR;
      default -> physical(node);
    };
  }

  private static DataType whole(int bits, boolean signed) {
    int needed = signed ? bits : bits + 1;
    return needed <= 8
        ? DataType.TINYINT
        : needed <= 16
            ? DataType.SMALLINT
            : needed <= 32
                ? DataType.INTEGER
                : needed <= 64 ? DataType.BIGINT : DataType.decimal(UNSIGNED_LONG_DIGITS, 0);
  }

  private static DataType physical(SchemaNode.PrimitiveNode node) {
    return switch (node.type()) {
      case BOOLEAN -> DataType.BOOLEAN;
      case INT32 -> DataType.INTEGER;
      case INT64 -> DataType.BIGINT;
      case INT96 -> DataType.TIMESTAMP;
      case FLOAT -> DataType.REAL;
      case DOUBLE -> DataType.DOUBLE;
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> DataType.VARBINARY;
    };
  }
}
