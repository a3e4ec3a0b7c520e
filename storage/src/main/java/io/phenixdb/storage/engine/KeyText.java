package io.phenixdb.storage.engine;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ServiceLoader;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lists the values of a key for messages. Their texts come from the {@link ValuePrinter}; intervals
 * are given in words. Stateless.
 */
public final class KeyText {
  private static final int MAX_CHARACTERS = 80;
  static final ValuePrinter PRINTER =
      ServiceLoader.load(ValuePrinter.class, KeyText.class.getClassLoader())
          .findFirst()
          .orElse(KeyText::unformatted);

  private KeyText() {}

  /** The values of a row in parentheses. */
  public static String of(ColumnVector[] columns, int row) {
    StringJoiner values = new StringJoiner(", ", "(", ")");
    for (ColumnVector column : columns) {
      String text = of(column, row);
      values.add(
          text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...");
    }
    return values.toString();
  }

  private static String of(ColumnVector column, int row) {
    if (column.isNull(row)) {
      return "NULL";
    }
    return switch (column.type().kind()) {
      case ARRAY -> of((ArrayColumn) column, row);
      case VECTOR -> column.type().toString();
      case INTERVAL_MONTH -> ((LongColumn) column).get(row) + " months";
      case INTERVAL_MICROS -> seconds(((LongColumn) column).get(row));
      default ->
          column.type().is(ExtendedKind.INTERVAL)
              ? words(Interval.decode(((BytesColumn) column).get(row)))
              : printed(column, row);
    };
  }

  private static String of(ArrayColumn column, int row) {
    return IntStream.range(column.offsets()[row], column.offsets()[row + 1])
        .limit(MAX_CHARACTERS)
        .mapToObj(element -> of(column.elements(), element))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String words(Interval interval) {
    return interval.months() + " months " + interval.days() + " days " + seconds(interval.micros());
  }

  private static String seconds(long micros) {
    return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " seconds";
  }

  private static String printed(ColumnVector column, int row) {
    return printed(column, row, () -> PRINTER.text(column, row));
  }

  /** The text of a value as PostgreSQL's messages have it. */
  static String postgres(ColumnVector column, int row, ZoneId zone) {
    return column.isNull(row)
        ? "null"
        : printed(column, row, () -> PRINTER.postgresText(column, row, zone));
  }

  private static String printed(ColumnVector column, int row, Supplier<String> text) {
    try {
      return text.get();
    } catch (DateTimeException | DatabaseException unknown) {
      // Out of range, or a label that is newer than the rows: the violation is reported anyway.
      return unformatted(column, row);
    }
  }

  private static String unformatted(ColumnVector column, int row) {
    return switch (column) {
      case LongColumn longs -> Long.toString(longs.get(row));
      case BytesColumn texts when column.type().isCharacter() -> texts.string(row);
      default -> "a value of " + column.type();
    };
  }
}
