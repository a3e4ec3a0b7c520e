package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever form a policy has, the rows that it hides do not change the scores of MATCH. */
@Tag("long")
class PolicyWordStatisticsTest {
  private static final String SCHEMA =
      """
      CREATE ROLE app; CREATE TABLE member (who TEXT, org INT);
      INSERT INTO member VALUES ('app', 1), ('app', 2), ('other', 3), ('app', NULL);
      CREATE TABLE doc (id INT PRIMARY KEY, org INT, body TEXT) WITH SYSTEM VERSIONING PLACE;
      INSERT INTO doc SELECT n, n % 4, repeat('cat ', n % 3) || repeat('dog ', n % 4 * n % 5) || repeat('x ', n % 37)
        FROM generate_series(1, 9000) AS n;
      CREATE TABLE two (id INT PRIMARY KEY, org INT, body TEXT);
      INSERT INTO two SELECT id, org, body FROM doc WHERE org IN (1, 2);
      CREATE FULLTEXT INDEX ON doc (body); CREATE FULLTEXT INDEX ON two (body);
      CREATE FUNCTION allowed(o INT) RETURNS BOOLEAN LANGUAGE sql VOLATILE AS 'SELECT o BETWEEN 1 AND 2';
      CREATE POLICY own ON doc USING (true); ALTER TABLE doc ENABLE ROW LEVEL SECURITY;
      GRANT SELECT ON doc, member TO app; SET app.level = 2\
      """;

  private static final String POLICIES =
      """
      org IN (SELECT org FROM member WHERE who = current_user)
      org = ANY (SELECT org FROM member WHERE who = current_user)
      org = ANY (ARRAY(SELECT org FROM member WHERE who = current_user))
      org = 1 OR org IN (SELECT org FROM member WHERE org = 2)
      EXISTS (SELECT FROM member AS m WHERE m.org = doc.org AND who = current_user)
      (org, current_user::text) IN (SELECT org, who FROM member)
      org > 0 AND org <= current_setting('app.level')::int
      org NOT IN (0, 3)
      allowed(org)
      current_user = 'admin' OR id % 4 IN (1, 2)
      (org = 7 OR current_user = 'app') AND abs(org - 1.5) < 1
      """;

  private static final String QUERIES =
      """
      SELECT id, SCORE FROM ROWS WHERE SCORE ORDER BY SCORE DESC, id LIMIT 7
      SELECT SCORE FROM ROWS ORDER BY 1 DESC LIMIT 7
      SELECT max(SCORE), min(SCORE) FROM ROWS
      SELECT (SELECT SCORE FROM ROWS WHERE id = n) FROM (VALUES (17), (22)) AS v (n) ORDER BY n
      SELECT id FROM ROWS WHERE id < 200 ORDER BY HYBRID_RANK(SCORE, -id, WEIGHTS => ARRAY[1, 0.01]) DESC LIMIT 7
      """;

  private static List<?> ask(Session session, String query, String table) {
    return rows(
        session, query.replace("SCORE", "MATCH (body) AGAINST ('cat dog')").replace("ROWS", table));
  }

  private static List<?> askAsApp(Session session, String query, String table) {
    run(session, "SET ROLE app");
    List<?> found = ask(session, query, table);
    run(session, "RESET ROLE");
    return found;
  }

  @ParameterizedTest
  @CsvSource({"false, ''", "true, ''", "false, DISTRIBUTED BY (id)", "true, DISTRIBUTED BY (id)"})
  void theScoresAreThoseOfATableWithTheVisibleRows(boolean hasTenantColumn, String place) {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      if (!place.isEmpty()) {
        run(session, "ALTER DATABASE ADD SHARDS 2");
      }
      Stream.of(SCHEMA.replace("PLACE", place).split(";")).forEach(sql -> run(session, sql));
      if (hasTenantColumn) {
        run(session, "ALTER TABLE doc SET (tenant_column = org)");
        run(session, "ALTER TABLE two SET (tenant_column = org)");
      }
      String one = "SELECT SCORE FROM ROWS WHERE id = 17";
      assertNotEquals(ask(session, one, "two"), askAsApp(session, one, "doc"));
      for (String policy : POLICIES.lines().toList()) {
        run(session, "ALTER POLICY own ON doc USING (" + policy + ")");
        for (String query : QUERIES.lines().toList()) {
          assertEquals(
              ask(session, query, "two"), askAsApp(session, query, "doc"), policy + ": " + query);
        }
        assertEquals(
            ask(session, one, "two"), askAsApp(session, one, "doc FOR SYSTEM_TIME ALL"), policy);
        // A hidden tenant that the query names does not count either.
        assertEquals(
            ask(session, one + " AND org = 1", "two"),
            askAsApp(session, one + " AND org IN (1, 3)", "doc"),
            policy);
      }
    }
  }
}
