package io.phenixdb.arrow.format;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.arrow.flight.sql.FlightSqlColumnMetadata;
import org.apache.arrow.vector.dictionary.DictionaryProvider;
import org.apache.arrow.vector.types.DateUnit;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.IntervalUnit;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;

/** Maps SQL types to Arrow's types and back. Stateless. */
public final class ArrowTypes {
  private static final String EXTENSION = "ARROW:extension:name";
  private static final TimeUnit MICROS = TimeUnit.MICROSECOND;

  private ArrowTypes() {}

  /** The schema of a result, with the column metadata that Flight SQL defines. */
  public static Schema schema(List<ResultColumn> columns) {
    List<Field> fields = new ArrayList<>();
    for (ResultColumn column : columns) {
      DataType type = column.type();
      FlightSqlColumnMetadata.Builder metadata =
          new FlightSqlColumnMetadata.Builder()
              .typeName(type.toString())
              .schemaName(column.schema())
              .tableName(column.table())
              .isAutoIncrement(column.autoIncrement());
      if (type.precision() != DataType.UNBOUNDED) {
        metadata.precision(type.precision()).scale(type.isNumeric() ? type.scale() : 0);
      }
      fields.add(field(column.label(), type, metadata.build().getMetadataMap()));
    }
    return new Schema(fields);
  }

  static Field field(String name, DataType type, Map<String, String> given) {
    Map<String, String> metadata = new HashMap<>(given);
    if (type.kind() == TypeKind.UUID || type.kind() == TypeKind.JSON) {
      metadata.put(EXTENSION, type.kind() == TypeKind.UUID ? "arrow.uuid" : "arrow.json");
      metadata.put("ARROW:extension:metadata", "");
    }
    DataType element = type.kind() == TypeKind.VECTOR ? DataType.REAL : type.component();
    return new Field(
        name,
        new FieldType(true, arrowType(type), null, metadata),
        element == null ? List.of() : List.of(field("item", element, Map.of())));
  }

  private static ArrowType arrowType(DataType type) {
    ArrowType interval = new ArrowType.Interval(IntervalUnit.MONTH_DAY_NANO);
    return switch (type.kind()) {
      case NULL -> ArrowType.Null.INSTANCE;
      case BOOLEAN -> ArrowType.Bool.INSTANCE;
      case TINYINT -> new ArrowType.Int(8, true);
      case SMALLINT -> new ArrowType.Int(16, true);
      case INTEGER -> new ArrowType.Int(32, true);
      case BIGINT -> new ArrowType.Int(64, true);
      case REAL -> new ArrowType.FloatingPoint(FloatingPointPrecision.SINGLE);
      case DOUBLE -> new ArrowType.FloatingPoint(FloatingPointPrecision.DOUBLE);
      case DECIMAL -> new ArrowType.Decimal(type.precision(), type.scale(), 128);
      case CHAR, VARCHAR, JSON, ENUM -> ArrowType.Utf8.INSTANCE;
      case VARBINARY -> ArrowType.Binary.INSTANCE;
      case DATE -> new ArrowType.Date(DateUnit.DAY);
      case TIME -> new ArrowType.Time(MICROS, 64);
      case TIMESTAMP -> new ArrowType.Timestamp(MICROS, null);
      case TIMESTAMP_TZ -> new ArrowType.Timestamp(MICROS, "UTC");
      case INTERVAL_MONTH, INTERVAL_MICROS -> interval;
      case UUID -> new ArrowType.FixedSizeBinary(16);
      case ARRAY -> ArrowType.List.INSTANCE;
      case VECTOR -> new ArrowType.FixedSizeList(type.precision());
      case EXTENDED -> type.is(ExtendedKind.INTERVAL) ? interval : ArrowType.Utf8.INSTANCE;
    };
  }

  /** The type of a column that is created for a field; 0A000 if there is none. */
  public static DataType sqlType(Field field, DictionaryProvider dictionaries) {
    if (field.getDictionary() != null) {
      return sqlType(
          dictionaries.lookup(field.getDictionary().getId()).getVector().getField(), dictionaries);
    }
    String extension = field.getMetadata().getOrDefault(EXTENSION, "");
    return switch (field.getType()) {
      case ArrowType.Bool _ -> DataType.BOOLEAN;
      case ArrowType.Int type -> integer(type.getBitWidth() * (type.getIsSigned() ? 1 : 2));
      case ArrowType.FloatingPoint type ->
          type.getPrecision() == FloatingPointPrecision.DOUBLE ? DataType.DOUBLE : DataType.REAL;
      case ArrowType.Decimal type -> DataType.numeric(type.getPrecision(), type.getScale());
      case ArrowType.Null _, ArrowType.Utf8 _, ArrowType.LargeUtf8 _ ->
          extension.equals("arrow.json") ? DataType.JSON : DataType.VARCHAR;
      case ArrowType.Binary _, ArrowType.LargeBinary _, ArrowType.FixedSizeBinary _ ->
          extension.equals("arrow.uuid") ? DataType.UUID : DataType.VARBINARY;
      case ArrowType.Date _ -> DataType.DATE;
      case ArrowType.Time _ -> DataType.TIME;
      case ArrowType.Timestamp type ->
          type.getTimezone() == null ? DataType.TIMESTAMP : DataType.TIMESTAMP_TZ;
      case ArrowType.Interval _, ArrowType.Duration _ -> DataType.INTERVAL;
      case ArrowType.FixedSizeList type when element(field, dictionaries).equals(DataType.REAL) ->
          DataType.vector(type.getListSize(), VectorElement.FLOAT32);
      case ArrowType.List _, ArrowType.LargeList _, ArrowType.FixedSizeList _ ->
          DataType.array(element(field, dictionaries));
      default -> throw unsupported(field);
    };
  }

  private static DataType element(Field list, DictionaryProvider dictionaries) {
    return sqlType(list.getChildren().getFirst(), dictionaries);
  }

  private static DataType integer(int bits) {
    return switch (bits) {
      case 8 -> DataType.TINYINT;
      case 16 -> DataType.SMALLINT;
      case 32 -> DataType.INTEGER;
      case 64 -> DataType.BIGINT;
      default -> DataType.decimal(20, 0);
    };
  }

  static DatabaseException unsupported(Field field) {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "field \""
            + field.getName()
            + "\" has the Arrow type "
            + field.getType()
            + ", which has no SQL type");
  }
}
