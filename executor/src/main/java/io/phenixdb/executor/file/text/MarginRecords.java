package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.math.BigDecimal;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of a spreadsheet's export that are no rows: units below the header, and totals
 * at the end. While a file is sampled, a record that may be one is held back, so that it has no
 * part in the types of the columns. Confined to one file.
 */
final class MarginRecords {
  private static final Pattern TOTAL =
      Pattern.compile("(?i)(grand )?(totals?|totale|sum|summe|gesamt|gesamtsumme)\\s?:?");
  private static final Pattern UNIT =
      Pattern.compile("\\[.{1,20}]|\\(\\D.{0,19}\\)|(1/)?[^\\d\\s]\\D{0,11}[23]?");
  private static final Pattern NO_UNIT = Pattern.compile("-?|\\[.{0,20}]|\\(.{0,20}\\)");

  /** Fewer rows do not show what a column holds. */
  private static final int LEAST_ROWS = 2;

  private record Held(long line, List<String> fields) {}

  private final CsvPart part;
  private final List<TypeGuess> columns;
  private @Nullable Held units;
  private @Nullable Held total;
  private long records;

  /**
   * Looks at the records of a file.
   *
   * @param columns what the fields of each column are
   */
  MarginRecords(CsvPart part, List<TypeGuess> columns) {
    this.part = part;
    this.columns = columns;
  }

  /** Whether the next record is held back; the caller adds all others to the columns. */
  boolean holds(TextRecord record) {
    if (columns.size() < 2 || record.size() > columns.size() || record.isEmpty()) {
      return false;
    }
    release(total);
    total = null;
    if (records++ == 0 && part.layout().header()) {
      Held first = held(record);
      units = first.fields().stream().allMatch(MarginRecords::mayBeUnit) ? first : null;
      return units != null;
    }
    total = beginsWithTotal(record) ? held(record) : null;
    return total != null;
  }

  private static boolean mayBeUnit(String field) {
    return UNIT.matcher(field).matches() || NO_UNIT.matcher(field).matches();
  }

  private static boolean beginsWithTotal(TextRecord record) {
    int first = 0;
    while (first < record.size() - 1 && record.length(first) == 0) {
      first++;
    }
    // The first letter spares nearly all records the pattern.
    return record.length(first) > 2
        && "TtSsGg".indexOf(record.charAt(first, 0)) >= 0
        && TOTAL.matcher(record.view(first)).matches();
  }

  private static Held held(TextRecord record) {
    return new Held(
        record.line(),
        IntStream.range(0, record.size()).mapToObj(i -> record.text(i).strip()).toList());
  }

  private void release(@Nullable Held row) {
    for (int i = 0; row != null && i < row.fields().size(); i++) {
      if (!part.layout().dialect().nullTexts().contains(row.fields().get(i))) {
        columns.get(i).add(row.fields().get(i));
      }
    }
  }

  /**
   * The file without the records that are no rows; the others join their columns.
   *
   * @param whole whether all records have been seen
   */
  CsvPart finish(boolean whole, FileOptions options) {
    SortedMap<Long, String> leftOut = new TreeMap<>();
    if (total != null && whole && records > LEAST_ROWS && isTotal(total, options)) {
      leftOut.put(total.line(), "totals");
    } else {
      release(total);
    }
    if (units != null && records > LEAST_ROWS && areUnits(units.fields())) {
      leftOut.put(units.line(), "units");
    } else {
      release(units);
    }
    return new CsvPart(part.file(), part.layout(), leftOut);
  }

  /** Whether a column of numbers has a unit, and no column of texts has a value. */
  private boolean areUnits(List<String> fields) {
    boolean any = false;
    for (int i = 0; i < fields.size(); i++) {
      TypeGuess own = new TypeGuess();
      own.add(fields.get(i));
      boolean word = own.kind() == TypeGuess.Kind.TEXT;
      if (!(word && columns.get(i).isTyped()) && !NO_UNIT.matcher(fields.get(i)).matches()) {
        return false;
      }
      any |= word && columns.get(i).isNumber();
    }
    return any;
  }

  /** Whether the word stands among numbers or dates, or a number is the sum of its column. */
  private boolean isTotal(Held record, FileOptions options) {
    List<String> fields = record.fields();
    for (int i = 0; i < fields.size(); i++) {
      boolean found =
          TOTAL.matcher(fields.get(i)).matches()
              ? columns.get(i).isTyped()
              : columns.get(i).isNumber() && isSum(record, i, options);
      if (found) {
        return true;
      }
    }
    return false;
  }

  private boolean isSum(Held record, int column, FileOptions options) {
    ValueStyle style =
        new ValueStyle(columns.get(column).tellsComma() ? ',' : '.', true, null, null);
    BigDecimal wanted = number(record.fields().get(column), style);
    BigDecimal sum = BigDecimal.ZERO;
    try (CsvReader reader = part.open(options)) {
      while (wanted.signum() != 0 && reader.next() && reader.record().line() < record.line()) {
        TextRecord row = reader.record();
        sum = column < row.size() ? sum.add(number(row.text(column), style)) : sum;
      }
    }
    return wanted.signum() != 0 && sum.compareTo(wanted) == 0;
  }

  /** Zero for what is no number. */
  private static BigDecimal number(String text, ValueStyle style) {
    try {
      return CastText.parseDecimal(style.plain(text, DataType.DOUBLE), DataType.DOUBLE);
    } catch (DatabaseException e) {
      return BigDecimal.ZERO;
    }
  }
}
