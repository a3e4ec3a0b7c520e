package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.parser.datetime.DateOrder;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The setting DateStyle.
 *
 * @param format how dates and timestamps are written
 * @param order how ambiguous input is read, and whether SQL and POSTGRES write the day first
 */
public record DateStyle(Format format, DateOrder order) {
  private static final Pattern SEPARATORS = Pattern.compile("[,\\s]+");

  public static final DateStyle DEFAULT = new DateStyle(Format.ISO, DateOrder.MDY);

  /** Each style by the text that a session keeps, which is read for every conversion to text. */
  private static final Map<String, DateStyle> BY_TEXT =
      Arrays.stream(Format.values())
          .flatMap(format ->
              Arrays.stream(DateOrder.values()).map(order -> new DateStyle(format, order)))
          .collect(Collectors.toUnmodifiableMap(DateStyle::toString, style -> style));

  /** The output formats. */
  public enum Format {
    ISO("ISO"),
    SQL("SQL"),
    POSTGRES("Postgres"),
    GERMAN("German");

    private final String label;

    Format(String label) {
      this.label = label;
    }
  }

  /** The style after SET with a format, an order or both; 22023 for any other value. */
  public DateStyle with(String value) {
    if (BY_TEXT.get(value) instanceof DateStyle complete) {
      return complete;
    }
    Format newFormat = format;
    DateOrder newOrder = order;
    boolean ordered = false;
    for (String part : SEPARATORS.split(value.toUpperCase(Locale.ROOT), -1)) {
      DateOrder named =
          switch (part) {
            case "YMD" -> DateOrder.YMD;
            case "DMY", "EURO", "EUROPEAN" -> DateOrder.DMY;
            case "MDY", "US", "NONEURO", "NONEUROPEAN" -> DateOrder.MDY;
            default -> null;
          };
      if (named != null) {
        newOrder = named;
        ordered = true;
      } else if (!part.isEmpty()) {
        newFormat = format(part, value);
        newOrder = newFormat == Format.GERMAN && !ordered ? DateOrder.DMY : newOrder;
      }
    }
    return new DateStyle(newFormat, newOrder);
  }

  private static Format format(String name, String value) {
    return switch (name) {
      case "ISO", "DEFAULT" -> Format.ISO;
      case "SQL" -> Format.SQL;
      case "POSTGRES", "POSTGRESQL" -> Format.POSTGRES;
      case "GERMAN" -> Format.GERMAN;
      default ->
          throw Errors.invalidArgument(
              "setting datestyle cannot be '"
                  + value
                  + "'; allowed: ISO, SQL, Postgres or German, and YMD, DMY or MDY");
    };
  }

  /** The value as SHOW prints it. */
  @Override
  public String toString() {
    return format.label + ", " + order;
  }
}
