package io.phenixdb.planner.validate;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Types of PostgreSQL that there are not, and what takes their place. */
final class MissingTypes {
  private static final Pattern NAMED =
      Pattern.compile("(?:Unknown identifier '|No match found for function signature )(\\w+)");

  private MissingTypes() {}

  /**
   * What is missing.
   *
   * @param hint what to use instead
   */
  record Missing(String message, String hint) {}

  /** The type that an error of Calcite is about, or null. */
  static @Nullable Missing in(String message) {
    Matcher name = NAMED.matcher(message);
    if (!name.lookingAt()) {
      return null;
    }
    String type = name.group(1).toLowerCase(Locale.ROOT);
    String hint =
        switch (type) {
          case "inet", "cidr", "macaddr", "macaddr8", "xml" -> "use VARCHAR";
          case "money" -> "use NUMERIC(19, 2)";
          case "int4range", "int8range", "numrange", "daterange", "tsrange", "tstzrange" ->
              "use two columns, for where it begins and where it ends";
          case "ts_rewrite" -> "combine queries with ||, && and !!";
          case "point", "box", "circle", "polygon", "lseg" -> "use columns of type DOUBLE";
          default -> null;
        };
    return hint == null ? null : new Missing(type + " is not supported", hint);
  }
}
