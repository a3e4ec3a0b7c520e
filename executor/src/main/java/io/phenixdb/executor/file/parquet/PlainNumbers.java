package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.LogicalType;
import dev.hardwood.metadata.PhysicalType;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.time.LocalDate;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored numbers of a field that become a column's numbers by a change of unit at most. All
 * others, such as infinity, take the general conversion of {@link ParquetField}. Immutable.
 */
record PlainNumbers(long least, long most, long factor, long divisor) {
  private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();
  private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();
  private static final long THOUSAND = 1000;

  private static final Map<DataType, Long> LARGEST_INTEGERS =
      Map.of(
          DataType.TINYINT, (long) Byte.MAX_VALUE,
          DataType.SMALLINT, (long) Short.MAX_VALUE,
          DataType.INTEGER, (long) Integer.MAX_VALUE,
          DataType.BIGINT, Long.MAX_VALUE);

  /**
   * Returns the plain numbers of a field, or null if it has none.
   *
   * @param own the type that the field has by itself
   * @param wanted the type of the column
   */
  static @Nullable PlainNumbers of(SchemaNode.PrimitiveNode node, DataType own, DataType wanted) {
    boolean whole = node.type() == PhysicalType.INT32 || node.type() == PhysicalType.INT64;
    if (whole
        && LARGEST_INTEGERS.containsKey(own)
        && LARGEST_INTEGERS.get(wanted) instanceof Long most) {
      boolean unsigned = node.logicalType() instanceof LogicalType.IntType type && !type.isSigned();
      return unchanged(unsigned ? 0 : -most - 1, most);
    }
    if (!own.equals(wanted) || wanted.layout() != Layout.LONG) {
      return null;
    }
    long day = DateTimes.MICROS_PER_DAY;
    return switch (node.logicalType()) {
      case null ->
          switch (node.type()) {
            case BOOLEAN -> unchanged(0, 1);
            case INT96 -> unchanged(FIRST_DAY * day, LAST_DAY * day);
            default -> null;
          };
      case LogicalType.DecimalType decimal -> {
        long most = Math.powExact(10L, decimal.precision()) - 1;
        yield unchanged(-most, most);
      }
      case LogicalType.DateType _ when whole -> unchanged(FIRST_DAY, LAST_DAY);
      case LogicalType.TimeType time when whole -> micros(0, day - 1, time.unit());
      case LogicalType.TimestampType moment when whole ->
          micros(FIRST_DAY * day, LAST_DAY * day, moment.unit());
      default -> null;
    };
  }

  private static PlainNumbers unchanged(long least, long most) {
    return new PlainNumbers(least, most, 1, 1);
  }

  /** The counts of a unit between two counts of microseconds. The ends of a long mean infinity. */
  private static PlainNumbers micros(long least, long most, LogicalType.TimeUnit unit) {
    long widest = Long.MAX_VALUE / THOUSAND - 1;
    return switch (unit) {
      case MILLIS -> new PlainNumbers(least / THOUSAND, most / THOUSAND, THOUSAND, 1);
      case MICROS -> unchanged(least, most);
      case NANOS ->
          new PlainNumbers(
              Math.max(least, -widest) * THOUSAND, Math.min(most, widest) * THOUSAND, 1, THOUSAND);
    };
  }

  /**
   * Whether some numbers are all plain and need no change of unit. It may be false for numbers near
   * the ends of a long.
   */
  boolean leavesUnchanged(long[] stored, int count) {
    if (factor != 1 || divisor != 1) {
      return false;
    }
    if (least == Long.MIN_VALUE && most == Long.MAX_VALUE) {
      return true;
    }
    long signs = 0;
    for (int i = 0; i < count; i++) {
      signs |= (stored[i] - least) | (most - stored[i]);
    }
    return signs >= 0;
  }

  boolean contains(long stored) {
    return stored >= least && stored <= most;
  }

  /**
   * Converts a number that is {@linkplain #contains plain}. A greater one gives no smaller result.
   */
  long convert(long stored) {
    return divisor == 1 ? stored * factor : Math.floorDiv(stored, divisor);
  }
}
