package io.phenixdb.sqltests.equivalence;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A value in a query.
 *
 * @param literal its SQL text
 * @param java the object of the same SQL type; null for an untyped string
 */
record Value(String text, String literal, @Nullable Object java) {
  /** A value of a sample. */
  static Value of(String text, TypeSample type) {
    Object java = type.java().apply(text);
    if (!(java instanceof BigDecimal number)) {
      return new Value(text, quote(text), java);
    }
    return new Value(text, text, ofLiteral(text, number));
  }

  private static Object ofLiteral(String text, BigDecimal number) {
    int bits = text.matches("-?\\d+") ? number.toBigInteger().bitLength() : Long.SIZE;
    if (bits < Integer.SIZE) {
      return number.intValue();
    }
    return bits < Long.SIZE ? (Object) number.longValue() : number;
  }

  static String quote(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  void bind(PreparedStatement statement, int index) throws SQLException {
    if (java == null) {
      statement.setString(index, text);
    } else {
      statement.setObject(index, java);
    }
  }
}
