package io.phenixdb.jdbc.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.jdbc.rollout.SqlTraits.Boundary;
import io.phenixdb.jdbc.rollout.SqlTraits.Kind;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SqlClassifierTest {
  private static SqlTraits traits(String sql) {
    return SqlClassifier.classify(SqlTokens.of(sql, false), Set.of("PRICE_OF"));
  }

  private static void assertKind(Kind kind, String... statements) {
    for (String sql : statements) {
      assertEquals(kind, traits(sql).kind(), sql);
    }
  }

  @Test
  void queriesWithHarmlessFunctionsAreReads() {
    assertKind(
        Kind.READ,
        "select count(*), lower(a) from t where b in (1, 2);",
        "/* update */ (SELECT 'delete', \"insert\", $x$ into $x$) -- for update",
        "WITH w(a) AS (VALUES (1)) SELECT CAST(a AS VARCHAR(3)), a::numeric(5, 2) FROM w",
        "SELECT price_of(id) FROM t WHERE tags @> ? AND a LIKE ? ESCAPE '\\'",
        "SELECT E'\\' update '");
    assertKind(Kind.VOLATILE_READ, "SELECT now()", "SELECT * FROM t ORDER BY random()");
  }

  @Test
  void locksSequencesAndChangesAreNoReads() {
    assertKind(
        Kind.PRIMARY_ONLY,
        "SELECT * FROM t FOR UPDATE",
        "SELECT * FROM t FOR NO KEY UPDATE SKIP LOCKED",
        "SELECT * FROM t FOR SHARE",
        "SELECT * FROM t LOCK IN SHARE MODE",
        "SELECT currval('s')",
        "SELECT LAST_INSERT_ID()",
        "SELECT pg_advisory_lock(1)",
        "SELECT @total",
        "SELECT * FROM information_schema.tables",
        "EXPLAIN SELECT 1");
    assertKind(
        Kind.WRITE,
        "SELECT nextval('s')",
        "VALUES NEXT VALUE FOR s",
        "WITH d AS (DELETE FROM t RETURNING *) SELECT * FROM d",
        "SELECT * INTO u FROM t",
        "CALL p()",
        "{? = call f(?)}",
        "SELECT 1; UPDATE t SET a = 1",
        "EXPLAIN ANALYZE DELETE FROM t",
        "SET LOCAL app.tenant = 1",
        "SELECT set_config('a.b', lower(?), true)");
    assertKind(Kind.UNKNOWN_CALL, "SELECT charge(1)", "SELECT * FROM \"f\"(1)", "SELECT s.sum(1)");
    assertKind(Kind.SETTING, "SET search_path TO a", "SELECT set_config('a.b', ?, false)");
  }

  @Test
  void transactionControlAndOrderAreRecognized() {
    assertEquals(Boundary.BEGIN, traits("start transaction read only").boundary());
    assertEquals(Boundary.COMMIT_AND_CHAIN, traits("COMMIT AND CHAIN").boundary());
    assertEquals(Boundary.COMMIT, traits("BEGIN; DELETE FROM t; COMMIT").boundary());
    assertEquals(Boundary.NONE, traits("ROLLBACK TO SAVEPOINT a").boundary());
    assertEquals(Boundary.NONE, traits("BEGIN p(1); END;").boundary());
    assertTrue(traits("SELECT a FROM t ORDER BY a").ordered());
    assertFalse(traits("SELECT rank() OVER (ORDER BY a) FROM t").ordered());
  }

  @Test
  void theReportedTextHasNoLiterals() {
    assertEquals(
        "ALTER USER a PASSWORD ? VALID ?",
        traits("ALTER USER a /* x */ PASSWORD 'it''s' VALID 12.5").redacted());
  }

  @Test
  void anyTextIsClassified() {
    String[] parts = {
      "'",
      "\"",
      "$",
      "$a$",
      "/*",
      "*/",
      "--",
      "\\",
      "(",
      ")",
      ";",
      " ",
      "@",
      "E",
      "1",
      "SELECT ",
      "set_config",
      "SET ",
      "=",
      "\n",
      "#",
      "`"
    };
    Random random = new Random(44);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder sql = new StringBuilder();
      random.ints(random.nextInt(9), 0, parts.length).forEach(part -> sql.append(parts[part]));
      SqlTokens tokens = SqlTokens.of("DELETE " + sql, random.nextBoolean());
      assertEquals(Kind.WRITE, SqlClassifier.classify(tokens, Set.of()).kind(), sql::toString);
      assertTrue(traits(sql.toString()).redacted().length() <= sql.length(), sql::toString);
    }
  }

  @Test
  void aCallIsNotMistakenForAnAliasOrAType() {
    assertKind(
        Kind.UNKNOWN_CALL,
        "SELECT DISTINCT ON (a, (b)) f(a) FROM t",
        "SELECT TOP (1) f(a) FROM t",
        "SELECT a[1:f(a)] FROM t",
        "SELECT JSON_OBJECT('k' : f(a))",
        "SELECT a FROM t START WITH f(a) = 1");
    assertKind(Kind.READ, "SELECT * FROM (VALUES (1)) v (a)");
    for (String sql : List.of("SELECT 1--f(1)", "SELECT /*M! f(1), */ 1")) {
      assertEquals(
          Kind.UNKNOWN_CALL, SqlClassifier.classify(SqlTokens.of(sql, true), Set.of()).kind(), sql);
    }
  }

  @Test
  void whatMayChangeTheSessionUnseenPinsIt() {
    for (String sql :
        List.of(
            "SELECT f()",
            "DO $$ BEGIN END $$",
            "CALL p()",
            "{call p}",
            "EXECUTE s",
            "INSERT INTO t VALUES (f())",
            "UPDATE pg_settings SET setting = 1",
            "CREATE TABLE pg_temp.t (a INT)",
            "SELECT set_config('a.b', name, false) FROM t",
            "SET time_zone = @zone")) {
      assertTrue(traits(sql).pins(), sql);
    }
    for (String sql :
        List.of(
            "INSERT INTO s.t (a) VALUES (nextval('s'), now()) ON CONFLICT (a) DO UPDATE SET (a) = (1)",
            "DELETE FROM t",
            "BEGIN",
            "SET LOCAL a.b = 1",
            "SELECT set_config('a.b', ?, false)",
            "CREATE TABLE t (a VARCHAR(3))",
            "SELECT price_of(1)")) {
      assertFalse(traits(sql).pins(), sql);
    }
  }
}
