package io.phenixdb.executor.connection.avatica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.jdbc.RoutingCounts;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which statements the driver routes, and that it finds the shard that the engine selects. */
@Tag("long")
class RoutingKeysTest extends RoutingFixture {
  private static final long SEED = 43;
  private final SplittableRandom random = new SplittableRandom(SEED);

  private long number() {
    return random.nextLong() >> random.nextInt(64);
  }

  private String text() {
    return random
        .ints(random.nextInt(1 << random.nextInt(9)), 0, 6)
        .mapToObj(List.of("a", "Z", " ", "\1", "é", "😀")::get)
        .collect(Collectors.joining());
  }

  private byte[] bytes() {
    byte[] bytes = new byte[random.nextInt(400)];
    random.nextBytes(bytes);
    return bytes;
  }

  private LocalDateTime time() {
    return LocalDateTime.ofEpochSecond(
        random.nextInt(), 1_000 * random.nextInt(1_000_000), ZoneOffset.UTC);
  }

  @Test
  void randomKeysOfEveryTypeReachTheLeaderOfTheirRow() throws SQLException {
    check("BIGINT", this::number);
    check("SMALLINT", () -> (short) number());
    check("DECIMAL(18, 3)", () -> BigDecimal.valueOf((int) number(), random.nextInt(4)));
    check("VARCHAR", this::text);
    check("VARCHAR(300)", this::text);
    check("CHAR(300)", this::text);
    check("VARBINARY", this::bytes);
    check("UUID", () -> new UUID(number(), number()));
    check("DATE", () -> time().toLocalDate());
    check("TIMESTAMP", this::time);
    check("TIMESTAMP WITH TIME ZONE", () -> time().atOffset(ZoneOffset.ofHours(5)));
    check("BOOLEAN", random::nextBoolean);
    assertEquals(0, counts().relayed());
  }

  private void check(String type, Supplier<Object> values) throws SQLException {
    run("CREATE TABLE k (a " + type + ", b INT, c VARCHAR) DISTRIBUTED BY (b, c, a)");
    for (int row = 0; row < 40; row++) {
      Object value = row == 0 ? null : values.get();
      run("INSERT INTO k (b, a, c) VALUES (?, ?, 'x')", row, value);
      int node = cluster.executedOn;
      assertEquals(
          "" + node,
          run("SELECT SHARD_OF(k) % 3 FROM k WHERE b = ?", row),
          type + " " + value + ", seed " + SEED);
      if (!type.startsWith("CHAR")) { // A scan that compares CHAR values visits all shards.
        runOn(node, "SELECT b FROM k WHERE a = ? AND c = 'x' AND b = ?", value, row);
      }
    }
    run("DROP TABLE k");
  }

  @Test
  void statementsOnOneKeyAreRouted() throws SQLException {
    run("CREATE TABLE line (id INT, no INT, PRIMARY KEY (id, no)) DISTRIBUTED BY (id)");
    int key = keyOn(2);
    for (String sql :
        List.of(
            SELECT,
            UPDATE,
            SELECT + " FOR UPDATE",
            UPDATE + " RETURNING n",
            "INSERT INTO line VALUES (?, 1)",
            "INSERT INTO t VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET n = 5",
            "SELECT COUNT(*) FROM line WHERE id = ?",
            "SELECT no FROM line WHERE id = ? ORDER BY no DESC LIMIT 3",
            "SELECT n FROM t LEFT JOIN line ON line.id = t.id WHERE t.id = ?",
            "UPDATE line SET no = no + 1 WHERE id = ?",
            "DELETE FROM t WHERE id = ?")) {
      runOn(2, sql, key);
    }
    runOn(2, "SELECT n FROM t WHERE id = " + key);
    assertEquals(new RoutingCounts(12, 0), counts());
  }

  @Test
  void queriesThatAGraphLearnsFromStayAtHome() throws SQLException {
    run("CREATE TABLE link (a INT, b INT)");
    run(
        "CREATE PROPERTY GRAPH g VERTEX TABLES (t) EDGE TABLES (link SOURCE KEY (a) REFERENCES t DESTINATION KEY (b) REFERENCES t WITH (PROBABILITY LEARNED))");
    int key = keyOn(2);
    runOn(0, SELECT, key);
    runOn(2, UPDATE, key);
  }

  @Test
  void statementsThatDependOnTheirNodeStayAtHome() throws SQLException {
    int key = keyOn(2);
    for (String sql :
        List.of(
            "SELECT n FROM t WHERE id > ?",
            "SELECT pg_backend_pid() FROM t WHERE id = ?",
            "SELECT pg_notify('c', 'x') FROM t WHERE id = ?",
            "SELECT pg_advisory_xact_lock(n) FROM t WHERE id = ?",
            "SELECT (SELECT COUNT(*) FROM sys.sessions) FROM t WHERE id = ?")) {
      runOn(0, sql, key);
    }
    assertEquals(new RoutingCounts(0, 0), counts());
  }

  @Test
  void aTriggerEndsTheRoutingOfAPreparedStatement() throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(UPDATE)) {
      update.setInt(1, keyOn(1));
      update.executeUpdate();
      assertEquals(1, cluster.executedOn);
      run("CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$");
      run("CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f()");
      update.executeUpdate();
      assertEquals(0, cluster.executedOn);
    }
    assertEquals("2", run("SELECT SUM(n) FROM t"));
  }

  @Test
  void aNewLeaderCostsOneRelayedRequest() throws SQLException {
    int key = keyOn(1);
    runOn(1, UPDATE, key);
    cluster.leaders = _ -> 2;
    runOn(1, UPDATE, key);
    runOn(2, UPDATE, key);
    assertEquals(new RoutingCounts(2, 1), counts());
  }

  @Test
  void theRingFollowsASplit() throws SQLException {
    runOn(2, SELECT, keyOn(2));
    run("ALTER DATABASE SPLIT SHARD 2");
    runOn(1, SELECT, keyOn(7));
  }

  @Test
  void aBatchIsRoutedIfItHasOneShard() throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(UPDATE)) {
      for (int second : new int[] {1, 2}) {
        update.setInt(1, keyOn(1));
        update.addBatch();
        update.setInt(1, keyOn(second));
        update.addBatch();
        assertArrayEquals(new int[] {1, 1}, update.executeBatch());
        assertEquals(second == 1 ? 1 : 0, cluster.executedOn);
      }
    }
  }

  @Test
  void aClosedStatementStaysPreparedOnTheOtherNode() throws SQLException {
    int key = keyOn(1);
    runOn(1, "SELECT * FROM t WHERE id = ?", key);
    runOn(1, SELECT, key);
    run("ALTER TABLE t DROP COLUMN n");
    run("ALTER TABLE t ADD COLUMN n VARCHAR DEFAULT 'new'");
    assertEquals("new", runOn(1, SELECT, key));
    assertEquals(2, cluster.nodes.get(1).prepares.get());
  }

  @Test
  void withRoutingOffNoEnvelopeIsSent() throws SQLException {
    reconnect("routing=off");
    assertEquals("0", runOn(0, SELECT, keyOn(1)));
    assertEquals(0, cluster.nodes.get(0).envelopes.get());
    assertFails("08001", () -> reconnect("routing=maybe"));
  }
}
