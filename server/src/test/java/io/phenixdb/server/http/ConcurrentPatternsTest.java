package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Common application patterns at READ COMMITTED and in auto-commit, from several threads without a
 * retry loop.
 */
@Tag("long")
@ParameterizedClass
@EnumSource(ConcurrentPatternsTest.Layout.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConcurrentPatternsTest {
  private static final int CLIENTS = 4;
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED;; ";
  private static final String COMMIT = ";; COMMIT";
  private static final String ADD = " ON CONFLICT (id) DO UPDATE SET n = tally.n + 1";

  @TempDir private static Path folder;
  private static final List<Database> databases = new ArrayList<>();

  @Parameter private Layout layout;
  private Session admin;

  enum Layout {
    SINGLE(40),
    SHARDS(40),
    CLUSTER(6);
    final int rounds;

    Layout(int rounds) {
      this.rounds = rounds;
    }
  }

  @BeforeParameterizedClassInvocation
  static void start(Layout layout) throws Exception {
    if (layout == Layout.CLUSTER) {
      List<Node> nodes = new ArrayList<>();
      for (int port : LocalCluster.freePorts(3)) {
        nodes.add(new Node("n" + (nodes.size() + 1), "127.0.0.1", port));
      }
      nodes.stream()
          .map(node ->
              CompletableFuture.supplyAsync(() -> open(node, nodes), Thread::startVirtualThread))
          .toList()
          .forEach(opening -> databases.add(opening.join()));
    } else {
      databases.add(
          EmbeddedDatabase.open(
              new DatabaseOptions(StorageOptions.at(folder.resolve(layout.name())), 64 << 20)));
    }
    if (layout != Layout.SINGLE) {
      leader("ALTER DATABASE ADD SHARDS 2").close();
    }
    if (layout == Layout.CLUSTER) {
      leader("ALTER DATABASE SET shard_balancing = off").close();
    }
  }

  private static Database open(Node node, List<Node> nodes) {
    Path data = folder.resolve(node.id());
    SharedLog log =
        ClusterProvider.joinCluster(new ClusterOptions(data, node.id(), nodes, null, 5_000));
    return EmbeddedDatabase.open(
        new DatabaseOptions(StorageOptions.at(data).sharedBy(log), 64 << 20));
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    databases.forEach(Database::close);
    databases.clear();
  }

  /** A session on the node that accepts some DDL. */
  private static Session leader(String ddl) {
    for (int node = 0; ; node++) {
      Session session = databases.get(node % databases.size()).connect("admin");
      try {
        run(session, ddl);
        return session;
      } catch (DatabaseException e) {
        session.close();
        if (e.state() != SqlState.READ_ONLY_TRANSACTION) {
          throw e;
        }
      }
    }
  }

  /**
   * Runs statements that end with two semicolons, and returns the first value of the last result.
   */
  private static long run(Session session, String statements) {
    long value = 0;
    for (String sql : statements.split(";; ")) {
      try (PreparedStatement statement = session.prepare(sql);
          Result result = statement.execute(List.of(), 0, 0)) {
        for (Batch rows = result.next(); rows != null; rows = result.next()) {
          value =
              rows.size() > 0 && rows.column(0) instanceof LongColumn numbers
                  ? numbers.get(0)
                  : value;
        }
      }
    }
    return value;
  }

  @BeforeEach
  void createTables() {
    String placement = layout == Layout.SINGLE ? "" : " DISTRIBUTED BY (id)";
    admin = leader("CREATE TABLE tally (id INT PRIMARY KEY, n INT)" + placement);
    run(
        admin,
        "CREATE TABLE entry (id INT PRIMARY KEY, tally INT REFERENCES tally ON DELETE CASCADE, name TEXT UNIQUE, n INT)"
            + placement);
  }

  @AfterEach
  void nothingWasLeftToCommitValidation() {
    run(admin, "DROP TABLE entry;; DROP TABLE tally");
    admin.close();
    for (Database database : databases) {
      try (Session session = database.connect("admin")) {
        assertEquals(
            1,
            run(
                session,
                "SELECT count(*) FROM sys.metrics WHERE name = 'phenix.validation.failures' AND metric_value = 0"));
      }
    }
  }

  /**
   * In each round all clients start together. Client i runs script i, with the round for # and a
   * number of its own for @.
   */
  private void race(String... scripts) {
    Phaser start = new Phaser(CLIENTS);
    CompletableFuture.allOf(
            IntStream.range(0, CLIENTS)
                .mapToObj(client ->
                    CompletableFuture.runAsync(
                        () -> {
                          try (Session session =
                              databases.get(client % databases.size()).connect("admin")) {
                            run(
                                session,
                                "SET read_consistency = linearizable;; SELECT 1;; RESET read_consistency");
                            for (int round = 1; round <= layout.rounds; round++) {
                              start.arriveAndAwaitAdvance();
                              run(
                                  session,
                                  scripts[client % scripts.length]
                                      .replace("#", "" + round)
                                      .replace("@", "" + (round * CLIENTS + client)));
                            }
                          } finally {
                            start.arriveAndDeregister();
                          }
                        },
                        Thread.ofPlatform().daemon()::start))
                .toArray(CompletableFuture[]::new))
        .join();
  }

  private void raceInBothModes(String statement) {
    race(statement, BEGIN + statement + COMMIT);
  }

  private void assertPerRound(long expected, String query) {
    assertEquals(
        expected * layout.rounds, run(admin, "SET read_consistency = linearizable;; " + query));
  }

  private void fill() {
    run(
        admin,
        "INSERT INTO tally SELECT x, 0 FROM generate_series(1, " + layout.rounds + ") AS g (x)");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void upsertsOfNewAndExistingKeys(int rows) {
    raceInBothModes(
        "INSERT INTO tally SELECT # * 7 + 2 * x, 1 FROM generate_series(1, "
            + rows
            + ") AS g (x)"
            + ADD);
    assertPerRound(CLIENTS * rows, "SELECT sum(n) FROM tally");
  }

  @Test
  void upsertsByAKeyThatDoesNotPlaceTheRow() {
    raceInBothModes(
        "INSERT INTO entry VALUES (@, NULL, 'k#', 1) ON CONFLICT (name) DO UPDATE SET n = entry.n + 1");
    assertPerRound(CLIENTS, "SELECT sum(n) FROM entry");
  }

  @Test
  void bulkLoadsOfTheSameKeys() {
    raceInBothModes(
        "INSERT INTO tally SELECT # * 300 + x, 1 FROM generate_series(1, 300) AS g (x) ON CONFLICT DO NOTHING");
    assertPerRound(300, "SELECT sum(n) FROM tally");
  }

  @Test
  void upsertsInFunctionsAndTriggers() {
    run(
        admin,
        "CREATE FUNCTION hit(k INT) RETURNS void LANGUAGE plpgsql AS 'BEGIN INSERT INTO tally VALUES (k, 1)"
            + ADD
            + "; END'");
    run(
        admin,
        "CREATE FUNCTION counted() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM hit(NEW.n); RETURN NEW; END'");
    run(
        admin,
        "CREATE TRIGGER counting AFTER INSERT ON entry FOR EACH ROW EXECUTE FUNCTION counted()");
    String insert = "INSERT INTO entry (id, n) VALUES (@, #)";
    race("SELECT hit(#)", insert, BEGIN + "SELECT hit(#)" + COMMIT, BEGIN + insert + COMMIT);
    assertPerRound(CLIENTS, "SELECT sum(n) FROM tally");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void aHandlerCatchesEveryDuplicate(int rows) {
    raceInBothModes(
        "DO 'BEGIN INSERT INTO tally SELECT # * 100 + x, 1 FROM generate_series(1, "
            + rows
            + ") AS g (x); EXCEPTION WHEN unique_violation THEN NULL; END'");
    assertPerRound(rows, "SELECT sum(n) FROM tally");
  }

  @Test
  void upsertsBesideDeletes() {
    race(
        "INSERT INTO tally VALUES (1, 1)" + ADD,
        BEGIN
            + "WITH taken AS (DELETE FROM tally RETURNING n) INSERT INTO entry (id, n) SELECT @, n FROM taken;; INSERT INTO tally VALUES (1, 1)"
            + ADD
            + COMMIT);
    assertPerRound(
        CLIENTS, "SELECT sum(n) FROM (SELECT n FROM tally UNION ALL SELECT n FROM entry) AS parts");
  }

  @Test
  void cascadesBesideNewChildren() {
    fill();
    String child =
        "DO 'BEGIN INSERT INTO entry (id, tally) VALUES (@, #); EXCEPTION WHEN foreign_key_violation THEN NULL; END'";
    String count = "UPDATE tally SET n = n + 1 WHERE id = #";
    race(
        child,
        BEGIN + child + ";; " + count + COMMIT,
        BEGIN + count + ";; " + child + COMMIT,
        BEGIN + "DELETE FROM tally WHERE id = #" + COMMIT);
    assertPerRound(0, "SELECT count(*) FROM entry");
  }

  @Test
  void locksOfEveryKindBeforeAnUpdate() {
    fill();
    String lock = BEGIN + "SELECT n FROM tally WHERE id = 1 FOR ";
    String count = ";; UPDATE tally SET n = n + 1 WHERE id = 1" + COMMIT;
    race(
        lock + "KEY SHARE" + count,
        lock + "UPDATE" + count,
        BEGIN + "INSERT INTO entry (id, tally) VALUES (@, 1)" + count,
        lock + "UPDATE" + count);
    assertPerRound(CLIENTS, "SELECT sum(n) FROM tally");
  }

  @Test
  void aLockTimeoutEndsTheWaitForTheSameThread() {
    fill();
    run(admin, BEGIN + "SELECT n FROM tally FOR UPDATE");
    for (Database database : databases) {
      try (Session other = database.connect("admin")) {
        run(other, "SET read_consistency = linearizable;; SET lock_timeout = 200");
        assertEquals(
            SqlState.LOCK_NOT_AVAILABLE,
            assertThrows(
                    DatabaseException.class, () -> run(other, BEGIN + "UPDATE tally SET n = 2"))
                .state());
      }
    }
    run(admin, "UPDATE tally SET n = 1" + COMMIT);
  }

  @Test
  void orderedLocksBesideMerges() {
    fill();
    race(
        BEGIN
            + "SELECT n FROM tally WHERE id <= 5 ORDER BY id FOR UPDATE;; UPDATE tally SET n = n + 1 WHERE id <= 5"
            + COMMIT,
        "MERGE INTO tally USING (VALUES (@ % 5 + 1)) AS s (k) ON id = k WHEN MATCHED THEN UPDATE SET n = n + 5");
    assertPerRound(5 * CLIENTS, "SELECT sum(n) FROM tally");
  }
}
