package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries that need few rows read few, and wrong estimates fall back. It counts rows, not time. */
class RowGoalTest {
  private static final String NEAREST = " ORDER BY e <-> '[3,4,5]' LIMIT 5";
  private static final String JOINED = "SELECT c.id FROM chunk c JOIN doc d ON d.id = c.doc";
  private static final int FEW_ROWS = 600;

  private static Connection connection;

  @BeforeAll
  static void load() throws SQLException {
    connection = DriverManager.getConnection("jdbc:phenix:mem:");
    Sql.execute(
        connection,
        """
        CREATE TABLE doc (id INT PRIMARY KEY, tenant INT, name VARCHAR);
        INSERT INTO doc SELECT n, n % 500, 'd' || n FROM generate_series(0, 3999) AS g(n);
        CREATE TABLE chunk (id INT PRIMARY KEY, doc INT, kind INT, meta JSONB, body VARCHAR, e VECTOR(3));
        INSERT INTO chunk SELECT n, n / 4, n % 5, jsonb_build_object('user', n % 300, 'n', n), 'w' || n % 200 || repeat(' pad', n / 200),
          CAST(ARRAY[n / 401.0, n * 7 % 41, n * 13 % 37] AS VECTOR(3)) FROM generate_series(0, 15999) AS g(n);
        CREATE INDEX ON doc (tenant);
        CREATE INDEX ON doc (upper(name));
        CREATE INDEX ON chunk (doc);
        CREATE INDEX ON chunk (kind DESC, id);
        CREATE FULLTEXT INDEX ON chunk (body);
        CREATE VECTOR INDEX chunk_e ON chunk (e) DISTANCE EUCLIDEAN WITH TARGET ACCURACY 99;
        CREATE ROLE ann;
        GRANT SELECT ON doc, chunk TO ann;
        ALTER TABLE chunk ENABLE ROW LEVEL SECURITY;
        CREATE POLICY own ON chunk USING (doc IN (SELECT id FROM doc WHERE tenant % 2 = 1));
        ANALYZE\
        """);
  }

  @AfterEach
  void resetSession() throws SQLException {
    Sql.execute(connection, "RESET ROLE;\nRESET exact_search;\nRESET enable_indexscan");
  }

  @AfterAll
  static void close() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT (SELECT sum((SELECT count(*) FROM chunk c WHERE c.doc = e.id)) FROM doc e WHERE e.tenant = d.tenant) FROM doc d WHERE id = 7",
        "SELECT id, n FROM (SELECT id, doc, rank() OVER (PARTITION BY doc ORDER BY kind) AS n FROM chunk) w WHERE doc = 7 ORDER BY id",
        "SELECT DISTINCT d.id, d.name FROM doc d JOIN chunk c ON c.doc = d.id ORDER BY d.id LIMIT 10",
        "SELECT d.id, (SELECT max(kind) FROM chunk c WHERE c.doc = d.id) FROM doc d ORDER BY d.id DESC LIMIT 10",
        "SELECT d.id, d.name, count(c.id) FROM doc d LEFT JOIN chunk c ON c.doc = d.id GROUP BY d.id ORDER BY d.id LIMIT 10",
        "SELECT u.id FROM doc d JOIN (SELECT id, doc FROM chunk UNION ALL SELECT -id, tenant FROM doc) u ON u.doc = d.id WHERE d.tenant = 3 ORDER BY 1",
        "SELECT c.id FROM doc d LEFT JOIN (doc e JOIN chunk c ON c.doc = e.id) ON e.tenant = d.tenant WHERE d.id = 7 ORDER BY 1",
        "SELECT (SELECT id FROM chunk WHERE kind = d.id % 5 ORDER BY id DESC LIMIT 1), (SELECT min(id) FROM chunk WHERE id > d.id) FROM doc d WHERE tenant = 3 ORDER BY id",
        "SELECT id FROM chunk ORDER BY kind DESC, id LIMIT 10",
        "SELECT d.name FROM doc d RIGHT JOIN chunk c ON d.id = c.doc WHERE c.id BETWEEN 100 AND 140 AND c.id % 2 = 0 AND kind * 0 = 0 ORDER BY c.id",
        "SELECT c.id FROM doc d JOIN chunk c ON c.id BETWEEN d.id AND d.id + 3 WHERE d.id = 7 ORDER BY 1",
        "SELECT d.id, c.id FROM chunk c RIGHT JOIN doc d ON c.id > d.id * 9 AND c.id < d.id * 9 + 3 WHERE d.tenant = 3 ORDER BY 1, 2",
        "SELECT c.id FROM doc d JOIN chunk c ON c.doc = d.id OR c.id = d.tenant WHERE d.id = 7 ORDER BY 1",
        "SELECT e.id FROM doc d JOIN doc e ON upper(e.name) = 'D' || d.tenant WHERE d.id = 507",
        "SELECT id FROM doc d WHERE id IN (7, 3999) AND NOT EXISTS (SELECT 1 FROM chunk c WHERE c.doc > d.id AND c.doc < d.id + 2)",
        "SELECT count(*) FROM (" + JOINED + " LIMIT 10) j",
        "SELECT sum(n) FROM (SELECT doc, count(*) AS n FROM chunk GROUP BY doc LIMIT 10) g",
        "SELECT EXISTS (" + JOINED + " WHERE d.name <> c.body)",
        "SELECT id, lag(kind) OVER w, sum(kind) OVER w FROM chunk WINDOW w AS (ORDER BY id) ORDER BY id LIMIT 10",
        "SELECT id FROM (SELECT id, row_number() OVER (ORDER BY id DESC) AS n FROM chunk) w WHERE n BETWEEN 11 AND 20 ORDER BY n",
        "SELECT min(k), max(k) FROM (SELECT doc AS k FROM chunk UNION ALL SELECT tenant FROM doc) u",
        JOINED + " ORDER BY d.id DESC LIMIT 4 FOR UPDATE OF d SKIP LOCKED",
        JOINED + NEAREST,
        JOINED + " WHERE d.tenant = 499" + NEAREST,
        JOINED + " WHERE e <-> '[3,4,5]' < 1.5" + NEAREST,
        JOINED
            + " WHERE MATCH (body) AGAINST ('w7') ORDER BY MATCH (body) AGAINST ('w7') DESC LIMIT 5",
        "WITH q AS (SELECT CAST('[3,4,5]' AS VECTOR(3)) AS v) "
            + JOINED
            + ", q ORDER BY e <-> v LIMIT 5",
        "SELECT id FROM chunk WHERE meta->>'user' = '7'" + NEAREST,
        "SELECT id FROM chunk ORDER BY 1 - (e <-> '[3,4,5]') DESC, id LIMIT 5",
        "SELECT doc FROM chunk GROUP BY doc ORDER BY min(e <-> '[3,4,5]') LIMIT 5",
        "SELECT d.name FROM doc d JOIN chunk c ON c.doc = d.id GROUP BY d.id ORDER BY max(1 - (e <-> '[3,4,5]')) DESC LIMIT 5",
        "SELECT id FROM (SELECT DISTINCT ON (doc) id, e <-> '[3,4,5]' AS r FROM chunk ORDER BY doc, r) b ORDER BY r LIMIT 5",
        "SELECT n.id FROM chunk q, LATERAL ("
            + JOINED
            + " ORDER BY c.e <-> q.e, c.id LIMIT 3) n WHERE q.id = 77 ORDER BY 1"
      })
  void readsFewRows(String sql) throws SQLException {
    assertReadsFew(sql);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id, lead(kind) OVER (ORDER BY id) FROM chunk ORDER BY id LIMIT 3",
        "SELECT id, lag(kind, -9) OVER (ORDER BY id) FROM chunk ORDER BY id LIMIT 3",
        "SELECT id, count(*) OVER (ORDER BY id ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) FROM chunk ORDER BY id LIMIT 3",
        "SELECT total FROM (SELECT count(*) OVER () AS total, row_number() OVER (ORDER BY id) AS n FROM chunk) w WHERE n <= 2"
      })
  void aWindowThatLooksAheadReadsAllRows(String sql) throws SQLException {
    assertEquals(16_000, Sql.rowsRead(checked(sql)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CAST(? AS INT) IS NULL OR doc = ?",
        "doc = COALESCE(?, doc) AND COALESCE(?, doc) = doc",
        "CASE WHEN CAST(? AS INT) IS NULL THEN TRUE ELSE doc = ? END",
        "doc = CASE WHEN ? > 0 THEN ? ELSE doc END"
      })
  void anOptionalFilterUsesItsIndexWhenItHasAValue(String filter) throws SQLException {
    String sql = "SELECT count(*) FROM chunk WHERE " + filter;
    assertReadsFew(sql, 7, 7);
    assertEquals(List.of("16000"), Sql.rows(connection, sql, null, null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "round(CAST(1 - {d} AS NUMERIC) * 100, 2) DESC",
        "floor({d} * 10)",
        "greatest(0, 9 - {d}) DESC",
        "greatest(least(9 - {d}, 8), 0) DESC",
        "1 - power({d}, 2) / 2 DESC",
        "ln(1 + {d})",
        "1 / (1 + exp({d})) DESC",
        "abs({d})"
      })
  void aMonotoneFunctionOfADistanceIsSearched(String key) throws SQLException {
    assertReadsFew(withDistance(JOINED + " ORDER BY " + key + ", c.id LIMIT 5"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "abs({d} - 9)",
        "power({d} - 9, 2)",
        "1 / ({d} - 9.1) DESC",
        "least({d}, kind)",
        "round({d}, -kind)"
      })
  void anyOtherFunctionReadsAllRows(String key) throws SQLException {
    assertEquals(
        16_000,
        Sql.rowsRead(
            checked(withDistance("SELECT id FROM chunk ORDER BY " + key + ", id LIMIT 5"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"? * (1 - {d}) DESC", "{d} / ?", "{d} + ?", "1 / (? + {d}) DESC"})
  void aWeightIsSearchedWhileItIsPositive(String key) throws SQLException {
    String sql = withDistance("SELECT id FROM chunk ORDER BY " + key + ", id LIMIT 5");
    assertReadsFew(sql, 0.7);
    assertEquals(16_000, Sql.rowsRead(checked(sql, -7.1)));
    assertEquals(16_000, Sql.rowsRead(checked(sql, (Object) null)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM chunk WHERE {d} BETWEEN 0.1 AND 1.6 ORDER BY {d}, id",
        "SELECT id FROM chunk WHERE round(CAST({d} AS NUMERIC), 8) <= 1.7 ORDER BY {d}, id",
        "SELECT c.id FROM chunk c, chunk q WHERE q.id = 77 AND c.e <-> q.e < 2 ORDER BY c.e <-> q.e",
        JOINED + ", (SELECT VECTOR '[3,4,5]' AS v) q WHERE e <-> v < 1.5 ORDER BY e <-> v",
        "SELECT count(*) FROM chunk q, LATERAL (SELECT id FROM chunk WHERE e <-> q.e < 2 ORDER BY e <-> q.e LIMIT 30) n WHERE q.doc = 7",
        "SELECT doc FROM chunk GROUP BY doc HAVING min({d}) < 1.5 ORDER BY min({d})",
        "SELECT id FROM (SELECT DISTINCT ON (doc) id, 2 - {d} AS s FROM chunk ORDER BY doc, s DESC) b WHERE s > 0.5 ORDER BY s DESC"
      })
  @Tag("long")
  void aThresholdEndsTheSearch(String query) throws SQLException {
    assertFirstRunReadsFew(withDistance(query + " LIMIT 30"));
  }

  @Test
  void theNearestChunkOfEveryDocumentTakesOnePass() throws SQLException {
    String plan =
        checked(
            withDistance(
                "SELECT max(r) FROM doc d, LATERAL (SELECT {d} AS r FROM chunk WHERE doc = d.id ORDER BY r LIMIT 1) n"));
    assertEquals(20_000, Sql.rowsRead(plan), plan);
  }

  @Test
  void aThresholdOfGroupsMayHaveItsOwnParameter() throws SQLException {
    assertFirstRunReadsFew(
        "SELECT doc FROM chunk GROUP BY doc HAVING min(e <-> ?) < 1.5 ORDER BY min(e <-> ?) LIMIT 30",
        "[3,4,5]",
        "[3,4,5]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT c.id FROM doc d LEFT JOIN chunk c ON c.doc = d.id ORDER BY {d}",
        "SELECT c.id FROM chunk c RIGHT JOIN doc d ON c.doc = d.id ORDER BY 1 - {d} DESC NULLS LAST",
        "SELECT d.name, count(c.id) FROM doc d LEFT JOIN chunk c ON c.doc = d.id GROUP BY d.id ORDER BY min({d})"
      })
  void theOptionalSideOfAJoinIsSearched(String query) throws SQLException {
    assertReadsFew(withDistance(query + " LIMIT 5"));
  }

  @Test
  void unmatchedRowsFollowTheLastDistance() throws SQLException {
    assertEquals(
        List.of("1000", "0", "1"),
        Sql.rows(
            connection,
            withDistance(
                "SELECT d.id FROM doc d LEFT JOIN chunk c ON c.doc = d.id AND c.id * 2 = 8000 ORDER BY {d}, d.id LIMIT 3")));
  }

  @Test
  void manyRowsWithTheirOwnVectorsAreNotComparedWithAllOfTheirKind() throws SQLException {
    String plan =
        Sql.analyzed(
            connection,
            "SELECT count(*) FROM chunk q, LATERAL (SELECT id FROM chunk WHERE kind = q.kind ORDER BY e <-> q.e LIMIT 2) n WHERE q.id < 300");
    assertTrue(plan.contains("VectorSearch") && !plan.contains("Window"), plan);
  }

  @Test
  void aThresholdMayBeOptional() throws SQLException {
    String sql =
        withDistance(
            "SELECT id FROM chunk WHERE CAST(? AS DOUBLE) IS NULL OR {d} < ? ORDER BY {d} LIMIT 30");
    assertFirstRunReadsFew(sql, 1.8, 1.8);
    assertEquals(30, Sql.rows(connection, sql, null, null).size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT doc, count(*), min({d}) AS r, sum(kind) FROM chunk GROUP BY doc ORDER BY r",
        "SELECT (array_agg(id ORDER BY {d}))[1] FROM chunk GROUP BY doc ORDER BY min({d})",
        "SELECT d.name, avg({d}) FROM doc d JOIN chunk c ON c.doc = d.id GROUP BY d.id ORDER BY max(1 - {d}) DESC",
        "SELECT c.id, count(d.id) FROM chunk c LEFT JOIN doc d ON d.id = c.doc GROUP BY c.id ORDER BY {d}"
      })
  void onlyTheWantedGroupsAreRead(String query) throws SQLException {
    assertReadsFew(withDistance(query + " LIMIT 5"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT e FROM chunk WHERE id = 77",
        "SELECT avg(e) FROM chunk WHERE doc = 7",
        "SELECT CAST(e AS VECTOR) FROM chunk ORDER BY id LIMIT 1"
      })
  void theQueryVectorMayComeFromARow(String row) throws SQLException {
    String sql = JOINED + ", (" + row + ") q (v) ORDER BY 1 - (e <-> v) DESC, c.id LIMIT 5";
    assertReadsFew(sql);
    Sql.execute(connection, "SET exact_search = on");
    assertTrue(checked(sql).contains("asks for exact searches"));
  }

  @Test
  @Tag("long")
  void moreOrFewerQueryVectorsThanExpectedGiveTheSameRows() throws SQLException {
    String sql =
        JOINED
            + ", chunk q WHERE q.doc = ? AND q.id * 0 = 0 AND q.kind * 0 = 0 ORDER BY c.e <-> q.e, c.id LIMIT 5";
    assertTrue(checked(sql, 7).contains("fallback: "));
    assertEquals(List.of(), Sql.rows(connection, sql, -1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WITH q AS (SELECT CAST(? AS VECTOR) AS v) SELECT id FROM chunk ORDER BY e <-> (SELECT v FROM q)",
        "WITH q AS MATERIALIZED (SELECT CAST(? AS VECTOR) AS v) " + JOINED + ", q ORDER BY e <-> v",
        JOINED + ", (VALUES (CAST(? AS VECTOR))) q (v) ORDER BY e <-> v",
        JOINED + " ORDER BY e <-> COALESCE(CAST(? AS VECTOR), NULL)"
      })
  void theQueryVectorNeedsNoDimension(String query) throws SQLException {
    assertReadsFew(query + " LIMIT 5", "[3,4,5]");
    assertEquals(
        "22000",
        assertThrows(SQLException.class, () -> Sql.rows(connection, query + " LIMIT 5", "[3,4]"))
            .getSQLState());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "meta #>> '{user}'",
        "jsonb_extract_path_text(meta, 'user')",
        "CAST(meta['user'] AS VARCHAR)",
        "JSON_VALUE(meta, '$.user')"
      })
  void aJsonMemberNeedsNoScanInAnySpelling(String member) throws SQLException {
    String sql = "SELECT id FROM chunk WHERE " + member + " = ?" + NEAREST;
    checked(sql, "11");
    assertFirstRunReadsFew(sql, "12");
  }

  @Test
  void aHybridRankOfASubqueryEqualsThatOfItsTable() throws SQLException {
    String sql =
        withDistance(
            "SELECT id, HYBRID_RANK(MATCH (body) AGAINST ('w7'), {d}, CANDIDATES => 20) AS s FROM %s ORDER BY s DESC, id");
    String ofJoin = sql.formatted("(SELECT c.*, name FROM chunk c JOIN doc d ON d.id = c.doc) j");
    assertReadsFew(ofJoin);
    assertEquals(Sql.rows(connection, sql.formatted("chunk")), Sql.rows(connection, ofJoin));
  }

  @Test
  void theRankingsOfAHybridRankShareTheCandidatesOfEachExecution() throws SQLException {
    String sql =
        withDistance(
            "SELECT id, HYBRID_RANK(MATCH (body) AGAINST ('pad'), {d}) AS s FROM chunk WHERE %s ORDER BY s DESC, id");
    String joined = sql.formatted("doc IN (SELECT id FROM doc WHERE tenant = ?)");
    for (int tenant : new int[] {3, 4, 900, 3}) {
      assertEquals(
          Sql.rows(connection, sql.formatted("doc % 500 = ?"), tenant),
          Sql.rows(connection, joined, tenant));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$.keyvalue().value",
        "$.keyvalue \t().value",
        "$ .n",
        "($).n",
        "$.*",
        "$[0].n",
        "$.\"n\"",
        "$ ? (@.n > $.user).n"
      })
  void aFilterSeesAllMembersThatItsJsonPathReads(String path) throws SQLException {
    String sql = "SELECT id FROM chunk WHERE jsonb_path_exists(meta, '%s ? (@ == 15000)')";
    for (int run = 0; run < 3; run++) {
      assertEquals(
          Sql.rows(connection, "SELECT 15000"),
          Sql.rows(connection, sql.formatted(path) + NEAREST));
    }
  }

  @Test
  void aVectorMayBePassedAsSeveralParameters() throws SQLException {
    String sql = "SELECT id FROM chunk WHERE e <-> ? < 1.5 ORDER BY e <-> ? LIMIT 50";
    assertReadsFew(sql, "[3,4,5]", "[3,4,5]");
    assertTrue(checked(sql, "[30,4,5]", "[3,4,5]").contains("fallback: "));
  }

  @Test
  void aNewValueOfAJsonMemberNeedsNoScan() throws SQLException {
    String sql = "SELECT id FROM chunk WHERE meta @> CAST(? AS JSONB)" + NEAREST;
    checked(sql, "{\"user\": 1}");
    assertFirstRunReadsFew(sql, "{\"user\": 2}");
  }

  @Test
  void aPolicyWithASubqueryDoesNotCauseAScan() throws SQLException {
    Sql.execute(connection, "SET ROLE ann");
    assertReadsFew("SELECT id FROM chunk WHERE id = 5");
    assertReadsFew("SELECT id FROM chunk" + NEAREST);
    assertReadsFew(
        "SELECT id FROM chunk WHERE MATCH (body) AGAINST ('w7') ORDER BY MATCH (body) AGAINST ('w7') DESC LIMIT 90");
  }

  @Test
  void aRowThatAPolicyHidesRaisesNoError() throws SQLException {
    Sql.execute(connection, "SET ROLE ann");
    assertEquals(
        List.of("4"),
        Sql.rows(
            connection,
            "SELECT id FROM chunk WHERE 1 / (doc % 2) = 1 ORDER BY id, 1 / (doc % 2) LIMIT 1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*) FROM doc d JOIN chunk c ON c.id BETWEEN d.id AND d.id + 1 WHERE d.id * 0 = 0 AND tenant * 0 = 0 AND left(name, 1) = 'd'",
        "SELECT doc FROM chunk GROUP BY doc HAVING min(id) > 15900 ORDER BY doc LIMIT 5",
        "SELECT sum(n) FROM doc d JOIN (SELECT doc AS k, id AS n FROM chunk UNION ALL SELECT tenant, id FROM doc) u ON k = d.id WHERE d.id * 0 = 0 AND tenant * 0 = 0 AND left(name, 1) = 'd'",
        "SELECT sum((SELECT id FROM chunk WHERE kind = d.kind ORDER BY id DESC LIMIT 1)) FROM chunk d"
      })
  void tooManyRowsFallBack(String sql) throws SQLException {
    String plan = checked(sql);
    assertTrue(plan.contains("fallback: "), plan);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM chunk ORDER BY (e <-> '[3,4,5]') + 0 LIMIT 5",
        JOINED + " ORDER BY (e <-> '[3,4,5]') + 0 LIMIT 5",
        "WITH m AS MATERIALIZED (SELECT * FROM chunk WHERE kind = 1) SELECT id FROM m" + NEAREST,
        JOINED + " ORDER BY e <-> '[3,4,5]' FETCH EXACT FIRST 5 ROWS ONLY",
        JOINED + " ORDER BY e <-> '[3,4,5]', c.id"
      })
  void staysExact(String sql) throws SQLException {
    String plan = checked(sql);
    assertFalse(plan.contains("accuracy 99"), plan);
  }

  @Test
  void theDefinitionOfAViewStaysExact() throws SQLException {
    Sql.execute(
        connection,
        "CREATE VIEW fenced AS WITH m AS MATERIALIZED (SELECT * FROM chunk) SELECT id FROM m"
            + NEAREST);
    staysExact("SELECT * FROM fenced");
    staysExact(Sql.rows(connection, "SELECT rtrim(pg_get_viewdef('fenced'), ';')").getFirst());
  }

  @Test
  void aSettingKeepsAllButPlainSearchesExact() throws SQLException {
    assertTrue(checked(JOINED + NEAREST).contains("accuracy 99"));
    Sql.execute(connection, "SET exact_search = nested");
    String plan = checked(JOINED + NEAREST);
    assertTrue(plan.contains("asks for exact searches") && !plan.contains("VectorSearch"), plan);
    assertTrue(checked("SELECT id FROM chunk" + NEAREST).contains("accuracy 99"));
  }

  private static String withDistance(String sql) {
    return sql.replace("{d}", "(e <-> '[3,4,5]')");
  }

  /** A later run could find the rows of its filter in the cache. */
  private static void assertFirstRunReadsFew(String sql, Object... parameters) throws SQLException {
    String plan = Sql.analyzed(connection, sql, parameters);
    assertTrue(Sql.rowsRead(plan) < FEW_ROWS, plan);
    checked(sql, parameters);
  }

  private static void assertReadsFew(String sql, Object... parameters) throws SQLException {
    String plan = checked(sql, parameters);
    assertTrue(Sql.rowsRead(plan) < FEW_ROWS, plan);
  }

  /** The analyzed plan of a query, which must give the rows that it gives without rewrites. */
  private static String checked(String sql, Object... parameters) throws SQLException {
    Sql.execute(connection, "SET enable_rewrites = off");
    List<String> expected = Sql.rows(connection, sql, parameters);
    Sql.execute(connection, "SET enable_rewrites = on");
    assertFalse(expected.isEmpty(), sql);
    assertEquals(expected, Sql.rows(connection, sql, parameters), sql);
    return Sql.analyzed(connection, sql, parameters);
  }

  @Test
  void tiesAndSortedSubqueriesReadFewRows() throws SQLException {
    for (String sql :
        List.of(
            "SELECT doc FROM chunk ORDER BY doc OFFSET 1 FETCH FIRST 6 ROWS WITH TIES",
            "SELECT id, n FROM (SELECT id, rank() OVER (ORDER BY doc DESC, kind) AS n FROM chunk WHERE kind > 0) r WHERE n <= 5 ORDER BY id",
            "SELECT * FROM (SELECT DISTINCT ON (doc) doc, id FROM chunk ORDER BY doc, id DESC) d WHERE doc = 7",
            "SELECT id FROM (SELECT * FROM chunk ORDER BY kind, id) s WHERE doc = 7")) {
      Sql.execute(connection, "SET enable_rewrites = off");
      var expected = Sql.rows(connection, sql);
      Sql.execute(connection, "RESET enable_rewrites");
      assertEquals(expected, Sql.rows(connection, sql), sql);
      String plan = Sql.analyzed(connection, sql);
      assertTrue(Sql.rowsRead(plan) < FEW_ROWS, plan);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact_search = on", "enable_indexscan = off"})
  void aSettingMakesEverySearchExact(String setting) throws SQLException {
    List<String> searches =
        List.of(
            "SELECT id FROM chunk" + NEAREST,
            "SELECT id FROM chunk WHERE kind = 1" + NEAREST,
            "SELECT id FROM chunk ORDER BY e <-> '[3,4,5]' FETCH APPROX FIRST 5 ROWS ONLY",
            JOINED + NEAREST,
            "SELECT id, rank() OVER (ORDER BY e <-> '[3,4,5]') FROM chunk" + NEAREST,
            "SELECT n.id FROM chunk q, LATERAL (SELECT id FROM chunk ORDER BY e <-> q.e LIMIT 3) n WHERE q.id < 3",
            "SELECT id FROM chunk ORDER BY HYBRID_RANK(e <-> '[3,4,5]', MATCH (body) AGAINST ('w7')) DESC LIMIT 5");
    for (String sql : searches) {
      assertTrue(Sql.rows(connection, "EXPLAIN " + sql).toString().contains("accuracy 99"), sql);
      Sql.execute(connection, "BEGIN;\nSET LOCAL " + setting);
      assertFalse(Sql.rows(connection, "EXPLAIN " + sql).toString().contains("accuracy 99"), sql);
      Sql.execute(connection, "COMMIT");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id, rank() OVER (ORDER BY e <-> $V) FROM chunk ORDER BY e <-> $V LIMIT 20",
        "SELECT id, rank() OVER (ORDER BY e <-> $V) FROM chunk ORDER BY e <-> $V, id LIMIT 5 OFFSET 7",
        "SELECT id, row_number() OVER (ORDER BY e <-> $V, id) AS n FROM chunk WHERE doc < 50 ORDER BY n LIMIT 5 OFFSET 2",
        "SELECT id, rank() OVER (ORDER BY e <-> $V) AS r, dense_rank() OVER (ORDER BY e <-> $V) FROM chunk ORDER BY r, id LIMIT 9",
        "SELECT id, rank() OVER (ORDER BY 1 - (e <-> $V) DESC) FROM chunk ORDER BY 1 - (e <-> $V) DESC LIMIT 5",
        "SELECT c.id, rank() OVER (ORDER BY e <-> $V) FROM chunk c JOIN doc d ON d.id = c.doc ORDER BY e <-> $V LIMIT 5",
        "SELECT max(r) FROM (SELECT rank() OVER (ORDER BY e <-> $V) AS r FROM chunk ORDER BY e <-> $V LIMIT 20) s",
        "WITH near AS (SELECT id, rank() OVER (ORDER BY e <-> $V) AS r FROM chunk ORDER BY e <-> $V LIMIT 20),"
            + " found AS (SELECT id, rank() OVER (ORDER BY MATCH (body) AGAINST ('w7') DESC) AS r FROM chunk WHERE MATCH (body) AGAINST ('w7') ORDER BY MATCH (body) AGAINST ('w7') DESC LIMIT 20)"
            + " SELECT coalesce(near.id, found.id) AS id, coalesce(1.0 / (60 + near.r), 0) + coalesce(1.0 / (60 + found.r), 0) AS score FROM near FULL JOIN found ON near.id = found.id ORDER BY score DESC, id LIMIT 5"
      })
  void aRankInTheOrderOfASearchNeedsItsFirstRowsAlone(String sql) throws SQLException {
    for (String vector :
        List.of("'[3,4,5]'", "(SELECT e FROM chunk WHERE id = 77)", "?", "CAST(? AS vector)")) {
      String query = sql.replace("$V", vector);
      assertReadsFew(
          query, query.chars().filter(letter -> letter == '?').mapToObj(_ -> "[3,4,5]").toArray());
    }
  }

  @Test
  void theRanksOfAPageCountTheRowsBeforeIt() throws SQLException {
    String sql =
        "SELECT id, rank() OVER (ORDER BY e <-> '[3,4,5]') FROM chunk ORDER BY 2, id LIMIT ? OFFSET ?";
    assertReadsFew(sql, 3, 10);
    assertReadsFew(sql, 3, null);
    assertEquals(2, Sql.rows(connection, sql, null, 15_998).size());
    assertEquals(
        2,
        Sql.rows(connection, sql.replace("? OFFSET ?", Long.MAX_VALUE + " OFFSET 15998")).size());
  }

  @Test
  void aRankByAnotherVectorThanTheSearchCountsAllRows() throws SQLException {
    String sql = "SELECT id, rank() OVER (ORDER BY e <-> %s) FROM chunk ORDER BY e <-> %s LIMIT 3";
    assertEquals(
        Sql.rows(connection, sql.formatted("'[30,4,5]'", "'[3,4,5]'")),
        Sql.rows(connection, sql.formatted("?", "?"), "[30,4,5]", "[3,4,5]"));
  }
}
