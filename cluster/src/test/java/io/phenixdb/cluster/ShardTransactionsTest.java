package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.ShardedCluster.inThread;
import static io.phenixdb.cluster.ShardedCluster.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.SegmentLoad;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions on different nodes of a cluster with shards behave as on one database. */
@Tag("long")
class ShardTransactionsTest extends ShardedClusterFixture {
  private String deposit(String table, int shard) {
    return "UPDATE "
        + table
        + " SET balance = balance + 1 WHERE id = "
        + cluster.idOn(table, shard);
  }

  @Test
  void everyNodeWritesAllKindsOfTables() {
    nodes.write("CREATE TABLE kind (id SERIAL PRIMARY KEY) DISTRIBUTED REPLICATED");
    nodes.write(
        "CREATE TABLE maker (id SERIAL PRIMARY KEY, kind INT REFERENCES kind ON DELETE CASCADE)");
    nodes.write(
        "CREATE TABLE item (id SERIAL PRIMARY KEY, maker INT REFERENCES maker ON DELETE CASCADE) DISTRIBUTED BY (id)");
    for (int node = 0; node < ShardedCluster.NODES; node++) {
      try (Session session = cluster.connect(node, "BEGIN")) {
        long kind = run(session, "INSERT INTO kind DEFAULT VALUES RETURNING id");
        long maker = run(session, "INSERT INTO maker (kind) VALUES (" + kind + ") RETURNING id");
        run(session, "INSERT INTO item (maker) SELECT " + maker + " FROM generate_series(1, 5000)");
        assertEquals("23503", state(session, "INSERT INTO item (maker) VALUES (1), (-1)"));
        long id = run(session, "SELECT CAST(pg_current_xact_id() AS BIGINT)");
        run(session, "COMMIT");
        assertEquals(
            1,
            nodes.run(
                nodes.leader(), "SELECT COUNT(*) WHERE pg_xact_status(" + id + ") = 'committed'"));
      }
    }
    nodes.run(cluster.leadingNone(0), "DELETE FROM kind WHERE id = 1");
    assertEquals(20_000, cluster.read(0, "SELECT COUNT(DISTINCT id) FROM item"));
  }

  @Test
  void definitionsAndAdvisoryLocksNeedTheLeader() {
    try (Session session = cluster.connect(cluster.leadingNone(0))) {
      for (String sql :
          List.of(
              "CREATE TABLE elsewhere (id INT)",
              "CREATE TEMPORARY TABLE elsewhere (id INT)",
              "SELECT pg_try_advisory_lock(1)",
              "ALTER DATABASE REBALANCE SHARDS")) {
        assertEquals("25006", state(session, sql), sql);
      }
    }
  }

  @Test
  void aDeadlockAcrossNodesHasOneVictim() {
    cluster.createAccounts("locked");
    String first = deposit("locked", 1);
    String second = deposit("locked", 2);
    try (Session left = inThread(() -> cluster.connect(0, "BEGIN", first)).join();
        Session right = inThread(() -> cluster.connect(1, "BEGIN", second)).join()) {
      CompletableFuture<String> waiting = inThread(() -> state(left, second));
      assertEquals(
          Set.of("", SqlState.DEADLOCK_DETECTED.code()),
          Set.of(state(right, first), waiting.join()));
    }
  }

  @Test
  @Timeout(120)
  void aSchemaChangeLetsAWriterOfAnotherNodeGoOnToOtherShards() {
    cluster.createAccounts("altered");
    try (Session writer = cluster.connect(cluster.leadingNone(0), "BEGIN", deposit("altered", 3));
        Session owner = cluster.connect(nodes.leader())) {
      CompletableFuture<String> change =
          inThread(() -> state(owner, "ALTER TABLE altered ALTER balance TYPE text"));
      awaitBlocked(owner, writer);
      assertEquals(
          "",
          inThread(
                  () -> {
                    try (Session other = cluster.connect(cluster.leadingNone(0))) {
                      return state(other, deposit("altered", 2));
                    }
                  })
              .join());
      run(writer, deposit("altered", 1));
      run(writer, "COMMIT");
      assertEquals("", change.join());
    }
    assertEquals(3, cluster.read(0, "SELECT COUNT(*) FROM altered WHERE balance = '101'"));
  }

  @ParameterizedTest
  @Timeout(120)
  @ValueSource(
      strings = {
        "UPDATE bulk t SET n = n + 1 WHERE SHARD_OF(t) = %d",
        "DELETE FROM bulk t WHERE SHARD_OF(t) = %d",
        "SELECT id FROM bulk t WHERE SHARD_OF(t) = %d AND id < 200 FOR UPDATE",
        "INSERT INTO bulk SELECT id, 1 FROM bulk t WHERE SHARD_OF(t) = %d ON CONFLICT (id) DO UPDATE SET n = 2",
        "INSERT INTO bulk SELECT id, 1 FROM absent t WHERE SHARD_OF(t) = %d"
      })
  void aDeadlockOverManyRowsHasOneVictim(String statement) {
    nodes.write("DROP TABLE IF EXISTS bulk, absent");
    nodes.write("CREATE TABLE bulk (id INT PRIMARY KEY, n INT) DISTRIBUTED BY (id)");
    nodes.write("CREATE TABLE absent (id INT PRIMARY KEY) DISTRIBUTED BY (id)");
    nodes.write("INSERT INTO bulk SELECT i, 0 FROM generate_series(1, 4500) g(i)");
    nodes.write("INSERT INTO absent SELECT -id FROM bulk");
    String fresh = "SET read_consistency = linearizable";
    try (Session left =
            inThread(() -> cluster.connect(0, fresh, "BEGIN", statement.formatted(1))).join();
        Session right = cluster.connect(1, fresh, "BEGIN", statement.formatted(2))) {
      CompletableFuture<String> waiting = inThread(() -> state(left, statement.formatted(2)));
      awaitBlocked(left, right);
      assertEquals(
          1, nodes.database(nodes.shardLeader(2)).engine().metrics().waitingTransactions());
      assertEquals(
          Set.of("", SqlState.DEADLOCK_DETECTED.code()),
          Set.of(state(right, statement.formatted(1)), waiting.join()));
    }
  }

  @Test
  void anIdleReadCommittedTransactionHoldsNoSnapshot() {
    cluster.createAccounts("idle");

    String sum = "SELECT CAST(SUM(balance) AS BIGINT) FROM idle";
    try (Session session =
        cluster.connect(nodes.leader(), "BEGIN ISOLATION LEVEL READ COMMITTED", sum)) {
      nodes.write(deposit("idle", 2));
      awaitNoOlderSnapshot(() -> {});
      run(session, "SELECT COUNT(*) FROM tick"); // It sends nothing to the other branches.
      awaitNoOlderSnapshot(() -> {});
      run(session, deposit("idle", 2));
      assertEquals(6002, run(session, sum));
      run(session, "COMMIT");
    }
  }

  @Test
  void aBranchOutlastsTheSnapshotsOfStatementsThatDoNotUseIt() {
    cluster.createAccounts("slow");
    String other =
        "UPDATE slow SET balance = 0 WHERE id = "
            + cluster.read(0, "SELECT MAX(id) FROM slow t WHERE SHARD_OF(t) = 2");
    try (Session session =
        cluster.connect(
            cluster.leadingNone(0, 2),
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            deposit("slow", 2),
            deposit("slow", 1))) {
      nodes.write(other);
      String elsewhere = deposit("slow", 1);
      awaitNoOlderSnapshot(() -> run(session, elsewhere));
      run(session, "COMMIT");
    }
  }

  private void awaitNoOlderSnapshot(Runnable meanwhile) {
    nodes.write("CREATE TABLE IF NOT EXISTS tick (n INT)");
    long now;
    try (Transaction other =
        nodes.database(nodes.leader()).engine().begin(IsolationLevel.SNAPSHOT, true)) {
      now = other.snapshotTimestamp();
    }
    nodes.write("INSERT INTO tick VALUES (1)");
    LocalNodes.waitUntil(() -> {
      meanwhile.run();
      return IntStream.range(0, ShardedCluster.NODES)
          .allMatch(
              node -> nodes.database(node).engine().metrics().oldestSnapshotTimestamp() >= now);
    });
  }

  private void awaitBlocked(Session waiter, Session holder) {
    String sql =
        "SELECT COUNT(*) WHERE " + holder.id() + " = ANY (pg_blocking_pids(" + waiter.id() + "))";
    while (cluster.read(0, sql) == 0) {
      assertFalse(Thread.interrupted(), "the session does not wait");
    }
  }

  @Test
  @Timeout(120)
  void aDeadlockOfAnAdvisoryLockAndARowIsDetected() {
    cluster.createAccounts("advised");
    String update = deposit("advised", 2);
    String lock = "DO 'BEGIN PERFORM pg_advisory_xact_lock(5); END'";
    try (Session left = inThread(() -> cluster.connect(nodes.leader(), "BEGIN", update)).join();
        Session right = cluster.connect(nodes.leader(), "BEGIN", lock)) {
      CompletableFuture<String> waiting = inThread(() -> state(left, lock));
      awaitBlocked(left, right);
      assertEquals(SqlState.DEADLOCK_DETECTED.code(), state(right, update));
      assertEquals("", waiting.join());
    }
  }

  @Test
  @Timeout(120)
  void aSavepointReleasesLocksOnOtherNodes() {
    cluster.createAccounts("saved");
    String update = deposit("saved", 2);
    try (Session holder = cluster.connect(cluster.leadingNone(2), "BEGIN", "SAVEPOINT s", update);
        Session waiter = cluster.connect(1)) {
      CompletableFuture<String> waiting = inThread(() -> state(waiter, update));
      awaitBlocked(waiter, holder);
      run(holder, "ROLLBACK TO s");
      assertEquals("", waiting.join());
    }
  }

  @Test
  @Timeout(120)
  void aFunctionTakesItsOwnSnapshotsOnOtherNodes() {
    cluster.createAccounts("counter");
    cluster.createAccounts("other");
    String update = deposit("counter", 2);
    nodes.write(
        "CREATE FUNCTION fresh() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN "
            + update
            + "; RETURN (SELECT sum(balance) FROM other); END'");
    nodes.write(
        "CREATE FUNCTION gain(x bigint) RETURNS bigint STABLE LANGUAGE plpgsql AS 'BEGIN RETURN x - (SELECT sum(balance) FROM other); END'");
    try (Session holder =
            cluster.connect(0, "BEGIN", update, deposit("other", 1), deposit("other", 2));
        Session caller =
            cluster.connect(cluster.leadingNone(2), "BEGIN ISOLATION LEVEL READ COMMITTED")) {
      CompletableFuture<Long> gain = inThread(() -> run(caller, "SELECT gain(fresh())"));
      awaitBlocked(caller, holder);
      run(holder, "COMMIT");
      assertEquals(2, gain.join());
      run(caller, "COMMIT");
    }
  }

  @Test
  void anUpdateOfAllRowsIsNotStarvedByOlderSessions() {
    cluster.createAccounts("busy");
    AtomicBoolean done = new AtomicBoolean();
    AtomicInteger commits = new AtomicInteger();
    List<CompletableFuture<Boolean>> clients =
        IntStream.range(0, 10)
            .mapToObj(client ->
                inThread(() -> {
                  Random random = new Random(client);
                  try (Session session = cluster.connect(client % ShardedCluster.NODES)) {
                    while (!done.get()) {
                      run(session, "BEGIN ISOLATION LEVEL READ COMMITTED");
                      boolean moved =
                          Stream.of(-1, 1)
                              .allMatch(amount ->
                                  state(
                                          session,
                                          "UPDATE busy SET balance = balance + %d WHERE id = %d"
                                              .formatted(amount, random.nextInt(1, 61)))
                                      .isEmpty());
                      if (state(session, moved ? "COMMIT" : "ROLLBACK").isEmpty() && moved) {
                        commits.incrementAndGet();
                      }
                    }
                  }
                  return true;
                }))
            .toList();
    try {
      LocalNodes.waitUntil(() -> commits.get() > 50);
      for (int node = 0; node < 3; node++) {
        int at = node;
        CompletableFuture<Long> updated =
            inThread(() -> nodes.run(at, "UPDATE busy SET balance = balance + 1"));
        LocalNodes.waitUntil(updated::isDone);
        assertEquals(60, updated.join());
      }
    } finally {
      done.set(true);
      clients.forEach(CompletableFuture::join);
    }
    assertEquals(60 * 103, cluster.read(0, "SELECT SUM(balance)::BIGINT FROM busy"));
  }

  @Test
  void aWaitForARemoteLockEndsAtTheLockTimeout() {
    cluster.createAccounts("held");
    String update = deposit("held", 1);
    try (Session holder = inThread(() -> cluster.connect(0, "BEGIN", update)).join();
        Session waiter =
            cluster.connect(
                cluster.leadingNone(1),
                "SET lock_timeout = '50ms'",
                "BEGIN ISOLATION LEVEL READ COMMITTED")) {
      assertEquals("55P03", state(waiter, update));
      run(holder, "COMMIT");
      assertEquals(1, run(waiter, update));
      assertEquals(102, run(waiter, "SELECT MAX(balance) FROM held"));
    }
  }

  /**
   * Runs two statements in overlapping transactions, and returns the SQLSTATE of the later commit.
   */
  private String race(String level, String first, String second) {
    try (Session left = cluster.connect(0, "BEGIN ISOLATION LEVEL " + level, first);
        Session right = cluster.connect(1, "BEGIN ISOLATION LEVEL " + level, second)) {
      run(left, "COMMIT");
      return state(right, "COMMIT");
    }
  }

  /** The same if the second statement waits for the first; returns its SQLSTATE. */
  private String afterWait(String level, String first, String second) {
    try (Session left = cluster.connect(0, "BEGIN ISOLATION LEVEL " + level, first);
        Session right = cluster.connect(1, "BEGIN ISOLATION LEVEL " + level)) {
      CompletableFuture<String> waiting = inThread(() -> state(right, second));
      awaitBlocked(right, left);
      run(left, "COMMIT");
      return waiting.join();
    }
  }

  @Timeout(120)
  @Test
  void constraintsHoldBetweenConcurrentCommitsOnDifferentShards() {
    cluster.createAccounts("parent");
    nodes.write(
        "CREATE TABLE child (id INT PRIMARY KEY, parent INT REFERENCES parent, name VARCHAR UNIQUE, visits INT) DISTRIBUTED BY (id)");
    long one = cluster.idOn("parent", 1);
    long two = cluster.idOn("parent", 2);
    long three = cluster.idOn("parent", 3);
    String insert = "INSERT INTO child VALUES (%d, %d, '%s', 0)";
    String delete = "DELETE FROM parent WHERE id = ";
    String level = "REPEATABLE READ";
    assertEquals(
        "23505",
        afterWait(level, insert.formatted(one, two, "a"), insert.formatted(two, two, "a")));
    assertEquals("23503", afterWait(level, delete + three, insert.formatted(two, three, "b")));
    assertEquals("23503", afterWait(level, insert.formatted(two, one, "b"), delete + one));
    // The child's shard has another row of the parent table, but not its parent.
    assertEquals(
        "", race(level, deposit("parent", 1), "UPDATE child SET visits = 1 WHERE id = " + one));
  }

  @Test
  void serializableTransactionsHaveNoWriteSkew() {
    cluster.createAccounts("skew");
    String copy =
        "UPDATE skew SET balance = (SELECT balance + 1 FROM skew WHERE id = %d) WHERE id = %d";
    long one = cluster.idOn("skew", 1);
    long two = cluster.idOn("skew", 2);
    assertEquals("", race("REPEATABLE READ", copy.formatted(one, two), copy.formatted(two, one)));
    assertEquals("40001", race("SERIALIZABLE", copy.formatted(one, two), copy.formatted(two, one)));
  }

  @Test
  void aSnapshotReachesAShardAfterItsRowsWereReplacedAndCheckpointed() {
    cluster.createAccounts("aged");
    try (Session reader =
        cluster.connect(
            cluster.leadingNone(2), "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1")) {
      nodes.write("UPDATE aged SET balance = 0");
      nodes.write("ALTER TABLE aged ADD COLUMN note VARCHAR");
      IntStream.range(0, ShardedCluster.NODES).forEach(node -> nodes.run(node, "CHECKPOINT"));
      assertEquals(60, run(reader, "SELECT COUNT(*) FROM aged WHERE balance = 100"));
    }
  }

  @Test
  void aNodeServesStaleReadsFromItsOwnReplica() {
    cluster.createAccounts("stale");
    String query = "SELECT balance FROM stale WHERE id = " + cluster.idOn("stale", 1);
    int follower =
        IntStream.range(0, ShardedCluster.NODES)
            .filter(node ->
                node != nodes.shardLeader(1)
                    && nodes.shards(node).replicas(1).contains(nodes.address(node).id()))
            .findFirst()
            .orElseThrow();
    try (Session session = cluster.connect(follower, "SET max_staleness = '60s'")) {
      LocalNodes.waitUntil(() -> {
        AtomicBoolean sent = new AtomicBoolean();
        cluster.faults(follower).beforeMessage(1, () -> sent.set(true));
        return run(session, query) == 100 && !sent.get();
      });
      run(session, deposit("stale", 1));
      assertEquals(101, run(session, query));
    }
  }

  @Test
  void cancellingAQueryStopsItsFragmentOnAnotherNode() {
    nodes.write("CREATE TABLE crowd (id INT, n BIGINT) DISTRIBUTED BY (id)");
    nodes.write("INSERT INTO crowd SELECT 1, n FROM generate_series(1, 20000) AS g (n)");
    int node = cluster.leadingNone((int) cluster.read(0, "SELECT MIN(SHARD_OF(crowd)) FROM crowd"));
    try (Session session = cluster.connect(node, "BEGIN")) {
      CompletableFuture<String> endless =
          inThread(() ->
              state(
                  session,
                  "SELECT MAX(a.n * b.n % c.n) FROM crowd a JOIN crowd b USING (id) JOIN crowd c USING (id)"));
      LocalNodes.waitUntil(() ->
          Thread.getAllStackTraces().entrySet().stream()
              .anyMatch(thread ->
                  thread.getKey().getName().startsWith("phenix-shard-call")
                      && Arrays.toString(thread.getValue()).contains("io.phenixdb.executor")));
      session.cancel();
      assertEquals("57014", endless.join());
      assertEquals(20_000, run(session, "SELECT COUNT(*) FROM crowd"));
    }
  }

  @Test
  void anyNodeReadsTheChangesOfSeveralTables() {
    cluster.createAccounts("debit");
    cluster.createAccounts("credit");
    assertEquals(
        120,
        nodes.run(
            cluster.leadingNone(0),
            "SELECT COUNT(*) FROM TABLE(CHANGES(ARRAY['debit', 'credit']))"));
  }

  @Test
  void aConsumerOfTheChangeFeedResumesOnAnyNode() {
    cluster.createAccounts("fed");
    String consume =
        "SELECT COUNT(*) FROM TABLE(CHANGES('fed', CONSUMER => 'reader', WAIT => INTERVAL '60' SECOND))";
    assertEquals(60, nodes.run(nodes.leader(), consume));
    nodes.write(
        "ADVANCE CONSUMER 'reader' ON fed TO "
            + nodes.run(nodes.leader(), "SELECT MAX(commit_id) FROM TABLE(CHANGES('fed'))"));
    CompletableFuture<Long> waiting = inThread(() -> nodes.run(cluster.leadingNone(0), consume));
    nodes.write("INSERT INTO fed SELECT n, 0 FROM generate_series(61, 9060) AS g (n)");
    assertEquals(9_000, waiting.join());
    nodes.write("DELETE FROM fed WHERE id < 30");
    assertEquals(
        3,
        nodes.run(
            cluster.leadingNone(1), "SELECT COUNT(DISTINCT commit_id) FROM TABLE(CHANGES('fed'))"));
  }

  @Test
  void onlyTheLeaderAppliesRetentionAndTiering() {
    nodes.write("CREATE TABLE reading (id INT PRIMARY KEY, taken DATE) DISTRIBUTED BY (id)");
    nodes.write(
        "ALTER TABLE reading SET TIERING ON (taken) (HOT, COLD AFTER INTERVAL '5' DAY, DELETE AFTER INTERVAL '50' DAY)");
    nodes.write(
        "INSERT INTO reading SELECT n, CURRENT_DATE - n % 3 * 30 FROM generate_series(1, 90) AS g (n)");
    assertEquals(0, nodes.database(cluster.leadingNone(0)).engine().applyTierPolicies());
    nodes.database(nodes.leader()).engine().applyTierPolicies();
    assertEquals(60, cluster.read(0, "SELECT COUNT(*) FROM reading"));
    assertEquals(30, cluster.read(0, "SELECT COUNT(*) FROM reading r WHERE TIER_OF(r) = 'COLD'"));
  }

  @Test
  void everyShardAddsARowToAFinalBucket() {
    createLateTable("backfilled", "COUNT(*)");
    for (int id = 1; id <= 8; id++) {
      nodes.write("INSERT INTO backfilled VALUES (" + id + ", CURRENT_DATE - 40)");
    }
    String count = "SELECT CAST(SUM(n) AS BIGINT) FROM backfilled_days";
    assertEquals(8, cluster.read(0, count));
    nodes.write("REFRESH MATERIALIZED VIEW backfilled_days");
    nodes.write("DELETE FROM backfilled");
    assertEquals(8, cluster.read(0, count));
  }

  private void createLateTable(String name, String aggregate) {
    nodes.write("CREATE TABLE " + name + " (id INT PRIMARY KEY, taken DATE) DISTRIBUTED BY (id)");
    nodes.write(
        """
        CREATE MATERIALIZED VIEW %1$s_days REFRESH CONTINUOUS FINAL AFTER INTERVAL '30' DAY AS
        SELECT TIME_BUCKET('1 day', taken) AS day, %2$s AS n FROM %1$s GROUP BY 1
        """
            .formatted(name, aggregate));
  }

  @Test
  void everyShardRefusesARowThatAFinalBucketCannotCount() {
    createLateTable("late", "COUNT(DISTINCT id)");
    for (int id = 1; id <= 8; id++) {
      String insert = "INSERT INTO late VALUES (" + id + ", CURRENT_DATE - %d)";
      assertEquals(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          assertThrows(
                  DatabaseException.class, () -> nodes.run(nodes.leader(), insert.formatted(40)))
              .state());
      nodes.write(insert.formatted(20));
    }
    assertEquals(8, cluster.read(0, "SELECT CAST(SUM(n) AS BIGINT) FROM late_days"));
  }

  @Test
  void notificationsReachListenersOnOtherNodes() {
    try (Session listener = cluster.connect(nodes.leader(), "LISTEN news")) {
      nodes.run(cluster.leadingNone(0), "NOTIFY news, 'from afar'");
      assertEquals("from afar", listener.inbox().take(60_000, () -> {}).getFirst().payload());
    }
  }

  @Test
  void aBackupHasAllShardsAsOfOneMoment(@TempDir Path folder) {
    nodes.write("CREATE SCHEMA bank");
    cluster.createAccounts("bank.saved");
    nodes.write("ALTER TABLE bank.saved SET TIER WARM");
    assertEquals(
        60, cluster.read(0, "SELECT COUNT(*) FROM bank.saved s WHERE TIER_OF(s) = 'WARM'"));
    int node =
        IntStream.range(0, ShardedCluster.NODES)
            .filter(each -> !nodes.shards(each).replicas(2).contains(nodes.address(each).id()))
            .findFirst()
            .orElseThrow();
    assertEquals(
        ShardedCluster.SHARDS,
        nodes.run(node, "SELECT COUNT(*) FROM sys.segments WHERE tier = 'WARM'"));
    String backup = "BACKUP DATABASE TO '" + folder.resolve("backup") + "'";
    String update = "UPDATE bank.saved SET balance = balance + 1 WHERE id > 20";
    nodes.write(update);
    CompletableFuture<String> taken = inThread(() -> nodes.warnings(node, backup));
    while (!taken.isDone()) {
      nodes.write(update);
    }
    taken.join();
    assertTrue(
        nodes.warnings(node, backup).matches("(?s).*of which [1-9][0-9]* files were there.*"));
    int other = (node + 1) % ShardedCluster.NODES;
    assertEquals(
        "55000", assertThrows(DatabaseException.class, () -> nodes.warnings(other, backup)).code());

    assertEquals(
        2,
        cluster.readRestored(
            node,
            folder,
            List.of(),
            null,
            "SELECT COUNT(DISTINCT balance) FROM bank.saved HAVING COUNT(*) = 60"));
    nodes.write("DROP SCHEMA bank CASCADE");
    assertTrue(
        nodes
            .warnings(nodes.leader(), "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA bank")
            .contains("stay readable in backups"));
  }

  @Test
  void theLogsOfAnyReplicasContinueABackup(@TempDir Path folder) {
    cluster.createAccounts("recovered");
    nodes.warnings(0, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    nodes.write("UPDATE recovered SET balance = 1");
    nodes.write(deposit("recovered", 2));
    long moment = CommitTimestamp.millis(nodes.database(nodes.leader()).engine().clock());
    LocalNodes.waitUntil(() -> System.currentTimeMillis() > moment);
    nodes.write("UPDATE recovered SET balance = 5");
    String sum = "SELECT SUM(balance)::BIGINT FROM recovered";
    assertEquals(300, cluster.read(0, sum));

    List<Path> all = logsOf(_ -> true);
    assertEquals(61, cluster.readRestored(0, folder, all, moment, sum));
    assertEquals(300, cluster.readRestored(0, folder, all.reversed(), null, sum));

    // Without the log of shard 2, no commit on all shards is complete.
    List<Path> some =
        logsOf(node -> !nodes.shards(node).replicas(2).contains(nodes.address(node).id()));
    assertEquals(6_000, cluster.readRestored(0, folder, some, null, sum));
    assertEquals(
        "22023",
        assertThrows(
                DatabaseException.class, () -> cluster.readRestored(0, folder, some, moment, sum))
            .code());
  }

  private List<Path> logsOf(IntPredicate wanted) {
    return IntStream.range(0, ShardedCluster.NODES)
        .filter(wanted)
        .mapToObj(node -> nodes.data(node).resolve("wal"))
        .toList();
  }

  @Test
  void placementMovesTheSegmentsOfAllShardsFromAnyNode() {
    cluster.createAccounts("placed");
    nodes.write("ALTER TABLE placed SET TIER WARM");
    int node = cluster.leadingNone(1, 2, 3);
    assertEquals(60, cluster.read(node, "SELECT COUNT(*) FROM placed"));
    for (int any = 0; any < ShardedCluster.NODES; any++) {
      assertEquals(
          60,
          nodes.run(
              any,
              "SELECT SUM(row_count)::BIGINT FROM sys.heat_map_segment WHERE table_name = 'placed'"));
    }
    StorageEngine engine = nodes.database(node).engine();
    long tableId =
        engine.catalog().tables().values().stream()
            .filter(table -> table.name().name().equals("placed"))
            .findAny()
            .orElseThrow()
            .id();
    for (MovableSegments shard : engine.movableSegments(tableId)) {
      assertTrue(shard.coldRatio() > 0);
      shard.move(
          shard.load().stream().map(SegmentLoad::segmentId).collect(Collectors.toSet()),
          TierPlace.of(Tier.COLD),
          "test");
    }
    assertEquals(60, cluster.read(node, "SELECT COUNT(*) FROM placed p WHERE TIER_OF(p) = 'COLD'"));
  }
}
