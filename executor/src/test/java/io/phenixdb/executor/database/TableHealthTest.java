package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.phenixdb.executor.monitor.health.DataHealth;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entropy, unread data and clustering. */
@Tag("long")
class TableHealthTest {
  private static final String SUM = "SELECT COUNT(*), SUM(id), SUM(tenant), MAX(note) FROM event";

  @TempDir Path folder;
  private ClockedDatabase db;

  @AfterEach
  void close() {
    db.close();
  }

  private final DecisionLog log = new DecisionLog();
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private DataHealth health;

  @BeforeEach
  void create() {
    db = new ClockedDatabase(folder);
    fill("'same'");
    health = new DataHealth(db.database.engine(), log, meters, db.clock);
  }

  /** Eight full segments, in each of which all 64 tenants are equally frequent. */
  private void fill(String note) {
    db.execute(
        "CREATE TABLE event (id INT PRIMARY KEY, tenant INT, note VARCHAR)",
        "INSERT INTO event SELECT x, x * 37 % 64, " + note + " FROM generate_series(1, 8192) g (x)",
        "CHECKPOINT");
  }

  private void step(boolean mayCluster) {
    db.pass(Duration.ofMinutes(5));
    health.step(mayCluster, () -> {});
  }

  private double gauge(String name) {
    return meters.get("phenix.health." + name).gauge().value();
  }

  private void scan(int times, String condition) {
    PreparedStatement query = db.session.prepare("SELECT SUM(id) FROM event WHERE " + condition);
    for (int i = 0; i < times; i++) {
      try (Result result = query.execute(List.of(i % 64), 0, 0)) {
        Sessions.drain(result);
      }
    }
  }

  private double rowsRead(String condition) {
    db.query("SELECT pg_stat_statements_reset()");
    db.query("SELECT SUM(id) FROM event WHERE " + condition);
    return db.number("SELECT SUM(hot_rows_read + warm_rows_read) FROM pg_stat_statements");
  }

  @Test
  void entropyIsThatOfTheFrequenciesOfTheValues() {
    assertEquals(
        List.of(List.of("id", 10.0, 8L), List.of("note", 0.0, 8L), List.of("tenant", 6.0, 8L)),
        db.query(
            "SELECT column_name, ROUND(entropy_bits, 6), COUNT(*) FROM sys.segment_health"
                + " GROUP BY 1, 2 ORDER BY 1"));
    String tenant = " FROM sys.segment_health WHERE column_name = 'tenant'";
    assertEquals(6, db.number("SELECT AVG(bits_per_value)" + tenant), 0.5);
    assertEquals(64, db.number("SELECT AVG(compression_ratio * bits_per_value)" + tenant), 1e-9);
    assertTrue(Double.isNaN(gauge("entropy.bits")));
    step(false);
    assertEquals(16.0 / 3, gauge("entropy.bits"), 1e-9);
    assertEquals(
        db.number("SELECT compression_ratio FROM sys.table_health"), gauge("compression.ratio"));
  }

  @Test
  void dataIsUnreadAfterNinetyDaysAndInspectionsAreNoReads() {
    db.execute(
        "CREATE TABLE v AS SELECT CAST(ARRAY[id, 1] AS VECTOR(2)) AS e FROM event LIMIT 600");
    db.execute("CHECKPOINT");
    String unread = "SELECT unread_rows FROM sys.table_health ORDER BY table_name";
    db.query(unread);
    db.pass(Duration.ofDays(89));
    assertEquals(List.of(List.of(0L), List.of(0L)), db.query(unread));
    db.query("SELECT * FROM event WHERE id = 1");
    assertEquals(1, db.query("SELECT * FROM sys.vector_health").size());
    step(false);
    db.pass(Duration.ofDays(2));
    assertEquals(List.of(List.of(7 * 1024L), List.of(600L)), db.query(unread));
    step(false);
    assertEquals(
        db.number("SELECT SUM(unread_bytes) FROM sys.table_health"), gauge("unread.bytes"));
  }

  @Test
  void clusteringSkipsRowsKeepsAnswersAndOutlastsCompactionAndARestart() {
    db.execute("DELETE FROM event WHERE id % 100 = 0", "INSERT INTO event VALUES (0, NULL, 'z')");
    List<List<Object>> before = db.query(SUM);
    try (Session reader = db.database.connect("")) {
      run(reader, "BEGIN");
      assertEquals(before, rows(reader, SUM));
      db.execute("CLUSTER event BY (tenant)", "CHECKPOINT");
      assertEquals(before, rows(reader, SUM));
    }
    db.execute("CHECKPOINT");
    db.reopen();
    assertEquals(before, db.query(SUM));
    assertEquals(List.of(List.of(37)), db.query("SELECT tenant FROM event WHERE id = 4097"));
    assertTrue(rowsRead("tenant = 5") < 8192 / 6.0);
    assertEquals(List.of(), db.query("CHECK DATABASE"));
    db.execute("CLUSTER event BY (tenant)");
    assertEquals(List.of(), db.query("SELECT * FROM sys.tier_moves"));
  }

  @Test
  void textsAndDoublesClusterAndAnIndexStandsForItsFirstColumn() {
    db.execute(
        "UPDATE event SET note = 'n' || tenant",
        "ALTER TABLE event ADD COLUMN score DOUBLE",
        "UPDATE event SET score = CASE WHEN id % 9 > 0 THEN tenant * 5 % 64 - 0.5 END",
        "CREATE INDEX by_note ON event (note, id)",
        "CLUSTER event USING by_note",
        "DROP INDEX by_note");
    assertTrue(rowsRead("note = 'n5'") < 8192 / 4.0);
    db.execute("CLUSTER event BY (score)");
    assertTrue(rowsRead("score > 60") < 8192 / 4.0);
  }

  @Test
  void clusteringLeavesPartitionsHistoryAndRowSecurityAsTheyAre() {
    db.execute(
        "CREATE TABLE part (id INT, tenant INT) PARTITION BY RANGE (id)",
        "CREATE TABLE low PARTITION OF part FOR VALUES FROM (0) TO (1000)",
        "CREATE TABLE high PARTITION OF part DEFAULT",
        "INSERT INTO part SELECT id, tenant FROM event",
        "ALTER TABLE event ADD SYSTEM VERSIONING",
        "CREATE USER boss SUPERUSER",
        "CREATE USER ann",
        "ALTER TABLE event OWNER TO ann",
        "ALTER TABLE event ENABLE ROW LEVEL SECURITY",
        "ALTER TABLE event FORCE ROW LEVEL SECURITY",
        "CREATE POLICY own ON event USING (tenant = 5)");
    try (Session ann = db.database.connect("ann")) {
      assertEquals(0, run(ann, "CLUSTER event BY (tenant)"), "the count would tell hidden rows");
      assertEquals(128L, value(ann, "SELECT COUNT(*) FROM event"));
    }
    db.execute("CLUSTER part BY (tenant)");
    assertEquals(2 * 8192, db.number("SELECT SUM(row_count) FROM sys.tier_moves"));
    assertEquals(8192, db.number("SELECT COUNT(*) FROM event FOR SYSTEM_TIME ALL"));
    assertEquals(999, db.number("SELECT COUNT(*) FROM low"));
  }

  @Test
  void theAdviceForUnreadRowsNamesNoHiddenTable() {
    db.execute(
        "ALTER TABLE event ADD SYSTEM VERSIONING", "UPDATE event SET tenant = 1", "CHECKPOINT");
    db.query("SELECT * FROM sys.heat_map_segment");
    db.pass(Duration.ofDays(120));
    List<List<Object>> advice =
        db.query("SELECT statement FROM sys.advice WHERE statement LIKE '%TIER POLICY%'");
    assertEquals(1, advice.size(), advice::toString);
    db.execute((String) advice.getFirst().getFirst());
  }

  @Test
  void aMuchFilteredColumnIsClusteredOnceThatHasPaid() {
    String advice = "SELECT filter_column, expected_saving > 0.8, advice FROM sys.table_health";
    scan(10, "tenant = ?");
    assertEquals(List.of(Arrays.asList("tenant", true, null)), db.query(advice));
    step(true);
    scan(200, "tenant = ?");
    assertEquals(
        List.of(List.of("tenant", true, "CLUSTER main.event BY (tenant)")), db.query(advice));
    step(false);
    assertEquals(1, gauge("unclustered.tables"));
    assertEquals(List.of(), log.all());

    step(true);
    assertEquals(List.of("kept"), log.all().stream().map(DecisionLog.Decision::outcome).toList());
    assertEquals(0, gauge("unclustered.tables"));
    assertTrue(rowsRead("tenant = 5") < 8192 / 6.0);
    scan(200, "tenant = ?");
    assertEquals(List.of(Arrays.asList(null, null, null)), db.query(advice));
  }

  @Test
  void clusteringIsNotAdvisedWhereOtherScansWouldLoseAsMuch() {
    db.execute("DROP TABLE event");
    fill("LPAD('' || x, 4, '0')");
    scan(200, "tenant = ?");
    assertEquals(1, db.number("SELECT COUNT(filter_column) FROM sys.table_health"));
    scan(32, "note < '0100' AND id + 0 > ?");
    assertEquals(0, db.number("SELECT COUNT(filter_column) FROM sys.table_health"));
  }

  @Test
  void aClusteringThatDoesNotHelpIsUndone() {
    // Zone maps have no bounds for such long texts.
    db.execute("DROP TABLE event");
    fill("x * 37 % 64 || REPEAT('x', 260)");
    List<List<Object>> before = db.query("SELECT id FROM event");
    scan(200, "note > '7' AND note < '8' AND id + 0 > ?");
    step(true);
    assertEquals(
        List.of("reverted"), log.all().stream().map(DecisionLog.Decision::outcome).toList());
    assertEquals(before, db.query("SELECT id FROM event"));
    scan(200, "note > '7' AND note < '8' AND id + 0 > ?");
    step(true);
    assertEquals(1, log.all().size());
  }

  @Test
  void otherUsersSeeNeitherHealthNorCostsAndCannotClusterATable() {
    db.execute("CREATE USER boss SUPERUSER", "CREATE USER ann", "GRANT SELECT ON event TO ann");
    try (Session ann = db.database.connect("ann")) {
      Stream.concat(
              Stream.of(
                      "segment_health",
                      "table_health",
                      "vector_health",
                      "costs",
                      "cost_forecast",
                      "tenant_costs",
                      "tenant_drift",
                      "placement",
                      "hardware",
                      "memory")
                  .map(table -> "SELECT * FROM sys." + table),
              Stream.of("EXPLAIN TIER POLICY", "CLUSTER event BY (tenant)"))
          .forEach(sql -> assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(ann, sql)));
    }
  }
}
