package io.phenixdb.parser;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Brings what pg_dump writes into the spelling that the grammar reads: texts between dollar signs
 * become literals, {@code ~~} becomes LIKE, and the schemas go that functions, types and operators
 * of PostgreSQL and its extensions are written with, such as {@code pg_catalog.now()}, {@code
 * public.vector(3)} and {@code OPERATOR(public.<=>)}. Comments inside of comments go, and the
 * quotes in {@code EXTRACT('year' FROM d)}. Other characters stay where they are, so that errors
 * name the right place.
 */
final class PostgresSpellings {
  private static final Pattern WORTH_A_LOOK =
      Pattern.compile(
          "\\$|~~|/\\*|\\bextract\\b|\\bexists\\b|uuid_generate_v4|\\bpg_catalog\\b|\\bpublic\\b",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern PART =
      Pattern.compile(
          "(?<quoted>[eE]'(?:[^'\\\\]|\\\\.|'')*+'|'[^']*+'|\"[^\"]*+\"|--[^\\n]*+)"
              + "|(?<comment>/\\*)"
              + "|\\bEXTRACT\\s*\\(\\s*'(?<field>\\w+)'"
              + "|\\bEXISTS\\s*\\(\\s*SELECT(?<nothing>\\s)\\s*(?=FROM\\b)"
              + "|(?<dollar>\\$(?:[\\p{L}_][\\p{L}\\p{N}_]*+)?\\$)"
              + "|OPERATOR\\s*\\(\\s*\\w+\\s*\\.\\s*(?<operator>[-+*/<>=~!@#%^&|`?]+)\\s*\\)"
              + "|(?<like>!?~~\\*?)(?![-+*/<>=~!@#%^&|`?])"
              + "|\\b(?<schema>pg_catalog|public)\\s*\\.\\s*(?=(?<name>\\w+)(?<call>\\s*\\()?)"
              + "|(?<word>[\\p{L}_][\\p{L}\\p{N}_$]*+)",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  /** What extensions add that we have ourselves: pgvector, uuid-ossp, pgcrypto. */
  private static final Pattern OF_AN_EXTENSION =
      Pattern.compile(
          "vector|halfvec|\\w+_ops|uuid_generate_v\\d\\w*|gen_random_uuid|digest|hmac"
              + "|gen_random_bytes|(?:l1|l2|cosine|hamming|jaccard)_distance|inner_product"
              + "|vector_dims|vector_norm|l2_norm(?:alize)?");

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

  private PostgresSpellings() {}

  /** The text in our spelling; the text itself when there is nothing to do. */
  static String normalized(String sql) {
    CharSequence watched = new WatchedText(sql, CancelPoint.current());
    if (!WORTH_A_LOOK.matcher(watched).find()) {
      return sql;
    }
    Matcher part = PART.matcher(watched);
    StringBuilder out = new StringBuilder(sql.length());
    String before = "";
    int copied = 0;
    int from = 0;
    while (part.find(from)) {
      from = part.end();
      String replacement = null;
      if (part.group("dollar") != null) {
        int end = sql.indexOf(part.group(), part.end());
        if (end >= 0) {
          replacement = "'" + sql.substring(part.end(), end).replace("'", "''") + "'";
          from = end + part.group().length();
        }
      } else if (part.group("comment") != null) {
        int end = Comments.end(sql, part.start());
        if (end >= 0) {
          replacement = Comments.flat(sql.substring(part.start(), end));
          from = end;
        }
      } else if (part.group("field") != null) {
        replacement = part.group().replace('\'', ' ');
      } else if (part.group("nothing") != null) {
        // EXISTS needs no columns; here a star takes the place of a blank.
        int blank = part.start("nothing") - part.start();
        replacement = part.group().substring(0, blank) + '*' + part.group().substring(blank + 1);
      } else if (part.group("operator") != null) {
        String operator = part.group("operator");
        replacement = operator.contains("~~") ? like(operator) : operator;
      } else if (part.group("like") != null) {
        replacement = like(part.group("like"));
      } else if (part.group("schema") != null && isBuiltIn(part, before)) {
        replacement = "";
      } else if (part.group("word") != null) {
        before = part.group().toLowerCase(Locale.ROOT);
        replacement = before.equals("uuid_generate_v4") ? "gen_random_uuid" : null;
      }
      if (replacement != null) {
        out.append(sql, copied, part.start()).append(replacement);
        out.repeat(" ", Math.max(0, from - part.start() - replacement.length()));
        copied = from;
      }
    }
    return copied == 0 ? sql : out.append(sql, copied, sql.length()).toString();
  }

  private static String like(String operator) {
    return (operator.startsWith("!") ? "NOT " : "") + (operator.endsWith("*") ? "ILIKE" : "LIKE");
  }

  private static boolean isBuiltIn(Matcher part, String before) {
    String name = part.group("name").toLowerCase(Locale.ROOT);
    boolean row = before.equals("from") || before.equals("join");
    if (row && part.group("call") != null) {
      return part.group("schema").equalsIgnoreCase("pg_catalog");
    }
    if (BEFORE_TABLES.contains(before)) {
      return false;
    }
    return part.group("schema").equalsIgnoreCase("pg_catalog")
        ? !name.startsWith("pg_") || part.group("call") != null
        : OF_AN_EXTENSION.matcher(name).matches();
  }
}
