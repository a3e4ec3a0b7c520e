package io.phenixdb.parser.grammar;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Finds the literals of a statement with the parser's token manager, without parsing it. The role
 * of a literal is guessed from the tokens around it. What looks like a position in ORDER BY, GROUP
 * BY or DISTINCT ON is not reported. The binder rejects a template that has a parameter for a
 * position nonetheless.
 */
public final class LiteralScanner implements GeneratedParserConstants {
  private final String sql;
  private final List<Token> tokens;
  private final List<Literal> literals = new ArrayList<>();

  /** What the lists in the open parentheses hold; the statement itself is the last. */
  private final Deque<Items> lists = new ArrayDeque<>(List.of(Items.EXPRESSIONS));

  private enum Items {
    EXPRESSIONS,
    VALUES,
    /** The rows of VALUES. */
    ROWS,
    POSITIONS
  }

  private LiteralScanner(String sql, List<Token> tokens) {
    this.sql = sql;
    this.tokens = tokens;
  }

  /**
   * The literals of a query or a modification, in order. The list is empty for other statements,
   * and for texts with parameters or with spellings that are rewritten before they are parsed.
   */
  public static List<Literal> ofStatement(String sql) {
    return scan(sql, true);
  }

  /** The literals of an expression, in order. */
  public static List<Literal> ofExpression(String sql) {
    return scan(sql, false);
  }

  private static List<Literal> scan(String sql, boolean statement) {
    GeneratedParserTokenManager lexer = new GeneratedParserTokenManager(new TextStream(sql), DQID);
    List<Token> tokens = new ArrayList<>(sql.length() / 4);
    try {
      for (Token token = lexer.getNextToken(); token.kind != EOF; token = lexer.getNextToken()) {
        if (isRewritten(token) || (statement && tokens.isEmpty() && !startsStatement(token))) {
          return List.of();
        }
        tokens.add(token);
      }
    } catch (TokenMgrError e) {
      return List.of(); // The parser reports it.
    }
    return new LiteralScanner(sql, tokens).find();
  }

  private static boolean startsStatement(Token token) {
    return switch (token.kind) {
      case SELECT, INSERT, UPDATE, DELETE, MERGE, WITH, LPAREN -> true;
      default -> false;
    };
  }

  private static boolean isRewritten(Token token) {
    for (Token comment = token.specialToken; comment != null; comment = comment.specialToken) {
      if (comment.image.indexOf("/*", 1) >= 0) {
        return true; // Comments nest.
      }
    }
    return switch (token.kind) {
      case HOOK, DOLLAR, LBRACE_D, LBRACE_T, LBRACE_TS, LBRACE_FN -> true;
      case IDENTIFIER -> token.image.indexOf('$') >= 0;
      default -> false;
    };
  }

  private int kind(int at) {
    return at < 0 || at >= tokens.size() ? EOF : tokens.get(at).kind;
  }

  private List<Literal> find() {
    for (int at = 0; at < tokens.size(); at++) {
      switch (kind(at)) {
        case LPAREN, LBRACKET -> lists.push(itemsAfter(at));
        case RPAREN, RBRACKET -> {
          if (lists.size() > 1) {
            lists.pop();
          }
        }
        case BY -> startClause(Items.POSITIONS);
        case VALUES -> startClause(Items.ROWS);
        case SELECT, ON, RETURNING, LIMIT, OFFSET, FETCH, HAVING, SET ->
            startClause(Items.EXPRESSIONS);
        case UNSIGNED_INTEGER_LITERAL -> addNumber(at, Literal.Kind.INTEGER);
        case DECIMAL_NUMERIC_LITERAL -> addNumber(at, Literal.Kind.DECIMAL);
        case APPROX_NUMERIC_LITERAL -> addNumber(at, Literal.Kind.APPROXIMATE);
        case QUOTED_STRING -> addString(at);
        default -> {}
      }
    }
    return literals;
  }

  private void startClause(Items items) {
    lists.pop();
    lists.push(items);
  }

  private Items itemsAfter(int bracket) {
    int before = kind(bracket - 1);
    boolean isItem = before == COMMA || before == LPAREN || before == BY || before == VALUES;
    if ((before == ON && kind(bracket - 2) == DISTINCT)
        || (lists.peek() == Items.POSITIONS && (isItem || isGrouping(before)))) {
      return Items.POSITIONS;
    }
    return before == IN || isComparison(before) || (isItem && lists.peek() == Items.ROWS)
        ? Items.VALUES
        : Items.EXPRESSIONS;
  }

  private static boolean isGrouping(int kind) {
    return kind == ROLLUP || kind == CUBE || kind == SETS || kind == ALL || kind == DISTINCT;
  }

  private static boolean isComparison(int kind) {
    return switch (kind) {
      case EQ, LT, GT, LE, GE, NE, NE2, LIKE, ILIKE, BETWEEN -> true;
      default -> false;
    };
  }

  private void addNumber(int at, Literal.Kind kind) {
    int before = kind(at - 1);
    String digits = tokens.get(at).image;
    if (before == LIMIT || before == OFFSET || before == FIRST || before == NEXT) {
      add(at, at, kind, Literal.Role.ROW_COUNT, digits);
    } else if (before == MINUS && isValue(at - 1, at)) {
      add(at - 1, at, kind, Literal.Role.VALUE, "-" + digits);
    } else if (lists.peek() != Items.POSITIONS
        || !(before == BY || before == COMMA || before == LPAREN || isGrouping(before))) {
      add(at, at, kind, role(at, at), digits);
    }
  }

  private void addString(int at) {
    Token token = tokens.get(at);
    String text = sql.substring(token.beginColumn + 1, token.endColumn).replace("''", "'");
    switch (kind(at - 1)) {
      case DATE -> add(at - 1, at, Literal.Kind.DATE, role(at - 1, at), text);
      case TIMESTAMP -> add(at - 1, at, Literal.Kind.TIMESTAMP, role(at - 1, at), text);
      default -> add(at, at, Literal.Kind.STRING, role(at, at), text);
    }
  }

  private void add(int first, int last, Literal.Kind kind, Literal.Role role, String text) {
    literals.add(
        new Literal(
            tokens.get(first).beginColumn, tokens.get(last).endColumn + 1, kind, role, text));
  }

  private Literal.Role role(int first, int last) {
    return isValue(first, last) ? Literal.Role.VALUE : Literal.Role.OTHER;
  }

  /** Whether some tokens are all of the right side of a comparison, or all of an item. */
  private boolean isValue(int first, int last) {
    int before = kind(first - 1);
    boolean opens =
        isComparison(before)
            || (before == AND && followsBetween(first - 1))
            || (lists.peek() == Items.VALUES && (before == LPAREN || before == COMMA));
    return opens
        && switch (kind(last + 1)) {
          case EOF,
              SEMICOLON,
              COMMA,
              RPAREN,
              AND,
              OR,
              WHERE,
              FROM,
              ORDER,
              GROUP,
              HAVING,
              LIMIT,
              OFFSET,
              FETCH,
              FOR,
              RETURNING,
              THEN,
              UNION,
              EXCEPT,
              INTERSECT,
              JOIN,
              INNER,
              LEFT,
              WHEN,
              ON,
              ESCAPE ->
              true;
          default -> false;
        };
  }

  /** Whether an AND stands behind BETWEEN and a literal. */
  private boolean followsBetween(int and) {
    int before = and - 2;
    return kind(before) == BETWEEN
        || (kind(before - 1) == BETWEEN
            && (kind(before) == MINUS || kind(before) == DATE || kind(before) == TIMESTAMP));
  }
}
