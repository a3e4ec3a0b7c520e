package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.rollout.SqlTraits.Boundary;
import io.phenixdb.jdbc.rollout.SqlTraits.HiddenCommit;
import io.phenixdb.jdbc.rollout.SqlTraits.Kind;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a statement by its tokens. The driver has no parser for the old database's dialect, so
 * a statement is a read only if it is a query and all of its functions are known to be harmless.
 */
final class SqlClassifier {
  private static final Set<String> QUERIES = words("SELECT WITH VALUES TABLE (");
  private static final Set<String> INSPECTIONS = words("SHOW DESCRIBE DESC EXPLAIN");
  private static final Set<String> SETTINGS = words("SET RESET USE DISCARD PRAGMA");
  private static final Set<String> TRANSACTION_SETTINGS = words("LOCAL TRANSACTION CONSTRAINTS");
  private static final Set<String> TRANSACTION_MODES =
      words("TRANSACTION TRAN WORK ISOLATION READ NOT DEFERRABLE DEFERRED IMMEDIATE EXCLUSIVE");
  private static final Set<String> WRITING =
      words("INSERT UPDATE DELETE MERGE INTO NEXTVAL SETVAL");
  private static final Set<String> SESSION_BOUND =
      words(
          """
          CURRVAL LASTVAL LAST_INSERT_ID LAST_INSERT_ROWID SCOPE_IDENTITY FOUND_ROWS ROW_COUNT
          CHANGES GET_LOCK RELEASE_LOCK UPDLOCK XLOCK HOLDLOCK PG_BACKEND_PID PG_NOTIFY TXID_CURRENT
          CONNECTION_ID VERSION DATABASE CURRENT_DATABASE\
          """);
  private static final Set<String> SESSION_WORDS =
      words("CURRVAL UPDLOCK XLOCK HOLDLOCK PG_CATALOG INFORMATION_SCHEMA");
  private static final Set<String> VOLATILE_FUNCTIONS =
      words("NOW RANDOM RAND UUID GEN_RANDOM_UUID RANDOM_UUID CLOCK_TIMESTAMP STATEMENT_TIMESTAMP");
  private static final Set<String> VOLATILE_WORDS =
      words("CURRENT_TIMESTAMP CURRENT_TIME LOCALTIMESTAMP LOCALTIME SYSDATE TABLESAMPLE");

  /** Keywords that precede a parenthesis, and the common functions without side effects. */
  private static final Set<String> HARMLESS =
      words(
          """
          SELECT FROM WHERE AND OR NOT IN EXISTS ANY ALL SOME AS ON USING JOIN LATERAL VALUES ROW
          ARRAY OVER FILTER GROUP BY HAVING UNION INTERSECT EXCEPT DISTINCT CASE WHEN THEN ELSE
          BETWEEN LIKE ILIKE IS LIMIT OFFSET FIRST NEXT TOP MATERIALIZED ROLLUP CUBE SETS GROUPING
          CAST CONVERT VARYING COALESCE NULLIF IFNULL ISNULL NVL IF GREATEST LEAST COUNT SUM AVG MIN
          MAX EVERY BOOL_AND BOOL_OR STDDEV STDDEV_POP STDDEV_SAMP VARIANCE VAR_POP VAR_SAMP CORR
          PERCENTILE_CONT PERCENTILE_DISC MODE ARRAY_AGG STRING_AGG LISTAGG GROUP_CONCAT ROW_NUMBER
          RANK DENSE_RANK PERCENT_RANK CUME_DIST NTILE LAG LEAD FIRST_VALUE LAST_VALUE NTH_VALUE ABS
          CEIL CEILING FLOOR ROUND TRUNC MOD POWER POW SQRT EXP LN LOG LOG10 SIGN SIN COS TAN ASIN
          ACOS ATAN ATAN2 PI RADIANS DEGREES LOWER UPPER INITCAP LENGTH CHAR_LENGTH CHARACTER_LENGTH
          OCTET_LENGTH SUBSTRING SUBSTR TRIM LTRIM RTRIM BTRIM LPAD RPAD LEFT RIGHT CONCAT CONCAT_WS
          REPLACE REPEAT REVERSE POSITION STRPOS LOCATE INSTR OVERLAY TRANSLATE SPLIT_PART FORMAT
          STARTS_WITH ASCII CHR MD5 ENCODE DECODE REGEXP_REPLACE REGEXP_MATCH REGEXP_MATCHES
          REGEXP_LIKE REGEXP_SUBSTR EXTRACT DATE_PART DATE_TRUNC DATE_BIN DATE_ADD DATE_SUB DATEADD
          DATEDIFF DATE_FORMAT TIMESTAMPDIFF TIMESTAMPADD DATE TIME TIMESTAMP YEAR MONTH DAY HOUR
          MINUTE SECOND AGE MAKE_DATE MAKE_INTERVAL TIMEZONE TO_CHAR TO_DATE TO_NUMBER TO_TIMESTAMP
          UNNEST GENERATE_SERIES CARDINALITY ARRAY_LENGTH ARRAY_POSITION ARRAY_TO_STRING
          STRING_TO_ARRAY TO_JSON TO_JSONB ROW_TO_JSON JSON_AGG JSONB_AGG JSON_BUILD_OBJECT
          JSONB_BUILD_OBJECT JSON_BUILD_ARRAY JSONB_BUILD_ARRAY JSON_OBJECT JSON_ARRAY JSON_VALUE
          JSON_QUERY JSON_EXISTS JSON_EXTRACT JSONB_ARRAY_ELEMENTS JSONB_ARRAY_ELEMENTS_TEXT
          JSONB_ARRAY_LENGTH JSONB_EACH JSONB_TYPEOF TO_TSVECTOR TO_TSQUERY PLAINTO_TSQUERY
          WEBSEARCH_TO_TSQUERY TS_RANK L2_DISTANCE COSINE_DISTANCE INNER_PRODUCT VECTOR_DIMS
          CURRENT_SETTING CURRENT_SCHEMA\
          """);

  private static final Set<String> DML = words("INSERT UPDATE DELETE MERGE REPLACE COPY");
  private static final Set<String> DDL =
      words("CREATE ALTER DROP TRUNCATE RENAME COMMENT GRANT REVOKE ANALYZE OPTIMIZE");
  private static final Set<String> CONTROL =
      words(
          "SAVEPOINT RELEASE ROLLBACK LOCK UNLOCK NOTIFY LISTEN UNLISTEN VACUUM CHECKPOINT FETCH CLOSE");

  /** Keywords of DML that precede a parenthesis. */
  private static final Set<String> DML_CLAUSES = words("CONFLICT SET KEY VALUE RETURNING");

  private final List<String> tokens;
  private final Set<String> readFunctions;

  private SqlClassifier(List<String> tokens, Set<String> readFunctions) {
    this.tokens = tokens;
    this.readFunctions = readFunctions;
  }

  /** Classifies a statement or a script; {@code readFunctions} are harmless, too. */
  static SqlTraits classify(SqlTokens sql, Set<String> readFunctions) {
    List<String> all = sql.tokens();
    SqlTraits traits = null;
    int start = 0;
    for (int end = 0; end <= all.size(); end++) {
      if (end == all.size() || all.get(end).equals(";")) {
        List<String> statement = all.subList(start, end);
        // In a script, END closes the body of a routine.
        if (end > start && (traits == null || !statement.get(0).equals("END"))) {
          SqlTraits next = new SqlClassifier(statement, readFunctions).traits(sql.redacted());
          traits = traits == null ? next : traits.then(next);
        }
        start = end + 1;
      }
    }
    return traits == null ? SqlTraits.write(sql.redacted()) : traits;
  }

  private SqlTraits traits(String redacted) {
    Boundary boundary = boundary();
    Kind kind = boundary.ends() ? Kind.TRANSACTION_END : kind();
    boolean pins =
        boundary == Boundary.NONE && !(kind == Kind.SETTING ? isReplayable() : keepsSession());
    return new SqlTraits(
        kind,
        boundary,
        isOrdered(),
        kind == Kind.SETTING ? setting() : null,
        pins,
        hiddenCommit(boundary),
        redacted);
  }

  private boolean isTemporary() {
    return tokens.contains("TEMP") || tokens.contains("TEMPORARY") || tokens.contains("PG_TEMP");
  }

  private boolean isQueryOrDml() {
    return QUERIES.contains(at(0)) || INSPECTIONS.contains(at(0)) || DML.contains(at(0));
  }

  /** Whether the text shows that the statement leaves nothing in the session. */
  private boolean keepsSession() {
    if (setsSessionConfig()
        || ((at(0).equals("CREATE") || tokens.contains("INTO")) && isTemporary())
        || (tokens.contains("UPDATE") && tokens.contains("PG_SETTINGS"))) {
      return false;
    }
    if (isQueryOrDml()
        || (at(0).equals("CREATE") && tokens.contains("TABLE") && tokens.contains("SELECT"))) {
      return !tokens.contains("EXECUTE")
          && IntStream.range(0, tokens.size())
              .noneMatch(i -> kindOfToken(i) == Kind.UNKNOWN_CALL && !DML_CLAUSES.contains(at(i)));
    }
    return DDL.contains(at(0)) || CONTROL.contains(at(0)) || SETTINGS.contains(at(0));
  }

  /** Whether a setting gets the same value when the statement runs later on another database. */
  private boolean isReplayable() {
    for (int i = 1; i < tokens.size(); i++) {
      boolean calls =
          isName(at(i))
              && at(i + 1).equals("(")
              && !at(i).equals("SET_CONFIG")
              && !at(i).equals("CAST");
      boolean variable = at(i).equals("@") && at(i - 1).equals("=");
      if (calls
          || variable
          || at(i).equals("FROM")
          || at(i).equals("WHERE")
          || at(i).startsWith("CURRENT_")
          || at(i).equals("SESSION_USER")
          || VOLATILE_WORDS.contains(at(i))) {
        return false;
      }
    }
    return true;
  }

  private HiddenCommit hiddenCommit(Boundary boundary) {
    if (DDL.contains(at(0))) {
      return isTemporary() ? HiddenCommit.POSSIBLY : HiddenCommit.AS_DDL;
    }
    boolean never =
        boundary.ends()
            || isQueryOrDml()
            || (SETTINGS.contains(at(0))
                && !tokens.contains("AUTOCOMMIT")
                && !tokens.contains("PASSWORD"))
            || (CONTROL.contains(at(0)) && !at(0).endsWith("LOCK"));
    return never ? HiddenCommit.NEVER : HiddenCommit.POSSIBLY;
  }

  private Boundary boundary() {
    boolean chains = tokens.contains("CHAIN") && !tokens.contains("NO");
    return switch (at(0)) {
      case "BEGIN", "START" ->
          tokens.size() == 1 || TRANSACTION_MODES.contains(at(1)) ? Boundary.BEGIN : Boundary.NONE;
      case "COMMIT", "END" -> chains ? Boundary.COMMIT_AND_CHAIN : Boundary.COMMIT;
      case "ROLLBACK", "ABORT" ->
          tokens.contains("TO")
              ? Boundary.NONE
              : chains ? Boundary.ROLLBACK_AND_CHAIN : Boundary.ROLLBACK;
      default -> Boundary.NONE;
    };
  }

  private Kind kind() {
    if (SETTINGS.contains(at(0))) {
      return TRANSACTION_SETTINGS.contains(at(1)) ? Kind.WRITE : Kind.SETTING;
    }
    if (INSPECTIONS.contains(at(0)) && !tokens.contains("ANALYZE")) {
      return Kind.PRIMARY_ONLY;
    }
    if (!QUERIES.contains(at(0)) && !INSPECTIONS.contains(at(0))) {
      return Kind.WRITE;
    }
    Kind kind = QUERIES.contains(at(0)) ? Kind.READ : Kind.PRIMARY_ONLY;
    for (int i = 0; i < tokens.size(); i++) {
      kind = kind.max(kindOfToken(i));
    }
    return kind;
  }

  private Kind kindOfToken(int i) {
    String token = at(i);
    boolean locks = token.equals("UPDATE") || token.equals("SHARE");
    if (locks && (at(i - 1).equals("FOR") || at(i - 1).equals("KEY") || at(i + 1).equals("MODE"))) {
      return Kind.PRIMARY_ONLY;
    }
    if (WRITING.contains(token) || (token.equals("NEXT") && at(i + 1).equals("VALUE"))) {
      return Kind.WRITE;
    }
    boolean variable = token.equals("@") && isName(at(i + 1)) && !"@<".contains(at(i - 1));
    if (variable || SESSION_WORDS.contains(token) || token.startsWith("PG_")) {
      return at(i + 1).equals("(") && !token.contains("ADVISORY") && !SESSION_BOUND.contains(token)
          ? Kind.UNKNOWN_CALL
          : Kind.PRIMARY_ONLY;
    }
    if (VOLATILE_WORDS.contains(token)
        || (VOLATILE_FUNCTIONS.contains(token) && at(i + 1).equals("("))) {
      return Kind.VOLATILE_READ;
    }
    boolean call = isName(token) && at(i + 1).equals("(");
    return call && !isDeclaration(i) ? kindOfCall(i) : Kind.READ;
  }

  /** Whether a name before a parenthesis is a type, a table, an alias or a WITH query. */
  private boolean isDeclaration(int name) {
    return switch (at(name - 1)) {
      case "AS", "RECURSIVE", "INTO", "COPY" -> true;
      case "." -> at(name - 3).equals("INTO");
      case ":" -> at(name - 2).equals(":");
      case "WITH" -> !at(name - 2).equals("START");
      case ")" -> !Set.of("ON", "TOP").contains(at(matching(name - 1) - 1));
      default -> false;
    };
  }

  /** The position of the parenthesis that belongs to the one at a position. */
  private int matching(int parenthesis) {
    int step = nesting(at(parenthesis));
    int i = parenthesis;
    for (int depth = step; depth != 0 && i >= 0 && i < tokens.size(); depth += nesting(at(i))) {
      i += step;
    }
    return i;
  }

  private Kind kindOfCall(int i) {
    String function = at(i);
    if (function.equals("SET_CONFIG")) {
      return isLocalConfig(i) ? Kind.WRITE : Kind.SETTING;
    }
    if (SESSION_BOUND.contains(function)) {
      return Kind.PRIMARY_ONLY;
    }
    boolean builtIn = HARMLESS.contains(function) && !at(i - 1).equals(".");
    return builtIn || readFunctions.contains(function) ? Kind.READ : Kind.UNKNOWN_CALL;
  }

  /** Whether the last argument of the call of set_config at a position is TRUE. */
  private boolean isLocalConfig(int call) {
    return lastArgument(call).equals("TRUE");
  }

  private String lastArgument(int call) {
    return at(matching(call + 1) - 1);
  }

  private boolean setsSessionConfig() {
    for (int i = 0; i < tokens.size(); i++) {
      if (at(i).equals("SET_CONFIG") && !isLocalConfig(i)) {
        return true;
      }
    }
    return false;
  }

  private @Nullable String setting() {
    int call = tokens.indexOf("SET_CONFIG");
    if (call >= 0) {
      boolean named =
          at(call + 2).startsWith("'")
              && at(call + 3).equals(",")
              && lastArgument(call).equals("FALSE");
      return named && call == tokens.lastIndexOf("SET_CONFIG") ? at(call + 2) : null;
    }
    int end = tokens.contains("=") ? tokens.indexOf("=") : tokens.indexOf("TO");
    boolean single = end > 0 && end == Math.max(tokens.lastIndexOf("="), tokens.lastIndexOf("TO"));
    return single ? String.join(" ", tokens.subList(0, end)) : null;
  }

  private boolean isOrdered() {
    int depth = 0;
    for (int i = 0; i < tokens.size(); i++) {
      depth += nesting(at(i));
      if (depth == 0 && at(i).equals("ORDER") && at(i + 1).equals("BY")) {
        return true;
      }
    }
    return false;
  }

  private String at(int index) {
    return index >= 0 && index < tokens.size() ? tokens.get(index) : " ";
  }

  private static int nesting(String token) {
    return token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
  }

  private static boolean isName(String token) {
    return Character.isLetter(token.charAt(0)) || "_\"`".indexOf(token.charAt(0)) >= 0;
  }

  private static Set<String> words(String text) {
    return Set.copyOf(List.of(text.replace('\n', ' ').split(" ", -1)));
  }
}
