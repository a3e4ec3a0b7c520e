package io.phenixdb.parser;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.StatementEnds;
import io.phenixdb.parser.text.TextPositions;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Splits a text into statements, refuses quotes and comments that are not closed, and bounds size
 * and nesting before the recursive parser sees the text. O(length), no recursion.
 */
final class StatementScanner {

  /** A statement's text, where it begins, and its deepest nesting of brackets. */
  record Piece(String text, int offset, int firstLine, int firstColumn, int nesting) {}

  /** The deepest nesting of brackets and CASE expressions. */
  static final int MAX_DEPTH = 10_000;

  /** The longest number. Reading one takes time that is quadratic in its length. */
  static final int MAX_DIGITS = 1_000;

  /** The most tokens of a statement: parsing and planning one takes some hundred bytes of heap. */
  static final long MAX_TOKENS = Runtime.getRuntime().maxMemory() / 1_024;

  /** So many constants and commas in the rows of VALUES take the memory of one other token. */
  private static final int CHEAP_TOKENS = 8;

  private final String sql;
  private final SqlTokens token;
  private final TextPositions positions;
  private final List<Piece> pieces = new ArrayList<>();
  private int depth;
  private int deepest;
  private long weight;
  private boolean inValues;
  private int pieceOffset = -1;

  private StatementScanner(String sql) {
    this.sql = sql;
    this.token = new SqlTokens(sql);
    this.positions = new TextPositions(sql);
  }

  /** Returns the statements between semicolons that hold more than blanks and comments. */
  static List<Piece> split(String sql) {
    StatementScanner scanner = new StatementScanner(sql);
    scanner.run();
    return scanner.pieces;
  }

  /**
   * Checks quotes, comments and nesting of a text that is one statement, and returns its nesting.
   */
  static int check(String sql) {
    return split(sql).stream().mapToInt(Piece::nesting).max().orElse(0);
  }

  private void run() {
    StatementEnds ends = new StatementEnds();
    while (token.next()) {
      requireClosed();
      if (ends.at(token)) {
        endPiece();
      } else if (!token.isBlank() || sql.startsWith("/*+", token.start())) {
        pieceOffset = pieceOffset < 0 ? token.start() : pieceOffset;
        checkLimits();
      }
    }
    endPiece();
  }

  private void endPiece() {
    if (pieceOffset >= 0) {
      String text = sql.substring(pieceOffset, token.start()).stripTrailing();
      SqlParserPos start = positions.of(pieceOffset);
      pieces.add(new Piece(text, pieceOffset, start.getLineNum(), start.getColumnNum(), deepest));
    }
    pieceOffset = -1;
    depth = 0;
    deepest = 0;
    weight = 0;
    inValues = false;
  }

  private void requireClosed() {
    String opening = token.unclosed();
    if (opening.isEmpty()) {
      return;
    }
    throw switch (token.kind()) {
      case COMMENT -> error(ParseError.SYNTAX_ERROR, "the comment is not closed", "end it with */");
      case NAME ->
          error(ParseError.SYNTAX_ERROR, "the quoted name is not closed", "end it with \"");
      default ->
          error(
              ParseError.SYNTAX_ERROR,
              "the string literal is not closed",
              "end it with " + (opening.startsWith("$") ? opening : "'"));
    };
  }

  private void checkLimits() {
    inValues |= token.is("VALUES");
    boolean cheap =
        inValues
            && depth == 1
            && (token.is(',')
                || token.kind() == SqlTokens.Kind.NUMBER
                || token.kind() == SqlTokens.Kind.STRING);
    weight += cheap ? 1 : CHEAP_TOKENS;
    if (weight > MAX_TOKENS * CHEAP_TOKENS) {
      throw error(
          ParseError.TOO_LONG,
          "the statement has more tokens than the limit for this heap",
          "split it, load data with COPY, or give the JVM more heap (-Xmx)");
    }
    if (token.kind() == SqlTokens.Kind.NUMBER && token.end() - token.start() > MAX_DIGITS) {
      throw error(
          ParseError.TOO_LONG,
          "the number has more than " + MAX_DIGITS + " digits",
          "write it as a string and cast it to NUMERIC");
    }
    if (token.is('(') || token.is('[') || token.is('{') || token.is("CASE")) {
      deepest = Math.max(deepest, ++depth);
    } else if (token.is(')') || token.is(']') || token.is('}') || token.is("END")) {
      depth = Math.max(0, depth - 1);
    }
    if (depth > MAX_DEPTH) {
      throw error(
          ParseError.TOO_COMPLEX,
          "the statement is nested deeper than " + MAX_DEPTH + " levels",
          "use fewer parentheses, or WITH to name parts of a query");
    }
  }

  private ParseError error(String sqlState, String sentence, String hint) {
    return ParseError.of(
        sqlState, ParseError.Place.of(positions.of(token.start())), sentence, hint);
  }
}
