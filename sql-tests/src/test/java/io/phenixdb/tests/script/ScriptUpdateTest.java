package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.tests.script.Databases.Way;
import io.phenixdb.tests.script.Scripts.Difference;
import org.junit.jupiter.api.Test;

class ScriptUpdateTest {
  private static String updated(String text, Way way) throws Exception {
    ScriptUpdate update = new ScriptUpdate(text, way == Way.POSTGRES);
    for (Difference each : Scripts.run(SqlScript.parse("updated", text), way).reversed()) {
      update.replace(each.block(), each.outcome());
    }
    return update.text();
  }

  @Test
  void resultsChangeAndStatementsCommentsAndPlansStay() throws Exception {
    assertEquals(
        """
        ok
        CREATE TABLE t (a INT)

        # A comment.
        count 2
        INSERT INTO t VALUES (2), (1)

        query sorted
        SELECT a
        FROM t
        ----
        1
        2

        error 22012
        SELECT 1 / 0

        plan Nothing
        SELECT 1
        """,
        updated(
            """
            error 42601
            CREATE TABLE t (a INT)

            # A comment.
            count 0
            INSERT INTO t VALUES (2), (1)

            query sorted
            SELECT a
            FROM t

            query
            SELECT 1 / 0
            ----
            0

            plan Nothing
            SELECT 1
            """,
            Way.EMBEDDED));
  }

  @Test
  void thePostgresPortChangesOnlyAVariantThatHasItsReason() throws Exception {
    String script =
        "query\nSELECT 1\n----\n%s\n==== PostgreSQL port: the default schema is called public\nquery\n----\n%s\n\ncount 5\nSELECT 2\n";
    assertEquals(script.formatted(7, 1), updated(script.formatted(7, 8), Way.POSTGRES));
  }
}
