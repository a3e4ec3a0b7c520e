package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subscription of PostgreSQL 18 follows a server process. */
@Tag("long")
class SubscriptionTest {
  @TempDir Path folder;

  /** Starts PostgreSQL 18, whose workers then reconnect at once. */
  static TestPostgres startSubscriber() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "PostgreSQL 18 is not installed");
    TestPostgres postgres = TestPostgres.start(TestPostgres.version18().orElseThrow());
    new Endpoint(postgres.url("postgres"))
        .run("ALTER SYSTEM SET wal_retrieve_retry_interval = 200", "SELECT pg_reload_conf()");
    return postgres;
  }

  static void assertEqualTables(Endpoint source, Endpoint copy, String... tables)
      throws SQLException {
    source.run("INSERT INTO finish SELECT count(*) FROM finish");
    copy.await("count(*) = %s FROM finish".formatted(source.value("SELECT count(*) FROM finish")));
    copy.await("bool_and(srsubstate = 'r') FROM pg_subscription_rel");
    for (String table : tables) {
      List<String> rows = source.rows("SELECT * FROM " + table).stream().sorted().toList();
      assertFalse(rows.isEmpty(), table);
      assertEquals(rows, copy.rows("SELECT * FROM " + table).stream().sorted().toList(), table);
    }
  }

  private static void subscribe(Endpoint copy, int port) throws SQLException {
    copy.run(
        "CREATE SUBSCRIPTION copy CONNECTION 'host=127.0.0.1 port=%s dbname=shop user=postgres' PUBLICATION shop"
            .formatted(port));
  }

  @Test
  void theTablesAreEqualAfterWritesAddedColumnsAndKills() throws Exception {
    try (TestPostgres postgres = startSubscriber();
        ServerProcess server = new ServerProcess(folder)) {
      Endpoint source = server.ready();
      Endpoint copy = new Endpoint(postgres.url("postgres"));
      assertTrue(copy.value("SHOW server_version").startsWith("18."));
      copy.run(Writers.TABLES);
      source.run(Writers.TABLES);
      source.run(Writers.FILL, "CREATE PUBLICATION shop FOR ALL TABLES");
      try (Writers writers = new Writers(source)) {
        writers.await(200);
        subscribe(copy, server.port);
        for (int round = 1; round <= 4; round++) {
          writers.await(300);
          String add =
              "ALTER TABLE account ADD COLUMN c"
                  + round
                  + (round % 2 == 0 ? " TEXT" : " INT DEFAULT 7");
          copy.run(add);
          source.run(add, round == 2 ? "TRUNCATE entry" : "UPDATE account SET name = 'all'");
          writers.columns.add("c" + round);
          writers.await(300);
          copy.run("SELECT pg_terminate_backend(pid) FROM pg_stat_subscription");
          writers.await(300);
          server.crash();
        }
        writers.await(300);
      }
      assertEqualTables(source, copy, "account", "entry");
      assertEquals(
          "0",
          copy.value(
              "SELECT confl_insert_exists + confl_update_missing + confl_delete_missing FROM pg_stat_subscription_stats"));
      copy.run("DROP SUBSCRIPTION copy");
      assertEquals(
          List.of(),
          source.rows("SELECT slot_name FROM pg_replication_slots WHERE slot_name = 'copy'"));
    }
  }

  @Test
  void theTablesAreEqualAfterChangesThatDoNotMapToSingleRows() throws Exception {
    String[] tables = {
      "CREATE TABLE finish (id INT PRIMARY KEY)",
      "CREATE TABLE ranked (id INT PRIMARY KEY, place INT UNIQUE, twice INT GENERATED ALWAYS AS (2 * place) STORED)",
      "CREATE TABLE keyless (a INT, b TEXT)",
      "CREATE TABLE retyped (id INT PRIMARY KEY, n INT, v VECTOR(2))",
      "CREATE TABLE parted (id INT PRIMARY KEY, n INT) PARTITION BY RANGE (id)",
      "CREATE TABLE low PARTITION OF parted FOR VALUES FROM (0) TO (10)",
      "CREATE TABLE high PARTITION OF parted FOR VALUES FROM (10) TO (99)"
    };
    try (TestPostgres postgres = startSubscriber();
        LocalServer server = LocalServer.start(folder, true)) {
      Endpoint source = server.endpoint();
      Endpoint copy = new Endpoint(postgres.url("postgres"));
      copy.run("CREATE EXTENSION vector");
      copy.run(tables);
      source.run(tables);
      source.run(
          "INSERT INTO ranked VALUES (1, 1), (2, 2), (3, 3)",
          "INSERT INTO keyless VALUES (1, 'a'), (1, 'a'), (2, NULL), (3, 'c')",
          "INSERT INTO retyped SELECT i, i, '[1,0.5]' FROM generate_series(1, 5000) AS g (i)",
          "INSERT INTO parted VALUES (1, 1), (2, 2), (11, 11), (12, 12)",
          "CREATE PUBLICATION shop FOR ALL TABLES");
      subscribe(copy, server.server().postgresPort());
      assertEqualTables(source, copy, "ranked", "keyless", "retyped", "parted");
      copy.run(
          "ALTER TABLE retyped ALTER id TYPE BIGINT, ADD r FLOAT8",
          "ALTER TABLE keyless ALTER a TYPE BIGINT, ADD r FLOAT8");
      source.run(
          "UPDATE ranked SET place = 0 WHERE id = 1; UPDATE ranked SET place = 1 WHERE id = 2; UPDATE ranked SET place = 2 WHERE id = 1",
          "UPDATE keyless SET b = 'b' WHERE a = 1",
          "DELETE FROM keyless WHERE a = 2",
          "ALTER TABLE keyless ALTER a TYPE BIGINT USING a + 10",
          "ALTER TABLE keyless ADD r FLOAT8 DEFAULT random()",
          "UPDATE retyped SET v = '[3,4]' WHERE id < 9",
          "ALTER TABLE retyped ALTER id TYPE BIGINT",
          "ALTER TABLE retyped ADD r FLOAT8 DEFAULT random()",
          "DELETE FROM retyped WHERE id = 1; ALTER TABLE retyped ALTER n TYPE BIGINT USING -n; UPDATE retyped SET id = -id WHERE id < 5",
          "UPDATE parted SET id = 13 WHERE id = 1",
          "TRUNCATE low",
          "INSERT INTO low VALUES (5, 5)");
      assertEqualTables(source, copy, "ranked", "keyless", "retyped", "parted");
    }
  }
}
