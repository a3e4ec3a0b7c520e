package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.value.xml.XmlScanner;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tokens of an XPath expression, as they are written. A name includes its prefix. */
final class PathTokens {
  /** The token behind the last one. */
  static final String END = "";

  /** A chain of more operators would not fit on the stack when it is evaluated. */
  private static final int MAX_TOKENS = 2_000;

  private static final Pattern OTHER =
      Pattern.compile(
          "(?:\\d++(?:\\.\\d*+)?|\\.\\d++)(?:[eE][-+]?\\d++)?|'[^']*+'|\"[^\"]*+\""
              + "|//|::|\\.\\.|[!<>]=|[-+*/|=<>()\\[\\].@,]");

  private final String text;
  private final List<String> tokens = new ArrayList<>();
  private int next;

  PathTokens(String text) {
    this.text = text;
    for (int at = 0; at < text.length(); ) {
      if (XmlScanner.isBlank(text.charAt(at))) {
        at++;
      } else if (tokens.size() == MAX_TOKENS) {
        throw new DatabaseException(
            SqlState.STATEMENT_TOO_COMPLEX,
            "an XPath expression has at most " + MAX_TOKENS + " names, values and operators");
      } else {
        tokens.add(text.substring(at, endOfToken(at)));
        at += tokens.getLast().length();
      }
    }
  }

  private int endOfToken(int start) {
    int end = XmlScanner.endOfName(text, start, false);
    if (end == start) {
      Matcher other = OTHER.matcher(text).region(start, text.length());
      if (!other.lookingAt()) {
        throw invalid();
      }
      return other.end();
    } else if (text.startsWith(":*", end)) {
      return end + 2;
    }
    int endOfLocal = text.startsWith(":", end) ? XmlScanner.endOfName(text, end + 1, false) : end;
    return endOfLocal > end + 1 ? endOfLocal : end;
  }

  static boolean isName(String token) {
    return XmlScanner.endOfName(token, 0, false) > 0;
  }

  static boolean isNumber(String token) {
    return !Double.isNaN(PathValues.number(token));
  }

  static boolean isLiteral(String token) {
    return token.startsWith("'") || token.startsWith("\"");
  }

  /** The value of a literal. */
  static String unquoted(String literal) {
    return literal.substring(1, literal.length() - 1);
  }

  /** The token that comes after so many others. */
  String peek(int ahead) {
    return next + ahead < tokens.size() ? tokens.get(next + ahead) : END;
  }

  String next() {
    String token = peek(0);
    next++;
    return token;
  }

  /** Moves behind a token if it comes next, and tells whether it does. */
  boolean take(String token) {
    boolean found = peek(0).equals(token);
    next += found ? 1 : 0;
    return found;
  }

  void expect(String token) {
    if (!take(token)) {
      throw invalid();
    }
  }

  DatabaseException invalid() {
    return new DatabaseException(SqlState.DATA_EXCEPTION, "invalid XPath expression: " + text);
  }
}
