package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advisor finds an index of each kind that the planner can use. */
@Tag("long")
class AdvisedKeysTest {
  private static final String ODD_ROWS =
      """
      INSERT INTO t (id, email, doc, tags, during, host, made, due, paid) VALUES
        (-1, repeat('ß', 50000), '{"n": "many", "kind": {"a": [1]}, "at": 1}', '{a,NULL}', 'empty', '::1',
          'infinity', 2147483647, -2147483648),
        (-2, '', '[1e30]', '{}', '(,)', '0.0.0.0/0', '-infinity', NULL, 0),
        (-3, NULL, '{"n": 99999999999}', NULL, NULL, NULL, NULL, NULL, NULL)
      """;

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  @BeforeEach
  void createTable() {
    run(
        session,
        """
        CREATE TABLE t (id INT PRIMARY KEY, owner INT, email VARCHAR(60000), doc JSONB, tags TEXT[],
          during INT4RANGE, host INET, made TIMESTAMP, due INT, paid INT)
        """);
    run(
        session,
        """
        INSERT INTO t SELECT i, i % 3, 'User' || i || '@example.org',
          jsonb_build_object('n', i, 'kind', 'k' || i % 900, 'at', jsonb_build_object('city', 'c' || i)),
          ARRAY['t' || i % 700, 'u' || i], int4range(i, i + 3), ('10.0.' || i / 256 || '.' || i % 256)::inet,
          TIMESTAMP '2026-01-01 00:00:00' + i * INTERVAL '1' HOUR, i, CASE WHEN i % 500 = 0 THEN i + 1 END
        FROM generate_series(1, 5000) AS g (i)
        """);
    run(session, "SELECT pg_stat_statements_reset()");
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void anIndexOnAnExpressionIsWidened() {
    run(session, "CREATE INDEX ON t ((jsonb_typeof(doc)))");
    String advice =
        advice(
            "SELECT id FROM t WHERE jsonb_typeof(doc) = 'object' AND doc ->> 'kind' = 'k7'", true);
    assertTrue(advice.contains("(doc ->> 'kind')"), advice);
  }

  /** Returns the only advice for a query, which must be automatic or not. */
  private String advice(String query, boolean automatic) {
    run(session, query);
    List<List<Object>> advice = rows(session, "SELECT statement, automatic FROM sys.advice");
    assertEquals(List.of(automatic), advice.stream().map(List::getLast).toList(), "" + advice);
    return (String) advice.getFirst().getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '"',
      textBlock =
          """
          WHERE lower(email) = 'user7@example.org' => ((lower(email)))
          WHERE lower(email) LIKE 'user77%' => ((lower(email)))
          ORDER BY lower(email) LIMIT 3 => ((lower(email)))
          WHERE doc->>'kind' = 'k7' => ((doc ->> 'kind'))
          WHERE doc->'at'->>'city' IN ('c7', 'c8') => (((doc -> 'at') ->> 'city'))
          WHERE doc #>> '{at,city}' = 'c7' => ((doc #>> ARRAY['at', 'city']))
          WHERE (doc->>'n')::int = 7 => ((TRY_CAST(doc ->> 'n' AS INTEGER)))
          WHERE (doc->>'n')::int BETWEEN 7 AND 9 => ((TRY_CAST(doc ->> 'n' AS INTEGER)))
          WHERE tags[2] = 'u7' => (((tags)[2]))
          WHERE doc @> '{"n": 7}' => USING gin (doc)
          WHERE doc->'at' @> '{"city": "c7"}' => USING gin ((doc -> 'at'))
          WHERE tags && ARRAY['t7', 'u9'] => USING gin (tags)
          WHERE 't7' = ANY (tags) => USING gin (tags)
          WHERE email ILIKE '%ser777%' => USING gin (email gin_trgm_ops)
          WHERE lower(email) LIKE '%ser777%' => USING gin ((lower(email)) gin_trgm_ops)
          WHERE during && int4range(7, 9) => USING gist (during)
          WHERE during @> 7 => USING gist (during)
          WHERE host << '10.0.3.0/28' => USING gist (host)
          WHERE paid IS NOT NULL ORDER BY made LIMIT 3 => (made) WHERE paid IS NOT NULL
          """)
  void anAutomaticIndexChangesNoAnswerAndBlocksNoWriteOrMigration(String clause, String keys) {
    String query = "SELECT id FROM t " + clause;
    String sorted = "SELECT id FROM (" + query + ") AS q ORDER BY id";
    String advice = advice(query, true);
    assertEquals(keys, advice.substring(advice.indexOf("main.t ") + "main.t ".length()));
    List<List<Object>> expected = rows(session, sorted);
    List<List<Object>> firstRow = rows(session, "SELECT doc::text, email, id FROM t WHERE id = 1");

    String name = advice.split(" ", -1)[2];
    run(session, advice);
    run(session, "COMMENT ON INDEX " + name + " IS 'auto_tune: kept'");
    assertTrue(rows(session, "EXPLAIN " + query).toString().contains(name));
    assertEquals(expected, rows(session, sorted));
    assertEquals(10, rows(session, "SELECT * FROM t WHERE id = 1").getFirst().size());
    run(session, ODD_ROWS);

    for (String column : List.of("doc", "tags", "during", "host", "paid")) {
      run(session, "ALTER TABLE t ALTER %1$s TYPE TEXT USING %1$s::text".formatted(column));
    }
    assertEquals(firstRow, rows(session, "SELECT doc, email, id FROM t WHERE id = 1"));
    run(session, "ALTER TABLE t ALTER email TYPE INT USING length(email)");
    assertEquals(5003L, value(session, "SELECT count(*) FROM t"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '"',
      textBlock =
          """
          WHERE (doc->>'n')::int * 2 = 14 => ((CAST(doc ->> 'n' AS INTEGER) * 2))
          WHERE split_part(email, '@', owner + 1) = 'User9' => ((split_part(email, '@', owner + 1)))
          """)
  void anIndexThatCouldMakeAWriteFailIsOnlyAdvised(String clause, String keys) {
    String advice = advice("SELECT id FROM t " + clause, false);
    assertTrue(advice.endsWith(keys), advice);
  }

  @Test
  void onlyComparisonsReadASafeCastInThePlaceOfACast() {
    run(session, "CREATE INDEX ON t ((TRY_CAST(doc ->> 'n' AS INTEGER)))");
    run(session, ODD_ROWS);
    assertEquals(7, value(session, "SELECT id FROM t WHERE (doc->>'n')::int = 7"));
    for (String test : List.of("IS NULL", "IS DISTINCT FROM 7", "= 7 IS NOT TRUE")) {
      assertState(
          SqlState.INVALID_TEXT_REPRESENTATION,
          () -> rows(session, "SELECT id FROM t WHERE id = -1 AND (doc->>'n')::int " + test));
    }
  }
}
