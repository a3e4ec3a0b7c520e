package io.phenixdb.executor.operator.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.database.Sessions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which operators run in the shards, and that the answers are those of a database without shards.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FragmentsTest {
  private static final List<String> OUTER_JOINS =
      List.of("JOIN", "LEFT JOIN", "RIGHT JOIN", "FULL JOIN");

  private final ThreeDatabases db = new ThreeDatabases();

  @BeforeAll
  void fill() {
    db.run(
        "CREATE TABLE a (id INT PRIMARY KEY, k INT, g INT, d DECIMAL(9, 2), f DOUBLE, n NUMERIC, s VARCHAR) DISTRIBUTED BY (k)",
        "CREATE TABLE b (id INT PRIMARY KEY, k BIGINT, g INT) DISTRIBUTED BY (k)",
        "CREATE TABLE c (id INT PRIMARY KEY, g INT) DISTRIBUTED BY (id)",
        "CREATE TABLE r (g INT PRIMARY KEY, name VARCHAR) DISTRIBUTED REPLICATED",
        "CREATE TABLE home (g INT)",
        "CREATE TABLE nothing (k INT, v INT) DISTRIBUTED BY (k)",
        """
        INSERT INTO a SELECT x, NULLIF(x % 41, 0), NULLIF(x % 7, 0), NULLIF(x % 13, 0) / 4.0, x / 8.0e0, x * 1.25, 's' || x % 11
        FROM generate_series(1, 400) AS t (x)\
        """,
        "INSERT INTO b SELECT x, NULLIF(x % 31 + 20, 20), x % 5 FROM generate_series(1, 300) AS t (x)",
        "INSERT INTO c SELECT x, x % 9 FROM generate_series(1, 5000) AS t (x)",
        "INSERT INTO r VALUES (1, 'one'), (2, 'two'), (3, 'three'), (99, 'unused')",
        "INSERT INTO home VALUES (1), (2)",
        "ANALYZE");
  }

  @BeforeEach
  void begin() {
    db.run("BEGIN");
  }

  @AfterEach
  void rollBack() {
    db.run("ROLLBACK", "RESET ROLE");
  }

  @AfterAll
  void close() {
    db.close();
  }

  @Test
  void filtersAndProjectionsRunInTheShards() {
    db.assertPushed("UPPER", "SELECT id, upper(s) FROM a WHERE g = ? AND s LIKE 's1%'", 3);
    assertEquals(List.of(1, 2, 3, 4), db.remote.takeAsked());
    db.assertPushed("Scan", "SELECT id FROM a WHERE g = ANY (?)", (Object) new Object[] {1, null});
    db.assertKept("Scan", "SELECT * FROM a");
    db.assertKept("KeyLookup", "SELECT g + 1 FROM c WHERE id = 7 AND g > 0");
    db.assertKept("KeyLookup", "UPDATE c SET g = g + 1 WHERE id = 7");
    db.assertKept("Scan", "SELECT name FROM r WHERE name LIKE 't%'");
  }

  @Test
  void joinsOnTheDistributionKeysRunInTheShards() {
    for (String join : OUTER_JOINS) {
      db.assertPushed("Join", "SELECT a.id, b.id FROM a " + join + " b ON a.k = b.k AND a.g > b.g");
      db.assertPushed(
          "Join", "SELECT a.id, b.id FROM a " + join + " b ON a.k IS NOT DISTINCT FROM b.k");
      db.assertKept("Join", "SELECT a.id, b.id FROM a " + join + " b ON a.k = b.g");
      db.assertKept("Join", "SELECT a.id, b.id FROM a " + join + " b ON a.k + 1 = b.k");
    }
    db.assertPushed("Join", "SELECT id FROM a WHERE EXISTS (SELECT FROM b WHERE b.k = a.k)");
    db.assertPushed("Join", "SELECT id FROM a WHERE NOT EXISTS (SELECT FROM b WHERE b.k = a.k)");
    db.assertPushed("KeyLookupJoin", "SELECT b.id, c.g FROM b JOIN c ON c.id = b.k WHERE b.id = 5");
    db.assertKept("KeyLookupJoin", "SELECT b.id, c.g FROM b JOIN c ON c.id = b.g WHERE b.id = 6");
    db.assertPushed("Join", "SELECT id FROM a JOIN home USING (g)");
    assertEquals(1, db.answer("SELECT id FROM a WHERE k NOT IN (SELECT k FROM b)").size());
  }

  @Test
  void theNullsOfAnOuterJoinAreNoDistributionKey() {
    for (String join : List.of("LEFT JOIN", "FULL JOIN")) {
      db.assertSplit(
          "Aggregate", "SELECT b.k, COUNT(*) FROM a " + join + " b ON a.k = b.k GROUP BY b.k");
    }
    db.assertPushed(
        "Aggregate", "SELECT a.k, COUNT(b.id) FROM a LEFT JOIN b ON a.k = b.k GROUP BY a.k");
  }

  @Test
  void keysOfUnlikeTypesAreNotColocated() {
    db.run(
        "CREATE TABLE tenths (k DECIMAL(5, 1), j DECIMAL(5, 2)) DISTRIBUTED BY (k)",
        "CREATE TABLE cents (k DECIMAL(5, 2)) DISTRIBUTED BY (k)",
        "CREATE TABLE reals (k DOUBLE) DISTRIBUTED BY (k)",
        "CREATE TABLE pairs (k INT, g INT) DISTRIBUTED BY (k, g)",
        "CREATE TABLE turned (k INT, g INT) DISTRIBUTED BY (g, k)");
    for (String table : List.of("tenths", "cents", "reals")) {
      db.run("INSERT INTO " + table + " (k) SELECT k FROM b");
      db.assertKept("Join", "SELECT a.id FROM a FULL JOIN " + table + " USING (k)");
    }
    db.assertKept("Join", "SELECT cents.k FROM tenths JOIN cents USING (k)");
    db.run("INSERT INTO pairs SELECT k, g FROM a", "INSERT INTO turned SELECT k, g FROM a");
    db.assertKept("Join", "SELECT k, g FROM pairs JOIN turned USING (k, g)");
    db.assertKept("Join", "SELECT a.id FROM pairs FULL JOIN a USING (k)");
    db.assertPushed("Join", "SELECT p.k FROM pairs p JOIN turned t ON p.k = t.g AND p.g = t.k");
  }

  @Test
  void aReplicatedTableJoinsInTheShardsUnlessItsRowsAreReturnedAlone() {
    db.assertPushed("Join", "SELECT id, name FROM a JOIN r USING (g)");
    db.assertPushed("Join", "SELECT id, name FROM a LEFT JOIN r USING (g)");
    db.assertPushed("Join", "SELECT id, name FROM r RIGHT JOIN a USING (g)");
    db.assertPushed("Join", "SELECT id, name FROM a JOIN r ON a.g < r.g");
    db.assertPushed("Join", "SELECT id FROM a WHERE NOT EXISTS (SELECT FROM r WHERE r.g = a.g)");
    db.assertKept("Join", "SELECT id, name FROM r LEFT JOIN a USING (g)");
    db.assertKept("Join", "SELECT id, name FROM a FULL JOIN r USING (g)");
    db.assertKept("Join", "SELECT name FROM r WHERE EXISTS (SELECT FROM a WHERE r.g = a.g)");
    db.assertKept("Join", "SELECT name FROM r WHERE NOT EXISTS (SELECT FROM a WHERE r.g = a.g)");
    db.assertPushed(
        "Join",
        "SELECT id FROM a JOIN (SELECT g FROM r ORDER BY name LIMIT 2) s USING (g) ORDER BY id");
    db.assertPushed("Join", "SELECT id, SHARD_OF(r) > 4 FROM a JOIN r USING (g)");
  }

  @Test
  void aggregatesAreMergedUnlessTheirGroupsContainTheKey() {
    String calls =
        """
        COUNT(*), COUNT(g), SUM(g), AVG(g), SUM(d), AVG(d), SUM(f), AVG(f), SUM(n), AVG(n), MIN(s), MAX(d),
        BOOL_AND(g > 1), BOOL_OR(g > 5), BIT_XOR(id), SUM(id) FILTER (WHERE g = 2), AVG(g) FILTER (WHERE id < 0),
        AVG(id * INTERVAL '1' MINUTE)\
        """;
    for (String where : List.of("", " WHERE id < 0", " WHERE k IN (5, 6)", " WHERE id = g")) {
      String from = " FROM a" + where;
      db.assertSplit("Aggregate", "SELECT " + calls + from);
      db.assertSplit("Aggregate", "SELECT s, " + calls + from + " GROUP BY s");
      db.assertPushed(
          "Aggregate", "SELECT k, s, " + calls + ", MEDIAN(id)" + from + " GROUP BY k, s");
      db.assertSplit(
          "Aggregate", "SELECT k, s, GROUPING(k, s), " + calls + from + " GROUP BY CUBE (k, s)");
    }
    db.assertPushed("Aggregate", "SELECT s, COUNT(*) FROM a WHERE k = 5 GROUP BY s");
    db.assertSplit("Aggregate", "SELECT COUNT(*), SUM(v), AVG(v), MIN(v) FROM nothing");
    db.assertSplit("Aggregate", "SELECT COUNT(*) FROM a WHERE k = ?", (Object) null);
    db.assertKept("Aggregate", "SELECT s, MEDIAN(id), COUNT(*) FROM a GROUP BY s");
    db.assertPushed(
        "Window", "SELECT id, RANK() OVER (PARTITION BY k ORDER BY g) FROM a ORDER BY id");
    db.assertKept(
        "Window", "SELECT id, RANK() OVER (PARTITION BY g ORDER BY k) FROM a ORDER BY id");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COUNT(DISTINCT k), COUNT(DISTINCT g) FROM a",
        "g, SUM(DISTINCT d), AVG(DISTINCT k) FILTER (WHERE id > 9) FROM a GROUP BY g",
        "BIT_XOR(DISTINCT k), ARRAY_AGG(DISTINCT s ORDER BY s), MAX(DISTINCT g) FROM a",
        "COUNT(DISTINCT g), ARRAY_AGG(DISTINCT s ORDER BY s) FROM a WHERE k = 5",
        "SUM(DISTINCT b.k), COUNT(DISTINCT a.s), COUNT(*) FROM a JOIN b ON a.k = b.k"
      })
  void aDistinctKeyCountsOnceBesideOtherDistinctValues(String query) {
    db.assertSplit("Aggregate", "SELECT " + query);
  }

  @Test
  void aDistinctValueCountsOnce() {
    db.assertPushed("DISTINCT", "SELECT g, COUNT(DISTINCT k), AVG(DISTINCT k) FROM a GROUP BY g");
    db.assertKept(
        "DISTINCT",
        "SELECT COUNT(DISTINCT g), SUM(DISTINCT d) FILTER (WHERE id > 390), AVG(id) FROM a");
    db.assertKept("DISTINCT", "SELECT g, COUNT(DISTINCT k), COUNT(*) FROM a GROUP BY ROLLUP (g)");
    db.assertSplit("Aggregate", "SELECT ARRAY_AGG(DISTINCT s ORDER BY s DESC) FROM a");
    db.assertSplit("Aggregate", "SELECT DISTINCT g, s FROM a");
  }

  @Test
  void onlyTheWholeSumCanOverflow() {
    db.run(
        "CREATE TABLE big (k INT, v DECIMAL(38, 0)) DISTRIBUTED BY (k)",
        "INSERT INTO big SELECT x, 0 FROM generate_series(1, 20) AS t (x)");
    Object other =
        Sessions.value(
            db.sharded(),
            "SELECT MIN(k) FROM big WHERE SHARD_OF(big) <> (SELECT SHARD_OF(big) FROM big WHERE k = 1)");
    String large = "6" + "0".repeat(37);
    db.run("INSERT INTO big VALUES (1, %s), (1, %s)".formatted(large, large));
    assertEquals(List.of("22003"), db.answer("SELECT SUM(v) FROM big"));
    db.run("INSERT INTO big VALUES (%s, -%s)".formatted(other, large));
    assertEquals("[" + large + "]", db.answer("SELECT SUM(v) FROM big").getLast());
  }

  @Test
  void eachShardReturnsOnlyItsFirstRows() {
    db.assertSplit("Sort", "SELECT id FROM a ORDER BY g DESC, d, id LIMIT 7 OFFSET 30");
    String paged = "SELECT id FROM a ORDER BY s, id LIMIT ? OFFSET ?";
    db.assertSplit("Sort", paged, 5, 11);
    db.assertSplit("Sort", paged, null, 390);
    db.assertSplit("Sort", paged, 3, null);
    db.assertSplit("Sort", paged, Integer.MAX_VALUE, 390);
    db.assertSplit(
        "Sort", "SELECT id FROM a ORDER BY s, id LIMIT " + Long.MAX_VALUE + " OFFSET 390");
    assertEquals(List.of("2201W"), db.answer(paged, -1, 1));
    assertEquals(List.of("2201X"), db.answer(paged, 1, -1));
    db.assertSplit(
        "Limit", "SELECT COUNT(*) FROM (SELECT id FROM a WHERE g = 1 LIMIT 20 OFFSET 45) t");
    db.assertPushed(
        "IndexScan", "SELECT id, g FROM c WHERE g > 2 ORDER BY id DESC LIMIT 9 OFFSET 2");
    db.assertPushed("IndexScan", "SELECT MIN(id), MAX(id) FROM c");
    db.assertKept("IndexScan", "SELECT id FROM c WHERE id < 20 AND g > 2 ORDER BY id");
    db.assertKept("Sort", "SELECT id FROM a WHERE g = 1 ORDER BY s, id");
  }

  @Test
  void conditionsOnTheKeyOrTheShardSelectShards() {
    Object shard = Sessions.value(db.sharded(), "SELECT SHARD_OF(c) FROM c WHERE id = 5");
    db.assertPushed("Scan", "SELECT id FROM a WHERE k = ?", 5);
    assertEquals(List.of(shard), db.remote.takeAsked());
    db.assertPushed("Scan", "SELECT id FROM a WHERE k IN (5, 6, NULL)");
    assertTrue(db.remote.takeAsked().size() <= 2);
    db.assertPushed("Join", "SELECT a.id, b.id FROM a LEFT JOIN b ON a.k = b.k AND b.k = 25");
    assertEquals(4, db.remote.takeAsked().size());
    assertAsks(List.of(2), "SHARD_OF(c) = 2");
    assertAsks(List.of(3), "SHARD_OF(c) = ? AND g > 1", 3);
    assertAsks(List.of(1, 4), "SHARD_OF(c) IN (1, 4, 9)");
    assertAsks(List.of(3, 4), "SHARD_OF(c) > ?", 2);
    assertAsks(List.of(), "SHARD_OF(c) = ?", (Object) null);
    assertAsks(List.of(1), "random() < 2 AND SHARD_OF(c) = 1");
    assertAsks(List.of(1, 2, 3, 4), "SHARD_OF(c) = 1 OR g = 1");
  }

  private void assertAsks(List<Integer> shards, String condition, Object... parameters) {
    var unused = db.remote.takeAsked();
    List<List<Object>> rows =
        Sessions.rows(
            db.sharded(),
            "SELECT DISTINCT SHARD_OF(c) FROM c WHERE " + condition + " ORDER BY 1",
            parameters);
    assertEquals(shards, db.remote.takeAsked(), condition);
    assertEquals(shards, rows.stream().map(List::getFirst).toList(), condition);
  }

  @Test
  void theCoordinatorComputesWhatNeedsTheSession() {
    db.run("SET LOCAL app.g = '3'", "SET LOCAL TIME ZONE 'Asia/Tokyo'");
    db.assertPushed(
        "Scan", "SELECT id, CURRENT_USER FROM a WHERE g = current_setting('app.g')::INT");
    db.assertPushed("Scan a", "SELECT id FROM a WHERE g = (SELECT MAX(g) FROM home)");
    db.assertPushed("Project", "SELECT (DATE '2020-01-01' + id)::TIMESTAMPTZ::VARCHAR FROM a");
    assertEquals(List.of("21000"), db.answer("SELECT id FROM a WHERE g = (SELECT g FROM home)"));
    db.assertPushed(
        "Scan a", "SELECT CASE WHEN id < 0 THEN (SELECT g FROM home) ELSE id END FROM a");
    db.assertPushed(
        "Scan", "SELECT k FROM nothing WHERE v::VARCHAR = current_setting('app.unset') OR k = 1");
    db.assertPushed(
        "Scan a",
        "SELECT (SELECT COUNT(*) FROM r ASOF JOIN (SELECT g FROM a WHERE id > home.g * 199) q MATCH_CONDITION r.g >= q.g ON r.g > 0) FROM home");
  }

  @Test
  void whatIsVolatileOrRunsSqlStaysAtTheCoordinator() {
    db.run(
        "CREATE SEQUENCE numbers",
        "CREATE FUNCTION known(x INT) RETURNS BOOLEAN LANGUAGE plpgsql STABLE AS 'BEGIN RETURN x IN (SELECT g FROM home); END'");
    db.assertKept("NEXT", "SELECT nextval('numbers') FROM a WHERE g = 1");
    db.assertKept("RANDOM", "SELECT id FROM a WHERE random() < 2 + id");
    db.assertKept("known", "SELECT id FROM a WHERE id > 9 AND known(g)");
    db.assertPushed("<>", "SELECT id FROM a WHERE s <> 's1' AND known(g)");
    db.assertKept("Scan", "SELECT id FROM a WHERE g = 1 FOR UPDATE");
  }

  @Test
  void fragmentsSeeAndChangeTheRowsOfTheirTransaction() {
    db.run(
        "INSERT INTO a (id, k, g) VALUES (1000, 1, 1), (1001, NULL, 1)",
        "INSERT INTO r VALUES (4, 'four')");
    db.assertPushed("Scan", "UPDATE a SET k = k + 1, g = 4 WHERE g = 1");
    db.assertPushed("Scan", "DELETE FROM a WHERE g = 2 RETURNING id");
    db.assertPushed("Join", "UPDATE a SET s = name FROM r WHERE r.g = a.g");
    db.assertPushed("Scan", "UPDATE b SET id = id + 1 WHERE g >= 0");
    db.assertPushed("Scan", "INSERT INTO a (id, k) SELECT id + 2000, k + 1 FROM a WHERE id > 0");
    db.assertPushed(
        "Join",
        "MERGE INTO c USING (SELECT DISTINCT k FROM b) s ON c.id = s.k WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (-1, 0)");
    db.assertPushed("Join", "SELECT a.*, name FROM a LEFT JOIN r USING (g)");
    db.assertSplit("Aggregate", "SELECT SUM(id), COUNT(*) FROM c");
  }

  @Test
  void rowPoliciesComeFirstInTheShardsToo() {
    db.run(
        "CREATE ROLE reader",
        "GRANT SELECT ON a, b, home TO reader",
        "ALTER TABLE a ENABLE ROW LEVEL SECURITY",
        "ALTER TABLE b ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY own ON a USING (g <> 3 AND CURRENT_USER = 'reader')",
        "CREATE POLICY listed ON b USING (EXISTS (SELECT FROM home WHERE home.g = b.g))",
        "SET ROLE reader");
    db.assertSplit("Aggregate", "SELECT COUNT(*) FROM a WHERE 100 / (g - 3) > 0");
    db.assertPushed("100 /", "SELECT COUNT(*) FROM b WHERE 100 / (g - 3) < 0");
  }

  @Test
  void aTableWhoseRowsMoveIsReadAtTheCoordinator() {
    db.onShards("ALTER TABLE b SET DISTRIBUTED BY (g)");
    db.assertKept("Aggregate", "SELECT g, COUNT(*) FROM b WHERE id > 5 GROUP BY g");
    db.assertKept("Join", "SELECT a.id, b.id FROM a JOIN b ON a.k = b.g WHERE a.g = 1");
  }

  @Test
  void partitionsRunInTheShards() {
    db.run(
        "COMMIT",
        "CREATE TABLE p (k INT, g INT) PARTITION BY RANGE (g)",
        "CREATE TABLE low PARTITION OF p FOR VALUES FROM (0) TO (3)",
        "CREATE TABLE high PARTITION OF p FOR VALUES FROM (3) TO (9)");
    db.onShards("ALTER TABLE p SET DISTRIBUTED BY (k)");
    db.run("BEGIN", "INSERT INTO p SELECT k, g FROM b");
    db.assertPushed("Aggregate", "SELECT k, SUM(g) FROM low GROUP BY k");
    db.assertSplit(
        "Aggregate", "SELECT COUNT(*) FROM (SELECT k FROM high UNION ALL SELECT k FROM a) t");
  }

  @Test
  void historyIsReadAtTheCoordinator() {
    db.run(
        "CREATE TABLE past (id INT PRIMARY KEY, k INT) WITH SYSTEM VERSIONING DISTRIBUTED BY (k)",
        "INSERT INTO past SELECT id, k FROM a",
        "COMMIT",
        "UPDATE past SET k = k + 1 WHERE id > 100",
        "BEGIN");
    db.assertKept(
        "Aggregate", "SELECT k, COUNT(*) FROM past FOR SYSTEM_TIME ALL WHERE id > 5 GROUP BY k");
    db.assertPushed("Aggregate", "SELECT k, COUNT(*) FROM past GROUP BY k");
  }

  @Test
  void explainAnalyzeAddsTheCountsOfAllShards() {
    String plan =
        String.join("\n", db.explain("ANALYZE SELECT g, COUNT(*) FROM c WHERE g < 3 GROUP BY g"));
    assertTrue(plan.matches("(?s).*Gather [^\n]*actual rows=12 .*shards: all 4.*"), plan);
    assertTrue(
        plan.matches("(?s).*Scan c [^\n]*actual rows=1667 [^\n]*runs=4.*HOT: 5000 rows.*"), plan);
    plan = String.join("\n", db.explain("ANALYZE SELECT k, COUNT(*) FROM a GROUP BY k LIMIT 1"));
    assertTrue(plan.matches("(?s).*Scan a [^\n]*actual rows=400 .*"), plan);
  }
}
