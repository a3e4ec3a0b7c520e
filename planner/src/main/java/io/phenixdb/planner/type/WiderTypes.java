package io.phenixdb.planner.type;

import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.Layout;
import io.phenixdb.storage.type.TypeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds a type that holds the values of two others. Stateless. */
public final class WiderTypes {
  private static final List<DataType> MOMENTS =
      List.of(DataType.DATE, DataType.TIMESTAMP, DataType.TIMESTAMP_TZ);
  private static final int INTEGER_DIGITS = 10;
  private static final int BIGINT_DIGITS = 19;

  private WiderTypes() {}

  /** The type for two types of numbers, moments or texts, or arrays of such; else null. */
  public static @Nullable DataType of(DataType first, DataType second) {
    if (first.equals(second)) {
      return first;
    }
    if (first.component() != null && second.component() != null) {
      DataType component = of(first.component(), second.component());
      return component == null ? null : DataType.array(component);
    }
    if (first.isNumeric() && second.isNumeric()) {
      return ofNumbers(first, second);
    }
    if (moment(first) >= 0 && moment(second) >= 0) {
      return MOMENTS.get(Math.max(moment(first), moment(second)));
    }
    return isText(first) && isText(second) ? DataType.VARCHAR : null;
  }

  private static DataType ofNumbers(DataType first, DataType second) {
    if (first.layout() == Layout.DOUBLE || second.layout() == Layout.DOUBLE) {
      return DataType.DOUBLE;
    }
    if (first.kind() != TypeKind.DECIMAL && second.kind() != TypeKind.DECIMAL) {
      return first.kind().compareTo(second.kind()) >= 0 ? first : second;
    }
    int scale = Math.max(first.scale(), second.scale());
    int whole = Math.max(wholeDigits(first), wholeDigits(second));
    return DataType.decimal(Math.min(whole + scale, DataType.MAX_DECIMAL_PRECISION), scale);
  }

  private static int wholeDigits(DataType type) {
    return switch (type.kind()) {
      case DECIMAL -> type.precision() - type.scale();
      case BIGINT -> BIGINT_DIGITS;
      default -> INTEGER_DIGITS;
    };
  }

  private static int moment(DataType type) {
    return MOMENTS.stream().map(DataType::kind).toList().indexOf(type.kind());
  }

  private static boolean isText(DataType type) {
    return type.kind() == TypeKind.CHAR || type.kind() == TypeKind.VARCHAR;
  }
}
