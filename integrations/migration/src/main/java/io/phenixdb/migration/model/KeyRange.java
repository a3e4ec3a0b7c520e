package io.phenixdb.migration.model;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table whose first key column is in a range. Integers and UUIDs are taken as
 * numbers.
 *
 * @param from inclusive; null for no bound
 * @param to exclusive; null for no bound
 */
public record KeyRange(@Nullable BigInteger from, @Nullable BigInteger to) {
  public static final KeyRange ALL = new KeyRange(null, null);

  /** The column by which a table can be split, or null. */
  public static @Nullable Column column(Table table) {
    Column first = table.hasKey() ? table.columns().get(table.identifying()[0]) : null;
    ValueKind kind = first == null ? null : first.type().kind();
    return kind == ValueKind.INTEGER || kind == ValueKind.UUID ? first : null;
  }

  /** The number that a value of such a column stands for. */
  public static BigInteger number(Column column, String value) {
    return column.type().kind() == ValueKind.UUID
        ? new BigInteger(value.replace("-", ""), 16)
        : new BigInteger(value);
  }

  /** Ranges that cover all keys, and divide those from min to max evenly. */
  public static List<KeyRange> split(BigInteger min, BigInteger max, long parts) {
    BigInteger width = max.subtract(min).divide(BigInteger.valueOf(parts)).add(BigInteger.ONE);
    List<KeyRange> ranges = new ArrayList<>();
    BigInteger from = null;
    for (BigInteger to = min.add(width); to.compareTo(max) <= 0; to = to.add(width)) {
      ranges.add(new KeyRange(from, to));
      from = to;
    }
    ranges.add(new KeyRange(from, null));
    return ranges;
  }

  public boolean contains(Table table, Row row) {
    Column column = column(table);
    if (column == null) {
      return true;
    }
    BigInteger key = number(column, row.text(table.identifying()[0]));
    return (from == null || from.compareTo(key) <= 0) && (to == null || key.compareTo(to) < 0);
  }

  /** The {@code WHERE} clause for the source, with a leading space, or nothing. */
  public String where(Table table, UnaryOperator<String> quote) {
    Column column = column(table);
    List<String> conditions = new ArrayList<>();
    if (column != null && from != null) {
      conditions.add(quote.apply(column.sourceName()) + " >= " + literal(column, from));
    }
    if (column != null && to != null) {
      conditions.add(quote.apply(column.sourceName()) + " < " + literal(column, to));
    }
    return conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions);
  }

  private static String literal(Column column, BigInteger bound) {
    return column.type().kind() == ValueKind.UUID
        ? String.format(Locale.ROOT, "'%032x'", bound)
        : bound.toString();
  }
}
