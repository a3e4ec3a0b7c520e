package io.phenixdb.jdbc.url;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;

/**
 * The values of the property {@code compatibility}. It chooses the few points on which PhenixDB's
 * own presentation differs from that of PostgreSQL's driver. SQL means the same with either value.
 */
public enum Compatibility {
  NONE,
  POSTGRESQL;

  /** The value among some properties; 08001 for an unknown one. */
  public static Compatibility of(Map<?, ?> properties) throws SQLException {
    String text =
        Objects.toString(properties.get(ConnectionProperty.COMPATIBILITY.propertyName()), "none");
    for (Compatibility each : values()) {
      if (each.name().equalsIgnoreCase(text.strip())) {
        return each;
      }
    }
    throw SqlErrors.of(
        "08001", "property compatibility is '" + text + "'; it may be none or postgresql");
  }

  /** Whether the default schema is shown as {@code public} instead of {@code main}. */
  public boolean showsPublic() {
    return this == POSTGRESQL;
  }

  /** Whether an error aborts its transaction instead of undoing only its statement. */
  public boolean abortsOnError() {
    return this == POSTGRESQL;
  }

  /**
   * Whether {@code getObject} returns pgjdbc's classes, such as {@code PGobject}, and errors have
   * pgjdbc's form.
   */
  public boolean usesPgjdbcClasses() {
    return this == POSTGRESQL;
  }

  /**
   * Whether {@code RETURN_GENERATED_KEYS} returns all columns, instead of the identity or key
   * columns.
   */
  public boolean returnsWholeRows() {
    return this == POSTGRESQL;
  }
}
