package io.phenixdb.planner.catalog.system;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.IntervalRange;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The modifier of an INTERVAL type in PostgreSQL's catalog: a mask of fields and a precision. */
final class IntervalModifier {
  private static final List<String> FIELDS =
      List.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
  private static final int[] FIELD_BITS = {2, 1, 3, 10, 11, 12};
  private static final int ALL_FIELDS = 0x7fff;
  private static final int ALL_DIGITS = 0xffff;

  private IntervalModifier() {}

  static int of(DataType type) {
    int fields = mask(IntervalRange.of(type));
    return fields == ALL_FIELDS && type.precision() == DataType.UNBOUNDED
        ? PostgresType.NO_MODIFIER
        : fields << 16 | (type.precision() & ALL_DIGITS);
  }

  private static int mask(IntervalRange range) {
    if (range.sql().isEmpty()) {
      return ALL_FIELDS;
    }
    List<String> words = List.of(range.sql().split(" ", -1));
    return IntStream.rangeClosed(FIELDS.indexOf(words.getFirst()), FIELDS.indexOf(words.getLast()))
        .map(field -> 1 << FIELD_BITS[field])
        .sum();
  }

  /** What follows the word interval in the name of a type. */
  static String text(int modifier) {
    String fields =
        Arrays.stream(IntervalRange.values())
            .filter(range -> !range.sql().isEmpty() && mask(range) == modifier >> 16)
            .map(range -> " " + range.sql().toLowerCase(Locale.ROOT))
            .findFirst()
            .orElse("");
    int digits = modifier & ALL_DIGITS;
    return digits == ALL_DIGITS ? fields : fields + "(" + digits + ")";
  }
}
