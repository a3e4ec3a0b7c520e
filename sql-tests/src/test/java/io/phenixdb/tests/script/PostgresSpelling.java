package io.phenixdb.tests.script;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites spellings that only PhenixDB accepts, so that PostgreSQL can run them. Stateless. */
final class PostgresSpelling {
  private record Rule(Pattern ours, String theirs) {
    Rule(String ours, String theirs) {
      this(Pattern.compile(ours, Pattern.DOTALL), theirs);
    }
  }

  private static final List<Rule> EQUIVALENTS =
      List.of(
          new Rule("\\bDOUBLE\\b(?! PRECISION)", "DOUBLE PRECISION"),
          new Rule("\\bTINYINT\\b", "SMALLINT"),
          new Rule("\\bVARBINARY\\b(\\(\\d+\\))?", "BYTEA"),
          new Rule("\\bVECTOR\\((\\d+), FLOAT16\\)", "HALFVEC($1)"),
          new Rule("\\bTABLE\\((GENERATE_SERIES\\([^()]*\\))\\)", "$1"),
          new Rule("\\bNEXT VALUE FOR (\\w+)", "nextval('$1')"),
          new Rule("\\bFETCH EXACT FIRST\\b", "FETCH FIRST"),
          new Rule("\\bmain\\.(?=[\\w\"])", "public."),
          new Rule("(\\bSCHEMA |^SET search_path = (\\w+, )*)main\\b", "$1public"),
          new Rule("^SET SCHEMA (\\w+)$", "SET search_path = $1"),
          new Rule("^CREATE EXTENSION (?!IF)", "CREATE EXTENSION IF NOT EXISTS "));

  /** The clauses that say where rows and their earlier versions are kept. */
  private static final List<Rule> STORAGE_CLAUSES =
      Stream.of(
              "DISTRIBUTED BY (SIMILARITY )?\\([^)]*\\)",
              "TIERING ON \\(\\w+\\) \\([^)]*\\)",
              "WITH SYSTEM VERSIONING$")
          .map(clause -> new Rule("^(CREATE TABLE .*)\\s" + clause, "$1"))
          .toList();

  private PostgresSpelling() {}

  /** A block that expects an error keeps its storage clauses, which may be the cause. */
  static String of(SqlScript.Block block) {
    String sql = apply(EQUIVALENTS, block.sql());
    return block.kind() == SqlScript.Kind.ERROR ? sql : apply(STORAGE_CLAUSES, sql);
  }

  private static String apply(List<Rule> rules, String sql) {
    String result = sql;
    for (Rule rule : rules) {
      result = rule.ours().matcher(result).replaceAll(rule.theirs());
    }
    return result;
  }
}
