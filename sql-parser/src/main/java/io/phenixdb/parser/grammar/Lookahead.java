package io.phenixdb.parser.grammar;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.parser.tree.Identifiers;
import java.util.Locale;
import org.apache.calcite.sql.parser.SqlAbstractParserImpl;

/** Semantic lookahead for the generated parser, where the kinds of a few tokens do not suffice. */
abstract class Lookahead extends SqlAbstractParserImpl implements GeneratedParserConstants {
  private static final boolean[] NON_RESERVED = nonReserved();

  /** Returns the token {@code index} places ahead, 1 being the next. */
  abstract Token getToken(int index);

  private int kind(int index) {
    CancelPoint.check();
    return getToken(index).kind;
  }

  /**
   * Returns whether the next token is a word that the lexer knows and that is a name nevertheless.
   */
  boolean nonReservedWordAhead() {
    return NON_RESERVED[kind(1)];
  }

  private static boolean[] nonReserved() {
    boolean[] nonReserved = new boolean[tokenImage.length];
    for (int kind = 0; kind < tokenImage.length; kind++) {
      String image = tokenImage[kind];
      nonReserved[kind] =
          image.length() > 2
              && Character.isLetter(image.charAt(1))
              && image.startsWith("\"")
              && !Identifiers.RESERVED_WORDS.contains(image.substring(1, image.length() - 1));
    }
    return nonReserved;
  }

  /**
   * Returns whether a column comes next that can be nothing else: an identifier or a qualified name
   * before an operator or the end of an expression. Keywords in a qualified name become
   * identifiers, which the parser then need not look up.
   */
  boolean columnAhead() {
    int last = 1;
    while (isName(kind(last)) && kind(last + 1) == DOT) {
      last += 2;
    }
    boolean named = last == 1 ? isIdentifier(kind(1)) : isName(kind(last));
    if (!named || !followsColumn(kind(last + 1))) {
      return false;
    }
    for (int part = 1; part <= last; part += 2) {
      if (NON_RESERVED[kind(part)]) {
        getToken(part).kind = IDENTIFIER;
      }
    }
    return true;
  }

  private static boolean isIdentifier(int kind) {
    return kind == IDENTIFIER || kind == QUOTED_IDENTIFIER;
  }

  private static boolean isName(int kind) {
    return isIdentifier(kind) || NON_RESERVED[kind];
  }

  private static boolean followsColumn(int kind) {
    return switch (kind) {
      case EOF, COMMA, RPAREN, EQ, NE, NE2, LT, LE, GT, GE, PLUS, MINUS, STAR, SLASH -> true;
      case AND, OR, IS, IN, AS, FROM, WHERE, JOIN, INNER, LEFT, GROUP, ORDER, ASC, DESC -> true;
      default -> false;
    };
  }

  /** Returns whether a plain literal stands some tokens ahead, as a whole item of a list. */
  boolean literalItemAhead(int index) {
    boolean negative = getToken(index).kind == MINUS;
    Token literal = getToken(negative ? index + 1 : index);
    boolean plain =
        switch (literal.kind) {
          case UNSIGNED_INTEGER_LITERAL, DECIMAL_NUMERIC_LITERAL, APPROX_NUMERIC_LITERAL -> true;
          case QUOTED_STRING, NULL, TRUE, FALSE -> !negative;
          default -> false;
        };
    int next = plain ? kind(negative ? index + 2 : index + 1) : EOF;
    return next == COMMA || next == RPAREN;
  }

  /** Returns whether a join continues here with one more table. */
  boolean joinAhead() {
    return switch (kind(1)) {
      case JOIN, INNER, LEFT, RIGHT, FULL, CROSS, NATURAL -> true;
      default -> false;
    };
  }

  /**
   * Returns whether a non-reserved word begins a clause here, so that it is no alias of the table
   * before it.
   */
  boolean tableClauseAhead() {
    return switch (kind(1)) {
      case QUALIFY, MATCH_CONDITION -> true;
      case ASOF -> kind(2) == JOIN;
      case AS -> asOfSystemTimeAhead();
      default -> false;
    };
  }

  /** Returns whether AS OF SYSTEM TIME comes next, and no alias. */
  boolean asOfSystemTimeAhead() {
    return kind(1) == AS && kind(2) == OF && kind(3) == SYSTEM && kind(4) == TIME;
  }

  /** Returns whether a non-reserved word begins a part of a window specification here. */
  boolean windowPartAhead() {
    return switch (kind(1)) {
      case PARTITION -> kind(2) == BY;
      case ROWS, RANGE, GROUPS -> kind(2) != RPAREN;
      case ALLOW, DISALLOW -> kind(2) == PARTIAL;
      default -> false;
    };
  }

  /** Returns whether an INTERVAL without a unit behind its text begins here. */
  boolean intervalTextAhead() {
    return kind(1) == INTERVAL
        && kind(2) == QUOTED_STRING
        && switch (kind(3)) {
          case YEAR, YEARS, QUARTER, QUARTERS, MONTH, MONTHS, WEEK, WEEKS -> false;
          case DAY, DAYS, HOUR, HOURS, MINUTE, MINUTES, SECOND, SECONDS -> false;
          case MILLISECOND, MICROSECOND, NANOSECOND -> false;
          default -> true;
        };
  }

  /** Returns whether a type's name stands before a text, as in {@code varchar(3) '...'}. */
  boolean typedTextAhead() {
    return TypedTexts.follow(this);
  }

  /** Returns whether the brackets ahead belong to a type, as in {@code INT[]} or {@code INT[3]}. */
  boolean arrayBracketsAhead() {
    return kind(1) == LBRACKET
        && (kind(2) == RBRACKET || (kind(2) == UNSIGNED_INTEGER_LITERAL && kind(3) == RBRACKET));
  }

  /** Returns whether names of columns with their types, perhaps behind an alias, follow a call. */
  boolean recordColumnsAhead() {
    int next = kind(1) == AS ? 2 : 1;
    next += kind(next) == LPAREN ? 0 : 1;
    return getToken(0).kind == RPAREN
        && (kind(1) == AS || next == 2)
        && kind(next) == LPAREN
        && switch (kind(next + 2)) {
          case COMMA, RPAREN, DOT, EOF -> false;
          default -> kind(next + 1) != LPAREN;
        };
  }

  /** Returns whether a test of a normal form follows IS. */
  boolean normalizedAhead() {
    int next = kind(1) == NOT ? 2 : 1;
    return kind(next) == NORMALIZED || kind(next + 1) == NORMALIZED;
  }

  /** Whether a predicate on a vertex or an edge comes next, from its IS on. */
  boolean elementTestAhead() {
    return kind(1) == IS
        && switch (getToken(kind(2) == NOT ? 3 : 2).image.toUpperCase(Locale.ROOT)) {
          case "LABELED", "SOURCE", "DESTINATION", "DIRECTED" -> true;
          default -> false;
        };
  }

  /** Whether an action of ALTER TABLE comes next that takes one name. */
  boolean namedActionAhead() {
    return switch ((getToken(1).image + " " + getToken(2).image).toUpperCase(Locale.ROOT)) {
      case "SET SCHEMA",
          "VALIDATE CONSTRAINT",
          "ALTER CONSTRAINT",
          "ENABLE TRIGGER",
          "ENABLE ALWAYS",
          "ENABLE REPLICA",
          "DISABLE TRIGGER" ->
          true;
      default -> false;
    };
  }

  /** Whether an action of ALTER TABLE comes next that is about its parents or its type. */
  boolean lineageActionAhead() {
    return kind(1) == OF
        || kind(1) == NOT
        || getToken(kind(1) == NO ? 2 : 1).image.equalsIgnoreCase("INHERIT");
  }

  /** Whether a clause about how PostgreSQL stores the rows comes next. */
  boolean storageClauseAhead() {
    return switch (kind(1)) {
      case WITH -> kind(2) == LPAREN;
      case WITHOUT -> getToken(2).image.equalsIgnoreCase("OIDS");
      case USING -> true;
      default -> wordAhead("TABLESPACE");
    };
  }

  /** Returns whether a column named EXCLUDE, not an exclusion constraint, comes next. */
  boolean excludeColumnAhead() {
    return kind(1) == EXCLUDE && kind(2) != USING && kind(2) != LPAREN;
  }

  /** Returns whether a table function with a syntax of its own is called here. */
  boolean tableFunctionAhead(String function) {
    int name = kind(1) == LATERAL ? 2 : 1;
    return kind(name + 1) == LPAREN
        && kind(name) != QUOTED_IDENTIFIER
        && getToken(name).image.equalsIgnoreCase(function);
  }

  /** Returns whether an XML function comes next, in the syntax of SQL/XML. */
  boolean xmlCallAhead() {
    if (kind(1) != IDENTIFIER || kind(2) != LPAREN) {
      return false;
    }
    return switch (getToken(1).image.toUpperCase(Locale.ROOT)) {
      case "XMLELEMENT", "XMLPI" -> kind(3) == NAME;
      case "XMLPARSE", "XMLSERIALIZE" -> getToken(3).image.matches("(?i)document|content");
      case "XMLFOREST" -> kind(3) != QUOTED_STRING || kind(4) != COMMA;
      case "XMLEXISTS" -> true;
      default -> false;
    };
  }

  /** Returns whether a list in brackets or a map in braces begins at a token. */
  boolean optionListAhead(int index) {
    return kind(index) == LBRACKET || kind(index) == LBRACE;
  }

  /** Returns whether a list or an option comes next that is no ordinary argument. */
  boolean optionAhead() {
    return optionListAhead(1)
        || ((kind(2) == EQ || kind(2) == NAMED_ARGUMENT_ASSIGNMENT)
            && (optionListAhead(3) || kind(3) == ON || (kind(1) == NULL && kind(2) != EQ)));
  }

  /** Returns whether AS and a reserved word, which is a name there, come next. */
  boolean reservedLabelAhead() {
    return kind(1) == AS
        && Identifiers.RESERVED_WORDS.contains(getToken(2).image.toUpperCase(Locale.ROOT));
  }

  /** Returns whether a value of the session stands in the place of a table. */
  boolean sessionValueAhead() {
    return switch (kind(1)) {
      case CURRENT_CATALOG, CURRENT_DATE, CURRENT_ROLE, CURRENT_SCHEMA, CURRENT_USER -> true;
      case CURRENT_TIMESTAMP, LOCALTIMESTAMP, SESSION_USER -> true;
      default -> false;
    };
  }

  /** Returns whether LATERAL stands before a function's name here. */
  boolean lateralFunctionAhead() {
    return kind(1) == LATERAL
        && (kind(3) == LPAREN || kind(3) == DOT)
        && switch (kind(2)) {
          case UNNEST, TABLE, LPAREN -> false;
          default -> true;
        };
  }

  /** Returns whether a statement that changes rows begins at a token. */
  boolean modificationAhead(int index) {
    return switch (kind(index)) {
      case INSERT -> kind(index + 1) == INTO;
      case DELETE -> kind(index + 1) == FROM;
      case UPDATE, MERGE -> kind(index + 1) != RPAREN && kind(index + 1) != DOT;
      default -> false;
    };
  }

  /** Returns whether a row of a VALUES list begins at a token. */
  boolean rowAhead(int index) {
    return switch (kind(index)) {
      case LPAREN,
          UNSIGNED_INTEGER_LITERAL,
          DECIMAL_NUMERIC_LITERAL,
          APPROX_NUMERIC_LITERAL,
          QUOTED_STRING,
          HOOK,
          NULL,
          TRUE,
          FALSE,
          CAST,
          CASE ->
          true;
      case ROW -> kind(index + 1) == LPAREN;
      default -> false;
    };
  }

  /** Returns whether the element pattern ahead is a parenthesised path, not a node. */
  boolean pathGroupAhead() {
    return switch (kind(2)) {
      case LPAREN, MINUS, LAMBDA, TILDE, LT, EUCLIDEAN_OPERATOR -> true;
      case WALK, TRAIL, ACYCLIC, SIMPLE -> kind(3) == LPAREN || isPathWord(kind(3));
      default -> kind(3) == EQ;
    };
  }

  private static boolean isPathWord(int kind) {
    return kind == PATH;
  }

  /**
   * Returns whether the next token is a word, in any case and without quotes, that is no token of
   * its own.
   */
  boolean wordAhead(String word) {
    return getToken(1).kind != QUOTED_IDENTIFIER && getToken(1).image.equalsIgnoreCase(word);
  }

  /**
   * Returns whether a statement about a foreign server, user mapping or foreign table comes next.
   */
  boolean foreignStatementAhead() {
    if (kind(1) != CREATE && kind(1) != ALTER && kind(1) != DROP) {
      return kind(1) == IMPORT;
    }
    // A role may be called mapping.
    return kind(2) == SERVER
        || kind(2) == FOREIGN
        || (kind(2) == USER
            && getToken(3).image.equalsIgnoreCase("MAPPING")
            && (kind(4) == FOR || kind(4) == IF));
  }

  /** Returns whether a word comes next that is no name itself, since another name follows it. */
  boolean wordBeforeName(String word) {
    int next = kind(2);
    return wordAhead(word) && next != DOT && next != SEMICOLON && next != EOF && next != LPAREN;
  }

  /**
   * Returns whether TEMPORARY or TEMP, perhaps behind GLOBAL or LOCAL, and a kind of object come
   * next.
   */
  boolean temporaryAhead(int object) {
    int word = kind(1) == GLOBAL || kind(1) == LOCAL ? 2 : 1;
    return kind(word + 1) == object
        && kind(word) != QUOTED_IDENTIFIER
        && (kind(word) == TEMPORARY || getToken(word).image.equalsIgnoreCase("TEMP"));
  }

  /** Returns whether a parameter of PREPARE, {@code $1} and so on, comes next. */
  boolean numberedParameterAhead() {
    return getToken(1).image.matches("(\"?)\\$[1-9][0-9]{0,3}\\1");
  }

  /** Returns whether the select list that would begin here has no items. */
  boolean emptySelectListAhead() {
    return switch (kind(1)) {
      case FROM, WHERE, UNION, INTERSECT, EXCEPT, RPAREN, SEMICOLON, EOF -> true;
      default -> false;
    };
  }

  /** Returns whether VARIADIC comes next and is no column of that name. */
  boolean variadicAhead() {
    return wordAhead("VARIADIC")
        && switch (kind(2)) {
          case ARRAY,
              ARRAY_AGG,
              COALESCE,
              CASE,
              NULL,
              CAST,
              QUOTED_STRING,
              IDENTIFIER,
              QUOTED_IDENTIFIER,
              HOOK,
              LPAREN ->
              true;
          default -> false;
        };
  }

  /** Returns whether FOR UPDATE or its kin comes next. */
  boolean lockAhead() {
    return kind(1) == FOR
        && (kind(2) == UPDATE
            || kind(2) == NO
            || kind(2) == KEY
            || getToken(2).image.equalsIgnoreCase("SHARE"));
  }

  /** Returns whether ALL stands for a whole list here, not before one. */
  boolean allAloneAhead() {
    return kind(1) == ALL
        && switch (kind(2)) {
          case EOF, RPAREN, COMMA, HAVING, WINDOW, QUALIFY, ORDER, LIMIT, OFFSET, FETCH -> true;
          case UNION, INTERSECT, EXCEPT, FOR, ON, RETURNING -> true;
          default -> false;
        };
  }

  /** Returns whether a query begins here. */
  boolean queryAhead() {
    return switch (kind(1)) {
      case SELECT, WITH, TABLE, LPAREN, FROM -> true;
      case VALUES -> rowAhead(2);
      default -> false;
    };
  }

  /** Returns whether a list of column names, not a query in parentheses, begins here. */
  boolean columnListAhead() {
    return kind(1) == LPAREN
        && switch (kind(2)) {
          case SELECT, WITH, TABLE, LPAREN, FROM -> false;
          case VALUES -> !rowAhead(3);
          default -> true;
        };
  }

  /** Returns whether an element pattern begins with its variable. */
  boolean elementVariableAhead() {
    return switch (kind(1)) {
      case IS, COLON, WHERE, RPAREN, RBRACKET -> false;
      case COST ->
          switch (kind(2)) {
            case IS, COLON, WHERE, RPAREN, RBRACKET, COST -> true;
            default -> false;
          };
      default -> true;
    };
  }

  /** Returns whether an operator class, not a direction, follows a column of an index. */
  boolean operatorClassAhead() {
    return kind(1) != NULLS && kind(1) != ASC && kind(1) != DESC;
  }

  /** Returns whether SHOW continues with a kind of objects, not with the name of a parameter. */
  boolean listingAhead() {
    boolean listing =
        switch (getToken(1).image.toUpperCase(Locale.ROOT)) {
          case "TABLES", "COLUMNS", "VIEWS", "SCHEMAS", "INDEXES", "SEQUENCES", "TIERS" -> true;
          case "PROPERTY" -> getToken(2).image.equalsIgnoreCase("GRAPHS");
          default -> false;
        };
    return listing && kind(1) != QUOTED_IDENTIFIER && kind(2) != DOT;
  }

  /** Returns whether a whole number, perhaps with its sign, comes next. */
  boolean numberAhead() {
    return kind(1) == UNSIGNED_INTEGER_LITERAL || kind(1) == MINUS || kind(1) == PLUS;
  }

  /** Returns whether an option of a sequence comes next. */
  boolean sequenceOptionAhead() {
    return switch (kind(1)) {
      case START, INCREMENT, MINVALUE, MAXVALUE, CYCLE, NO, AS -> true;
      default -> wordAhead("CACHE") || wordAhead("OWNED") || wordAhead("SEQUENCE");
    };
  }

  /** Returns whether an action of ALTER COLUMN is about the column's identity. */
  boolean identityActionAhead() {
    return switch (kind(1)) {
      case ADD, RESTART -> true;
      case DROP -> kind(2) == IDENTITY;
      case SET -> kind(2) != DATA;
      default -> false;
    };
  }

  /** Returns whether a list of EXPLAIN's options, not a query in parentheses, begins here. */
  boolean explainOptionsAhead() {
    return kind(1) == LPAREN
        && (kind(2) == ANALYZE
            || kind(2) == VERBOSE
            || kind(2) == FORMAT
            || getToken(2).image.equalsIgnoreCase("ANALYSE")
            || isExplainDetail(2));
  }

  /**
   * Returns whether a token is an option of PostgreSQL's EXPLAIN that selects figures of a plan.
   */
  boolean isExplainDetail(int position) {
    return switch (getToken(position).image.toUpperCase(Locale.ROOT)) {
      case "COSTS", "BUFFERS", "TIMING", "SUMMARY", "SETTINGS", "WAL", "MEMORY" -> true;
      default -> false;
    };
  }

  /**
   * Returns whether a clause of a role with a value comes next. Only a new role names memberships.
   */
  boolean roleClauseAhead(boolean create) {
    return wordAhead("PASSWORD")
        || wordAhead("CONNECTION")
        || (wordAhead("ENCRYPTED") && getToken(2).image.equalsIgnoreCase("PASSWORD"))
        || (wordAhead("VALID") && getToken(2).image.equalsIgnoreCase("UNTIL"))
        || (create
            && (wordAhead("IN") || wordAhead("ROLE") || wordAhead("USER") || wordAhead("ADMIN")));
  }
}
