package io.phenixdb.parser.expression;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.UnicodeEscapes;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.parser.SqlParserUtil;

/** Reads the literals that have escapes. A malformed escape is 42601. Stateless. */
public final class EscapedLiterals {
  private EscapedLiterals() {}

  /**
   * The value of {@code U&'...'}.
   *
   * @param escape 0 for a literal without the prefix, which is returned as it is
   */
  public static SqlLiteral unicode(SqlLiteral literal, char escape) {
    if (escape == 0) {
      return literal;
    }
    SqlParserPos position = literal.getParserPosition();
    try {
      String text = UnicodeEscapes.decode(literal.getValueAs(String.class), escape, false);
      return SqlLiteral.createCharString(text, position);
    } catch (IllegalArgumentException e) {
      throw malformed(position, e);
    }
  }

  /** The value of the token {@code E'...'}. */
  public static String backslashes(String token, SqlParserPos position)
      throws SqlParserUtil.MalformedUnicodeEscape {
    try {
      return UnicodeEscapes.requirePaired(SqlParserUtil.parseCString(token));
    } catch (IllegalArgumentException e) {
      throw malformed(position, e);
    }
  }

  private static ParseError malformed(SqlParserPos position, IllegalArgumentException cause) {
    return ParseError.syntax(
        position,
        "the literal has an invalid escape: " + cause.getMessage(),
        "write the character itself, or its code in hexadecimal digits");
  }
}
