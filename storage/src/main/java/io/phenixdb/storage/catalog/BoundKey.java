package io.phenixdb.storage.catalog;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The position of a value of a partition bound in the order of its type.
 *
 * @param side -1 for MINVALUE, 1 for MAXVALUE, else 0
 * @param bytes the UTF-8 bytes of a text, one in each character
 */
record BoundKey(int side, long number, String bytes) implements Comparable<BoundKey> {
  private static final Pattern CONSTANT =
      Pattern.compile("CAST\\('(.*)' AS ([A-Z ]+)(?:\\(\\d+\\))?\\)");
  private static final Pattern MOMENT =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?: ([\\d:.]+)([+-][\\d:]+)?)?");
  private static final Comparator<BoundKey> ORDER =
      Comparator.comparingInt(BoundKey::side)
          .thenComparingLong(BoundKey::number)
          .thenComparing(BoundKey::bytes);

  /**
   * The key of a stored constant; null if only a query can compare it, as with a COLLATE clause.
   */
  static @Nullable BoundKey of(String sql) {
    Matcher constant = CONSTANT.matcher(sql);
    if (!constant.matches()) {
      return switch (sql) {
        case "MINVALUE" -> new BoundKey(-1, 0, "");
        case "MAXVALUE" -> new BoundKey(1, 0, "");
        default -> null;
      };
    }
    String text = constant.group(1).replace("''", "'");
    try {
      return switch (constant.group(2)) {
        case "TINYINT", "SMALLINT", "INTEGER", "BIGINT" ->
            new BoundKey(0, Long.parseLong(text), "");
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
