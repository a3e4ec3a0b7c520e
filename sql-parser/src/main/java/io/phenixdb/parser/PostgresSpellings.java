package io.phenixdb.parser;

import io.phenixdb.parser.grammar.BuiltInMarks;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.SqlTokens.Kind;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the tokens of PostgreSQL that Calcite's token manager lacks. Dollar-quoted strings
 * become plain strings, {@code ~~} becomes LIKE, and nested comments become flat. The schema is
 * removed from built-in functions, types and operators, as in {@code pg_catalog.now()}, {@code
 * public.vector(3)} and {@code OPERATOR(public.<=>)}, and the quotes from {@code EXTRACT('year'
 * FROM d)}. A call keeps one of the {@link BuiltInMarks}. Shorter replacements are padded, so that
 * errors name the right place.
 */
final class PostgresSpellings {

  private static final String OPERATOR_CHARACTERS = "-+*/<>=~!@#%^&|`?";

  /** Names that extensions create in the default schema and that are built in here. */
  private static final Set<String> OF_EXTENSIONS =
      Set.of(
          "vector",
          "halfvec",
          "sparsevec",
          "citext",
          "hstore",
          "ltree",
          "lquery",
          "ltxtquery",
          "gen_random_uuid",
          "digest",
          "hmac",
          "gen_random_bytes",
          "l1_distance",
          "l2_distance",
          "cosine_distance",
          "hamming_distance",
          "jaccard_distance",
          "inner_product",
          "vector_dims",
          "vector_norm",
          "l2_norm",
          "l2_normalize");

  /**
   * The types that the grammar does not know. They keep their schema, or a user's may hide them.
   */
  private static final Set<String> LOOKED_UP_TYPES =
      Set.of(
          """
          bpchar name oid tid xid xid8 int2vector oidvector refcursor regclass regnamespace regproc \
          regprocedure regrole regtype cidr inet macaddr money xml point line lseg box path polygon \
          circle int4range int8range numrange daterange tsrange tstzrange int4multirange \
          int8multirange nummultirange datemultirange tsmultirange tstzmultirange\
          """
              .split(" "));

  /** In PostgreSQL these are built in. Here a JDBC connection creates them on first use. */
  private static final Set<String> LARGE_OBJECT_FUNCTIONS =
      Set.of("lo_creat", "lo_create", "lo_from_bytea", "lo_get", "lo_put", "lo_unlink");

  /** Words before the name of a table, which may have any name. */
  private static final Set<String> BEFORE_TABLES =
      Set.of(
          "table",
          "into",
          "from",
          "join",
          "references",
          "on",
          "update",
          "copy",
          "only",
          "exists",
          "view",
          "sequence",
          "truncate",
          "using",
          "index");

  private final String sql;
  private final StringBuilder out = new StringBuilder();
  private SqlTokens token;
  private int copied;
  private int previousWordStart;
  private int previousWordEnd;

  /** Only in a graph pattern is {@code IS (} something other than a call of a function. */
  private boolean afterMatch;

  private PostgresSpellings(String sql) {
    this.sql = sql;
    this.token = new SqlTokens(sql);
  }

  /** The text in the grammar's spelling; the text itself when there is nothing to replace. */
  static String normalized(String sql) {
    return new PostgresSpellings(sql).run();
  }

  private String run() {
    while (token.next()) {
      int start = token.start();
      String replacement =
          switch (token.kind()) {
            case STRING -> plainString();
            case COMMENT -> flatComment();
            case SIGN -> likeOperator();
            case WORD -> afterWord();
            case SPACE, NAME, NUMBER, PARAMETER -> null;
          };
      if (replacement != null) {
        out.append(sql, copied, start).append(replacement);
        out.repeat(" ", Math.max(0, token.end() - start - replacement.length()));
        copied = token.end();
      }
    }
    return copied == 0 ? sql : out.append(sql, copied, sql.length()).toString();
  }

  private @Nullable String plainString() {
    String content = token.dollarQuoted();
    return content == null ? null : "'" + content.replace("'", "''") + "'";
  }

  private @Nullable String flatComment() {
    String comment = token.text();
    if (!comment.startsWith("/*") || !token.unclosed().isEmpty() || comment.indexOf("/*", 2) < 0) {
      return null;
    }
    String inside = comment.substring(2, comment.length() - 2);
    return "/*" + inside.replace('*', ' ').replace('/', ' ') + "*/";
  }

  private @Nullable String likeOperator() {
    int tildes = token.start() + (token.is('!') ? 1 : 0);
    if (!sql.startsWith("~~", tildes)) {
      return null;
    }
    int end = tildes + (sql.startsWith("*", tildes + 2) ? 3 : 2);
    if (end < sql.length() && OPERATOR_CHARACTERS.indexOf(sql.charAt(end)) >= 0) {
      return null;
    }
    String operator = sql.substring(token.start(), end);
    while (token.end() < end) {
      boolean unused = token.next();
    }
    return like(operator);
  }

  private static String like(String operator) {
    return (operator.startsWith("!") ? "NOT " : "") + (operator.endsWith("*") ? "ILIKE" : "LIKE");
  }

  /** The replacement of the tokens that begin with this word; it moves to the last of them. */
  private @Nullable String afterWord() {
    int start = token.start();
    int end = token.end();
    String replacement = null;
    if (token.is("pg_catalog") || token.is("public")) {
      replacement = withoutSchema();
    } else if (token.is("EXTRACT")) {
      replacement = unquotedField();
    } else if (token.is("OPERATOR")) {
      replacement = qualifiedOperator();
    } else if (token.is("uuid_generate_v4")) {
      replacement = "gen_random_uuid";
    } else if (token.is("IS") && !afterMatch && nextIs(token.copy(), '(')) {
      replacement = "\"is\"";
    }
    afterMatch |= token.is("MATCH");
    previousWordStart = start;
    previousWordEnd = end;
    return replacement;
  }

  private static boolean nextIs(SqlTokens ahead, char sign) {
    return ahead.nextSignificant() && ahead.is(sign);
  }

  private static boolean nextIs(SqlTokens ahead, Kind kind) {
    return ahead.nextSignificant() && ahead.kind() == kind;
  }

  private @Nullable String withoutSchema() {
    SqlTokens ahead = token.copy();
    if (!nextIs(ahead, '.')) {
      return null;
    }
    SqlTokens dot = ahead.copy();
    if (!nextIs(ahead, Kind.WORD)) {
      return null;
    }
    String name = ahead.identifier();
    boolean call = nextIs(ahead, '(');
    boolean system = token.is("pg_catalog");
    if (!isBuiltIn(name, call)) {
      return null;
    }
    if (system && !call && (LOOKED_UP_TYPES.contains(name) || name.startsWith("_"))) {
      return ahead.kind() == Kind.STRING ? castOfText(name, ahead) : null;
    }
    token = dot;
    return system && call && !LARGE_OBJECT_FUNCTIONS.contains(name) ? BuiltInMarks.COMMENT : "";
  }

  /** The grammar takes no schema before the type of a literal, so the literal becomes a cast. */
  private String castOfText(String type, SqlTokens text) {
    token = text;
    String literal = Objects.requireNonNullElse(plainString(), text.text());
    return "CAST(" + literal + " AS pg_catalog." + type + ")";
  }

  private boolean isBuiltIn(String name, boolean call) {
    String before = sql.substring(previousWordStart, previousWordEnd).toLowerCase(Locale.ROOT);
    boolean system = token.is("pg_catalog");
    if (call && (before.equals("from") || before.equals("join"))) {
      return system;
    }
    if (BEFORE_TABLES.contains(before)) {
      return false;
    }
    return system
        ? call || !name.startsWith("pg_")
        : OF_EXTENSIONS.contains(name)
            || name.endsWith("_ops")
            || name.startsWith("uuid_generate_v");
  }

  private @Nullable String unquotedField() {
    SqlTokens ahead = token.copy();
    if (!nextIs(ahead, '(') || !nextIs(ahead, Kind.STRING) || !ahead.unclosed().isEmpty()) {
      return null;
    }
    String field = sql.substring(ahead.start() + 1, ahead.end() - 1);
    if (field.isEmpty() || !field.chars().allMatch(c -> Character.isLetter(c) || c == '_')) {
      return null;
    }
    String call = sql.substring(token.start(), ahead.start()) + ' ' + field;
    token = ahead;
    return call;
  }

  private @Nullable String qualifiedOperator() {
    SqlTokens ahead = token.copy();
    if (!nextIs(ahead, '(') || !nextIs(ahead, Kind.WORD) || !nextIs(ahead, '.')) {
      return null;
    }
    StringBuilder signs = new StringBuilder();
    while (nextIs(ahead, Kind.SIGN) && OPERATOR_CHARACTERS.contains(ahead.text())) {
      signs.append(ahead.text());
    }
    if (signs.isEmpty() || !ahead.is(')')) {
      return null;
    }
    token = ahead;
    String operator = signs.toString();
    return operator.contains("~~") ? like(operator) : operator;
  }
}
