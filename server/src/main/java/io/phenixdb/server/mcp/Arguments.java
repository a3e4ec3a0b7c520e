package io.phenixdb.server.mcp;

import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The arguments of a call by their names. */
record Arguments(Map<String, Object> values) {
  private @Nullable Object value(String name) {
    return values.get(name);
  }

  String text(String name) throws SQLException {
    String text = textOrEmpty(name);
    if (text.isBlank()) {
      throw new SQLException("the argument " + name + " is missing", "22023");
    }
    return text;
  }

  String textOrEmpty(String name) {
    Object value = value(name);
    return value == null ? "" : value.toString();
  }

  boolean truth(String name) throws SQLException {
    if (value(name) instanceof Boolean truth) {
      return truth;
    }
    throw new SQLException(name + " must be true or false", "22023");
  }

  long number(String name, long otherwise) throws SQLException {
    Object value = value(name);
    if (value == null) {
      return otherwise;
    }
    if (value instanceof Number number) {
      return number.longValue();
    }
    throw new SQLException(name + " is " + value + ", it must be a number", "22023");
  }
}
