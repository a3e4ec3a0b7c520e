package io.phenixdb.arrow.format;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * The types that are announced for parameters. Stateless.
 *
 * <p>Arrow's JDBC driver forces each value into the announced type without a check: it cuts
 * numbers, and writes milliseconds into any unit. So each type here is one that this driver fills
 * without changing a value. A {@code double} that stands for another type is marked in its field's
 * metadata, which the driver sends back. Other clients send types of their own.
 */
public final class ParameterTypes {
  private static final String STANDS_FOR = "PHENIX:stands_for";

  /** A decimal of this many digits is the shortest text of its nearest double. */
  private static final int DOUBLE_DIGITS = 15;

  private ParameterTypes() {}

  /** The schema of the parameters of a statement. */
  public static Schema schema(List<DataType> types) {
    List<Field> fields = new ArrayList<>();
    for (DataType type : types) {
      fields.add(field("$" + (fields.size() + 1), type));
    }
    return new Schema(fields);
  }

  private static Field field(String name, DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, REAL -> asDouble(name, type);
      case DECIMAL ->
          type.precision() <= DOUBLE_DIGITS
              ? asDouble(name, type)
              : ArrowTypes.field(name, type, Map.of());
      case TIME -> Field.nullable(name, new ArrowType.Time(TimeUnit.MILLISECOND, 32));
      case TIMESTAMP -> Field.nullable(name, new ArrowType.Timestamp(TimeUnit.MILLISECOND, null));
      case TIMESTAMP_TZ ->
          Field.nullable(name, new ArrowType.Timestamp(TimeUnit.MILLISECOND, "UTC"));
      case NULL, UUID, VECTOR, INTERVAL_MONTH, INTERVAL_MICROS, EXTENDED ->
          Field.nullable(name, ArrowType.Utf8.INSTANCE);
      case ARRAY ->
          new Field(
              name,
              FieldType.nullable(ArrowType.List.INSTANCE),
              List.of(field("item", Objects.requireNonNull(type.component()))));
      case BOOLEAN, BIGINT, DOUBLE, CHAR, VARCHAR, JSON, ENUM, VARBINARY, DATE ->
          ArrowTypes.field(name, type, Map.of());
    };
  }

  private static Field asDouble(String name, DataType type) {
    return ArrowTypes.field(name, DataType.DOUBLE, Map.of(STANDS_FOR, type.kind().name()));
  }

  /** The number that a double of a field stands for, in the parameter's type if that holds it. */
  static Object number(double value, Field field) {
    String kind = field.getMetadata().get(STANDS_FOR);
    if (kind == null || !Double.isFinite(value)) {
      return value;
    }
    if (kind.equals(TypeKind.REAL.name())) {
      if ((float) value == value) {
        return (float) value;
      }
      return value;
    }
    if (!kind.equals(TypeKind.DECIMAL.name()) && (int) value == value) {
      return (int) value;
    }
    BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
    return exact.scale() < 0 ? exact.setScale(0) : exact;
  }
}
