package io.phenixdb.jdbc.url;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;

/** The values of the property {@code compatibility}. */
public enum Compatibility {
  NONE,
  POSTGRESQL;

  /** The login property in which the driver sends the time zone for a PostgreSQL session. */
  public static final String SESSION_ZONE = "sessionZone";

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
}
