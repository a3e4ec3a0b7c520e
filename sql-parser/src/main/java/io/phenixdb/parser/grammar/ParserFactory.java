package io.phenixdb.parser.grammar;

import io.phenixdb.parser.error.ParseError;
import java.util.function.UnaryOperator;
import org.apache.calcite.avatica.util.Casing;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlAbstractParserImpl;

/**
 * Runs the generated parser with our settings and turns whatever it throws into {@link ParseError}.
 */
public final class ParserFactory {

  /** The longest identifier, in characters. */
  public static final int MAX_IDENTIFIER_LENGTH = 128;

  private ParserFactory() {}

  /** What to parse a text as. */
  public enum Goal {
    /** Any statement. */
    STATEMENT,
    /** An expression. */
    EXPRESSION,
    /** A query. */
    QUERY
  }

  /**
   * Parses a whole text; {@code sql} must be within the limits that {@code PhenixParser} checks.
   *
   * @param leaves gives the node that stands for a parameter or a name in an expression
   */
  public static SqlNode parse(String sql, Goal goal, UnaryOperator<SqlNode> leaves) {
    try {
      GeneratedParser parser = create(sql);
      parser.leaves = leaves;
      parser.builtIns = BuiltInMarks.in(sql);
      return run(parser, goal);
    } catch (ParseException e) {
      throw explain(sql, goal);
    } catch (TokenMgrError e) {
      throw ErrorTranslator.lexical(e, sql);
    } catch (CalciteContextException e) {
      throw ErrorTranslator.context(e);
    } catch (CalciteException e) {
      // Calcite's check of UESCAPE knows no position.
      throw ParseError.of(
          ParseError.SYNTAX_ERROR,
          new ParseError.Place(1, 1),
          String.valueOf(e.getMessage()),
          null);
    }
  }

  private static GeneratedParser create(String sql) {
    GeneratedParser parser =
        new GeneratedParser(new GeneratedParserTokenManager(new PositionedStream(sql)));
    parser.setOriginalSql(sql);
    parser.setQuotedCasing(Casing.UNCHANGED);
    parser.setUnquotedCasing(Casing.TO_LOWER);
    parser.setIdentifierMaxLength(MAX_IDENTIFIER_LENGTH);
    parser.setConformance(PhenixConformance.INSTANCE);
    parser.switchTo(SqlAbstractParserImpl.LexicalState.DQID);
    return parser;
  }

  private static SqlNode run(GeneratedParser parser, Goal goal) throws ParseException {
    return switch (goal) {
      case STATEMENT -> parser.SqlStmtEof();
      case EXPRESSION -> parser.SqlExpressionEof();
      case QUERY -> parser.SqlQueryEof();
    };
  }

  /** Parses a text with an error again, this time recording the alternatives that fail. */
  private static ParseError explain(String sql, Goal goal) {
    GeneratedParser parser = create(sql);
    parser.recordMisses();
    try {
      run(parser, goal);
    } catch (ParseException e) {
      return ErrorTranslator.syntax(e, parser);
    }
    throw new IllegalStateException("a text parsed in the second run only");
  }
}
