package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import org.jspecify.annotations.Nullable;

/**
 * The type and concurrency of a statement's result sets. Updatable ones are always scrollable, and
 * none is sensitive.
 *
 * @param warning that it is another kind than was asked for, or null
 */
record ResultSetKind(int type, @Nullable SQLWarning warning) {

  /** The kind for a type and a concurrency; 22023 when they are no constants of theirs. */
  static ResultSetKind of(int type, int concurrency) throws SQLException {
    if (concurrency != ResultSet.CONCUR_READ_ONLY && concurrency != ResultSet.CONCUR_UPDATABLE) {
      throw SqlErrors.of("22023", concurrency + " is no concurrency of a result set");
    }
    boolean scrolls = concurrency == ResultSet.CONCUR_UPDATABLE;
    return switch (type) {
      case ResultSet.TYPE_FORWARD_ONLY ->
          new ResultSetKind(scrolls ? ResultSet.TYPE_SCROLL_INSENSITIVE : type, null);
      case ResultSet.TYPE_SCROLL_INSENSITIVE -> new ResultSetKind(type, null);
      case ResultSet.TYPE_SCROLL_SENSITIVE ->
          new ResultSetKind(
              ResultSet.TYPE_SCROLL_INSENSITIVE,
              new SQLWarning(
                  "result sets do not show later changes of others: this one is scroll-insensitive",
                  "01000"));
      default -> throw SqlErrors.of("22023", type + " is no type of a result set");
    };
  }
}
