package io.phenixdb.storage.error;

import java.time.ZoneId;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A violated constraint in the words of PostgreSQL, which its clients parse. The session decides
 * whether these replace the error's own message, and whether its role may see the values.
 *
 * @param detail the second message, or null
 * @param ofStoredRows the words for a constraint that is being added to a table, or null if they
 *     are the same
 */
public record Violation(String message, @Nullable Detail detail, @Nullable Violation ofStoredRows) {
  private static final String MARK = "violation: ";

  /**
   * A message that shows values of a table.
   *
   * @param text for the time zone of a session
   * @param withoutValues for a role that may not read the table, or null
   */
  public record Detail(
      String schema, String table, Function<ZoneId, String> text, @Nullable String withoutValues) {}

  /** A violation that shows no values. */
  public static Violation of(String message) {
    return new Violation(message, null, null);
  }

  /** The form in which it travels between nodes, in the place of an error's detail. */
  public String encoded(ZoneId zone) {
    String first = MARK + message.replace('\n', ' ');
    if (detail == null) {
      return first;
    }
    String withoutValues = Objects.requireNonNullElse(detail.withoutValues(), "");
    return String.join("\n", first, withoutValues.replace('\n', ' '), detail.text().apply(zone));
  }

  /**
   * The reverse of {@link #encoded}; null for another text. Its values count as those of the
   * subject's table.
   */
  public static @Nullable Violation decoded(@Nullable String text, @Nullable ErrorSubject subject) {
    if (text == null || subject == null || !text.startsWith(MARK)) {
      return null;
    }
    String[] lines = text.substring(MARK.length()).split("\n", 3);
    return new Violation(
        lines[0],
        lines.length < 3
            ? null
            : new Detail(
                subject.schema(),
                subject.table(),
                _ -> lines[2],
                lines[1].isEmpty() ? null : lines[1]),
        null);
  }
}
