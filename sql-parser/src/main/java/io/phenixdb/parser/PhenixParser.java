package io.phenixdb.parser;

import io.phenixdb.parser.dml.CopyStatement;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.parser.error.DeepStack;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.expression.BitwiseAnd;
import io.phenixdb.parser.expression.JsonPrecedence;
import io.phenixdb.parser.grammar.ParserFactory;
import io.phenixdb.parser.grammar.ParserFactory.Goal;
import io.phenixdb.parser.tree.Statement;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;

/**
 * Turns SQL text into syntax trees.
 *
 * <p>Unquoted names fold to lower case; {@code "} quotes names; {@code ?} is a parameter. A text of
 * at most {@value #MAX_LENGTH_BYTES} bytes and a bounded nesting is accepted; everything else is a
 * {@link ParseError}. Stateless, safe for use by many threads.
 */
public final class PhenixParser {

  /** The longest text, in bytes of UTF-8. */
  public static final int MAX_LENGTH_BYTES = 256 << 20;

  /** From this nesting of brackets on, the stack of an ordinary thread may not suffice. */
  private static final int DEEP_NESTING = 100;

  private PhenixParser() {}

  /** Parses one statement; a semicolon may follow it, and the rows of a COPY FROM STDIN. */
  public static SqlNode parseStatement(String sql) {
    return parseStatement(sql, SqlNode.class::cast);
  }

  /**
   * Parses one statement and replaces the parameters in its expressions.
   *
   * @param parameters gives the node that stands for a parameter
   */
  public static SqlNode parseStatement(String sql, Function<SqlDynamicParam, SqlNode> parameters) {
    return parseReplacing(
        sql,
        leaf -> leaf instanceof SqlDynamicParam parameter ? parameters.apply(parameter) : leaf);
  }

  /**
   * Parses one statement and replaces the parameters and names in its expressions.
   *
   * @param leaves gives the node that stands for a parameter or a name
   */
  public static SqlNode parseReplacing(String sql, UnaryOperator<SqlNode> leaves) {
    checkLength(sql);
    CopyText copy = CopyText.of(sql);
    return copy == null
        ? parseOne(sql, leaves)
        : ((CopyStatement) parseOne(copy.statement(), leaves)).withData(copy.data());
  }

  private static SqlNode parseOne(String text, UnaryOperator<SqlNode> leaves) {
    Statement foreign = PostgresObjects.find(text);
    if (foreign != null) {
      return foreign;
    }
    String sql =
        JdbcEscapes.resolved(PostgresSpellings.normalized(StorageProperties.removedFrom(text)));
    List<StatementScanner.Piece> pieces = StatementScanner.split(sql);
    if (pieces.isEmpty()) {
      throw ParseError.of(
          ParseError.SYNTAX_ERROR,
          new ParseError.Place(1, 1),
          "the text holds no statement",
          "write one, for example SELECT 1");
    }
    if (pieces.size() > 1) {
      StatementScanner.Piece second = pieces.get(1);
      throw ParseError.of(
          ParseError.SYNTAX_ERROR,
          new ParseError.Place(second.firstLine(), second.firstColumn()),
          "the text holds more than one statement",
          "run them one by one");
    }
    StatementScanner.Piece only = pieces.getFirst();
    // Leading blanks and comments stay, so that positions count from the beginning of the text.
    String statement = sql.substring(0, only.offset() + only.text().length());
    return parse(statement, Goal.STATEMENT, leaves, only.nesting());
  }

  /** How many levels a syntax tree has. */
  public static int depth(SqlNode tree) {
    return TreeDepth.depth(tree);
  }

  /** Parses an expression, for example the condition of a CHECK. */
  public static SqlNode parseExpression(String sql) {
    checkLength(sql);
    int nesting = StatementScanner.check(sql);
    requireText(sql, "an expression");
    return parse(sql, Goal.EXPRESSION, SqlNode.class::cast, nesting);
  }

  /** Parses the name of a type. */
  public static SqlDataTypeSpec parseType(String sql) {
    return ((SqlCall) parseExpression("CAST(NULL AS " + sql + ")")).operand(1);
  }

  /** Parses a query, for example the text of a view. */
  public static SqlNode parseQuery(String sql) {
    checkLength(sql);
    int nesting = StatementScanner.check(sql);
    requireText(sql, "a query");
    return parse(sql, Goal.QUERY, SqlNode.class::cast, nesting);
  }

  private static SqlNode parse(String sql, Goal goal, UnaryOperator<SqlNode> leaves, int nesting) {
    Supplier<SqlNode> parsing = () -> ParserFactory.parse(sql, goal, leaves);
    try {
      return TreeDepth.check(nesting < DEEP_NESTING ? parsing.get() : onDeepStack(parsing));
    } catch (StackOverflowError e) {
      throw ParseError.of(
          ParseError.TOO_COMPLEX,
          new ParseError.Place(1, 1),
          "the statement is nested too deeply",
          "split long chains of operators");
    }
  }

  /** Parses on another thread, with this thread's precedences and cancellation. */
  private static SqlNode onDeepStack(Supplier<SqlNode> parsing) {
    boolean tightAnd = BitwiseAnd.isTight();
    boolean tightJson = JsonPrecedence.isTight();
    Runnable cancellation = CancelPoint.current();
    return DeepStack.run(() ->
        CancelPoint.during(
            cancellation,
            () -> BitwiseAnd.parsing(tightAnd, () -> JsonPrecedence.parsing(tightJson, parsing))));
  }

  private static void requireText(String sql, String what) {
    if (sql.isBlank()) {
      throw ParseError.unexpected(new ParseError.Place(1, 1), "", List.of(what), null);
    }
  }

  private static void checkLength(String sql) {
    if (3L * sql.length() > MAX_LENGTH_BYTES && utf8Length(sql) > MAX_LENGTH_BYTES) {
      throw ParseError.of(
          ParseError.TOO_LONG,
          new ParseError.Place(1, 1),
          "the text is longer than " + MAX_LENGTH_BYTES + " bytes",
          "split it, use parameters, or load data with COPY");
    }
  }

  private static long utf8Length(String sql) {
    if (sql.length() > MAX_LENGTH_BYTES) {
      return sql.length();
    }
    long length = 0;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      length += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return length;
  }
}
