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
  /** A value of a sample, for a port. */
  static Value of(String text, TypeSample type, Port port) {
    Object java = type.java().apply(text);
    if (!(java instanceof BigDecimal number)) {
      return new Value(text, quote(text), java);
    }
    if (text.contains("e") && port != Port.POSTGRESQL) {
      // Here an exponent makes a DOUBLE. An exact column is rounded for such a literal, and
      // compared exactly with a parameter (docs/reference/types.md), so it gets an exact literal.
      return type.isApproximate()
          ? new Value(text, text, number.doubleValue())
          : of(number.toPlainString(), type, port);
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
