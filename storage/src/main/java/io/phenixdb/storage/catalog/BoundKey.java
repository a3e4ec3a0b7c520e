package io.phenixdb.storage.catalog;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The position of a value of a partition bound in the order of its type.
 *
 * @param side -1 for MINVALUE, 1 for MAXVALUE, else 0
 * @param bytes the UTF-8 bytes of a text, one in each character
 * @param next the key of the later columns, or null
 */
record BoundKey(int side, BigDecimal number, String bytes, @Nullable BoundKey next)
    implements Comparable<BoundKey> {
  private static final Pattern CONSTANT =
      Pattern.compile("CAST\\('(.*)' AS ([A-Z ]+)(?:\\([\\d, ]+\\)(?: WITH TIME ZONE)?)?\\)");
  private static final Pattern MOMENT =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?: ([\\d:.]+)([+-][\\d:]+)?)?");
  private static final Comparator<BoundKey> ORDER =
      Comparator.comparingInt(BoundKey::side)
          .thenComparing(BoundKey::number)
          .thenComparing(BoundKey::bytes)
          .thenComparing(BoundKey::next, Comparator.nullsFirst(Comparator.naturalOrder()));

  private BoundKey(int side, long number, String bytes) {
    this(side, BigDecimal.valueOf(number), bytes, null);
  }

  /** The key of several columns. Those after MINVALUE or MAXVALUE do not count. */
  static BoundKey joined(List<BoundKey> columns) {
    BoundKey first = columns.getFirst();
    return columns.size() == 1 || first.side != 0
        ? first
        : new BoundKey(0, first.number, first.bytes, joined(columns.subList(1, columns.size())));
  }

  static BoundKey ofHash(long modulus, long remainder) {
    return joined(List.of(new BoundKey(0, modulus, ""), new BoundKey(0, remainder, "")));
  }

  /**
   * A stored value is a cast of a string. Only a user-defined type has a qualified name behind
   * that.
   */
  static boolean hasUserType(String sql) {
    return sql.lastIndexOf('.') > sql.lastIndexOf("' AS ");
  }

  /** Whether a stored value is a modulus or a remainder, which have no cast. */
  static boolean isOfHash(String sql) {
    return sql.chars().allMatch(Character::isDigit);
  }

  /**
   * The key of a stored constant; null if only a query can compare it, as with a COLLATE clause.
   */
  static @Nullable BoundKey of(String sql) {
    Matcher constant = CONSTANT.matcher(sql);
    if (!constant.matches()) {
      return switch (sql) {
        case "MINVALUE" -> new BoundKey(-1, 0, "");
        case "MAXVALUE" -> new BoundKey(1, 0, "");
        default -> isOfHash(sql) ? new BoundKey(0, Long.parseLong(sql), "") : null;
      };
    }
    String text = constant.group(1).replace("''", "'");
    try {
      return switch (constant.group(2)) {
        case "TINYINT", "SMALLINT", "INTEGER", "BIGINT", "DECIMAL", "NUMERIC", "REAL", "DOUBLE" ->
            new BoundKey(0, new BigDecimal(text), "", null);
        case "VARCHAR", "UUID" ->
            new BoundKey(
                0,
                0,
                new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        case "DATE", "TIMESTAMP", "TIMESTAMP WITH TIME ZONE" -> ofMoment(MOMENT.matcher(text));
        default -> null;
      };
    } catch (NumberFormatException | DateTimeException otherSpelling) {
      return null;
    }
  }

  private static @Nullable BoundKey ofMoment(Matcher parts) {
    if (!parts.matches()) {
      return null;
    }
    LocalTime time = LocalTime.parse(Objects.requireNonNullElse(parts.group(2), "00:00"));
    long seconds =
        LocalDate.parse(parts.group(1))
            .toEpochSecond(time, ZoneOffset.of(Objects.requireNonNullElse(parts.group(3), "Z")));
    return new BoundKey(0, seconds * 1_000_000 + time.getNano() / 1000, "");
  }

  @Override
  public int compareTo(BoundKey other) {
    return ORDER.compare(this, other);
  }
}
