package io.phenixdb.sqltests.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.sqltests.reference.Outcome;
import io.phenixdb.sqltests.reference.Reference;
import io.phenixdb.sqltests.reference.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors that the reference allows although a statement can also succeed. */
class AllowedErrorsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RIGHT | SELECT (SELECT 1 / (2 - 2) FROM t u WHERE u.id = t.id) FROM t WHERE id > 5
          WRONG | SELECT (SELECT 1 / (u.id - 1) FROM t u WHERE u.id = t.id) FROM t WHERE id > 5
          WRONG | SELECT CASE WHEN id > 5 THEN 1 / (2 - 2) END FROM t
          RIGHT | MERGE INTO t USING (VALUES (1), (2)) s (n) ON id = n WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (1)
          WRONG | MERGE INTO t USING (VALUES (1), (2)) s (n) ON id = n WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (3)
          """)
  void anErrorIsJudged(Verdict verdict, String sql) {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("tester")) {
      run(session, "CREATE TABLE t (id INT PRIMARY KEY)");
      run(session, "INSERT INTO t VALUES (1)");
      Outcome error = Outcome.of(() -> session.prepare("SELECT 1 / 0").execute(List.of(), 0, 0));
      assertEquals(verdict, new Reference(session).expect(sql).judge(error));
    }
  }

  private static void run(Session session, String sql) {
    assertEquals("", Outcome.of(() -> session.prepare(sql).execute(List.of(), 0, 0)).error());
  }
}
