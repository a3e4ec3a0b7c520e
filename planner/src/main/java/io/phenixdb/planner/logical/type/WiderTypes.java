package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the type that two others convert to implicitly. Stateless. */
public final class WiderTypes {
  private WiderTypes() {}

  /** The type that holds the values of both, or null. */
  public static @Nullable DataType of(DataType first, DataType second) {
    return of(first, second, false);
  }

  /** The same, but exact numbers keep their scales, and CHAR values their padding. */
  public static @Nullable DataType keepingForms(DataType first, DataType second) {
    return of(first, second, true);
  }

  private static @Nullable DataType of(DataType first, DataType second, boolean keepsForms) {
    if (first.equals(second) || second.kind() == TypeKind.NULL) {
      return first;
    }
    if (first.kind() == TypeKind.NULL) {
      return second;
    }
    if (first.component() != null && second.component() != null) {
      DataType component = of(first.component(), second.component(), keepsForms);
      return component == null ? null : DataType.array(component);
    }
    if (first.row() != null && second.row() != null) {
      return ofRows(first.row(), second.row(), keepsForms);
    }
    if (first.isNumeric() && second.isNumeric()) {
      DataType common = ofNumbers(first, second);
      return keepsForms && common.kind() == TypeKind.DECIMAL && first.scale() != second.scale()
          ? DataType.NUMERIC
          : common;
    }
    if (Casts.isText(first) && Casts.isText(second)) {
      return ofTexts(first, second, keepsForms);
    }
    if (first.kind() == second.kind() && first.extension() == second.extension()) {
      return ofOneKind(first, second);
    }
    if (Casts.isInterval(first) && Casts.isInterval(second)) {
      return DataType.INTERVAL;
    }
    return Casts.context(first, second) == CastContext.IMPLICIT
        ? unlimited(second)
        : Casts.context(second, first) == CastContext.IMPLICIT ? unlimited(first) : null;
  }

  /** PostgreSQL converts CHAR and VARCHAR both ways, so the first one decides. */
  private static DataType ofTexts(DataType first, DataType second, boolean keepsForms) {
    if (first.kind() != TypeKind.CHAR || !(keepsForms || second.kind() == TypeKind.CHAR)) {
      return DataType.VARCHAR;
    }
    return keepsForms || Math.min(first.precision(), second.precision()) == DataType.UNBOUNDED
        ? DataType.ANY_CHAR
        : DataType.character(Math.max(first.precision(), second.precision()));
  }

  private static @Nullable DataType ofOneKind(DataType first, DataType second) {
    return switch (first.kind()) {
      case ENUM -> Casts.context(first, second) == null ? null : first;
      case VECTOR ->
          first.precision() == second.precision()
              ? DataType.vector(first.precision(), VectorElement.FLOAT32)
              : null;
      case JSON -> DataType.JSON;
      default -> unlimited(first);
    };
  }

  private static DataType unlimited(DataType type) {
    return switch (type.kind()) {
      case TIME -> DataType.TIME;
      case TIMESTAMP -> DataType.TIMESTAMP;
      case TIMESTAMP_TZ -> DataType.TIMESTAMP_TZ;
      case CHAR, VARCHAR -> DataType.VARCHAR;
      case VARBINARY -> DataType.VARBINARY;
      case EXTENDED -> DataType.of(Objects.requireNonNull(type.extension()));
      default -> type;
    };
  }

  private static @Nullable DataType ofRows(RowType first, RowType second, boolean keepsForms) {
    if (first.fields().size() != second.fields().size()) {
      return null;
    }
    List<RowType.Field> fields = new ArrayList<>();
    for (int i = 0; i < first.fields().size(); i++) {
      DataType common = of(first.fields().get(i).type(), second.fields().get(i).type(), keepsForms);
      if (common == null) {
        return null;
      }
      fields.add(new RowType.Field(first.fields().get(i).name(), common));
    }
    return DataType.of(RowType.of(fields));
  }

  private static DataType ofNumbers(DataType first, DataType second) {
    if (first.layout() == Layout.DOUBLE || second.layout() == Layout.DOUBLE) {
      return DataType.DOUBLE;
    }
    if (Casts.isInteger(first) && Casts.isInteger(second)) {
      return first.kind().compareTo(second.kind()) >= 0 ? first : second;
    }
    if (first.kind() == TypeKind.EXTENDED || second.kind() == TypeKind.EXTENDED) {
      return DataType.NUMERIC;
    }
    int scale = Math.max(first.scale(), second.scale());
    int whole =
        Math.max(
            asDecimal(first).precision() - first.scale(),
            asDecimal(second).precision() - second.scale());
    return DataType.decimal(Math.min(whole + scale, DataType.MAX_DECIMAL_PRECISION), scale);
  }

  /** The DECIMAL that holds the values of an integer type; any other type as it is. */
  public static DataType asDecimal(DataType type) {
    return switch (type.kind()) {
      case TINYINT -> DataType.decimal(3, 0);
      case SMALLINT -> DataType.decimal(5, 0);
      case INTEGER -> DataType.decimal(10, 0);
      case BIGINT -> DataType.decimal(19, 0);
      default -> type;
    };
  }
}
