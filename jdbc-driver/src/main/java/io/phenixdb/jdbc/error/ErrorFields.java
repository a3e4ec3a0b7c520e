package io.phenixdb.jdbc.error;

import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an error as PostgreSQL's protocol has them, such as the table and the constraint.
 * It is a suppressed exception of the error, so that a server can send them on.
 */
public final class ErrorFields extends Exception {
  private static final long serialVersionUID = 1L;

  private final String encoded;

  private ErrorFields(String encoded) {
    super(encoded.replace('\0', ' '), null, false, false);
    this.encoded = encoded;
  }

  /** The text of some fields by their letters. Empty ones are left out. */
  public static String encode(Map<Character, String> fields) {
    return fields.entrySet().stream()
        .filter(field -> !field.getValue().isEmpty())
        .map(field -> field.getKey() + field.getValue().replace('\0', ' ') + '\0')
        .sorted()
        .collect(Collectors.joining());
  }

  /** The text of the fields that an error or one of its causes has, or null. */
  public static @Nullable String of(Throwable error) {
    for (Throwable each = error; each != null; each = each.getCause()) {
      for (Throwable suppressed : each.getSuppressed()) {
        if (suppressed instanceof ErrorFields fields) {
          return fields.encoded;
        }
      }
    }
    return null;
  }

  /**
   * An error with fields. Its cause is pgjdbc's exception with them, if pgjdbc is on the class
   * path.
   */
  public static SQLException error(
      @Nullable String state, String message, String encoded, @Nullable Throwable otherCause) {
    Throwable cause;
    try {
      Class<?> fields = Class.forName("org.postgresql.util.ServerErrorMessage");
      cause =
          (Throwable)
              Class.forName("org.postgresql.util.PSQLException")
                  .getConstructor(fields)
                  .newInstance(fields.getConstructor(String.class).newInstance(encoded));
    } catch (ReflectiveOperationException absent) {
      cause = otherCause;
    }
    SQLException error = SqlErrors.of(state, message, cause);
    error.addSuppressed(new ErrorFields(encoded));
    return error;
  }
}
