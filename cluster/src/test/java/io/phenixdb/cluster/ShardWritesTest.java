package io.phenixdb.cluster;

import static io.phenixdb.cluster.ShardedCluster.inThread;
import static io.phenixdb.cluster.ShardedCluster.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.connection.forwarding.ForwardingDatabase;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes that take one request, unique keys that are probed, and commits through the queues. */
@Tag("long")
class ShardWritesTest extends ShardedClusterFixture {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final String READ_COMMITTED =
      "SET default_transaction_isolation = 'read committed'";

  /** An id of each shard from 1 on, in all tables that are distributed by an INT. */
  private final long[] idOn = new long[ShardedCluster.SHARDS + 1];

  @BeforeAll
  void createAccounts() {
    cluster.createAccounts("account");
    for (int shard = 1; shard < idOn.length; shard++) {
      idOn[shard] = cluster.idOn("account", shard);
    }
  }

  /** The node reaches shards 1 and 2 over the network. */
  private int remote() {
    return cluster.leadingNone(1, 2);
  }

  /**
   * The fewest messages of a session's thread for a statement. The first executions are profiled,
   * and a node asks for the catalog's lease from time to time.
   */
  private int messages(String statement, String undo) {
    int fewest = Integer.MAX_VALUE;
    try (Session session = cluster.connect(remote())) {
      for (int run = 0; run < 30; run++) {
        fewest =
            Math.min(
                fewest, cluster.faults(remote()).count(() -> LocalNodes.run(session, statement)));
        LocalNodes.run(session, undo);
      }
    }
    return fewest;
  }

  @Test
  void aStatementOnOneShardTakesOneRequestWithItsCommit() {
    nodes.write(
        "CREATE TABLE item (id INT, part INT, n INT CHECK (n >= 0), PRIMARY KEY (id, part)) DISTRIBUTED BY (id)");
    String fill = "INSERT INTO item VALUES (%1$d, 1, 0), (%1$d, 2, 0)".formatted(idOn[1]);
    String clear = "DELETE FROM item WHERE id = " + idOn[1];
    int requestAndClose = 2;
    assertEquals(
        requestAndClose,
        messages("INSERT INTO item VALUES (%d, 1, 0) RETURNING n".formatted(idOn[1]), clear));
    nodes.write(fill);
    assertEquals(requestAndClose, messages(clear, fill));
    for (String statement :
        List.of(
            "UPDATE item SET n = n + 1 WHERE id = %d AND part = 1 RETURNING n * 2",
            "UPDATE item SET n = n + 1 WHERE id = %d AND n >= 0 AND SHARD_OF(item) = 1",
            "INSERT INTO item VALUES (%d, 1, 0) ON CONFLICT (id, part) DO UPDATE SET n = item.n + 1")) {
      assertEquals(requestAndClose, messages(statement.formatted(idOn[1]), "SELECT 1"), statement);
    }
    assertEquals(4 * 30, cluster.read(0, "SELECT CAST(SUM(n) AS BIGINT) FROM item"));
  }

  @Test
  void aShippedWriteRaisesItsErrorsAndLeavesNothingBehind() {
    nodes.write(
        "CREATE TABLE stock (id INT PRIMARY KEY, n INT NOT NULL CHECK (n >= 0)) DISTRIBUTED BY (id)");
    nodes.write(
        "CREATE TABLE line (id INT PRIMARY KEY, stock INT REFERENCES stock) DISTRIBUTED BY (id)");
    nodes.write("INSERT INTO stock VALUES (%d, 1)".formatted(idOn[1]));
    nodes.write("INSERT INTO line VALUES (%d, %d)".formatted(idOn[2], idOn[1]));
    Map<String, String> failures =
        Map.of(
            "UPDATE stock SET n = n - 2 WHERE id = %1$d", "23514",
            "UPDATE stock SET n = NULLIF(n, 1) WHERE id = %1$d", "23502",
            "UPDATE stock SET n = 0 WHERE id = %1$d RETURNING 1 / n", "22012",
            "INSERT INTO stock VALUES (%2$d, 0) RETURNING 1 / n", "22012",
            "INSERT INTO stock VALUES (%1$d, 5)", "23505",
            "DELETE FROM stock WHERE id = %1$d", "23503",
            "UPDATE line SET stock = -1 WHERE id = %2$d", "23503");
    try (Session session = cluster.connect(remote())) {
      failures.forEach((sql, expected) ->
          assertEquals(expected, state(session, sql.formatted(idOn[1], idOn[2])), sql));
    }
    assertEquals(1, cluster.read(0, "SELECT COUNT(*) * MIN(n) FROM stock"));
    assertEquals(idOn[1], cluster.read(0, "SELECT stock FROM line"));
  }

  @Test
  void aWriteThatLosesItsConnectionIsAppliedAtMostOnce() {
    nodes.write("CREATE TABLE tally (id INT PRIMARY KEY, n INT) DISTRIBUTED BY (id)");
    nodes.write("INSERT INTO tally VALUES (%d, 0)".formatted(idOn[1]));
    int node = remote();
    String update = "UPDATE tally SET n = n + 1 WHERE id = " + idOn[1];
    try (Session session = cluster.connect(node)) {
      for (int run = 0; run < 12; run++) {
        long before = cluster.read(node, "SELECT n FROM tally");
        cluster
            .faults(node)
            .beforeMessage(
                run % 4,
                () -> {
                  cluster.faults(node).cut();
                  cluster.faults(node).heal();
                });
        String state = state(session, update);
        cluster.faults(node).beforeMessage(0, () -> {});
        long added = cluster.read(node, "SELECT n FROM tally") - before;
        assertTrue(state.isEmpty() ? added == 1 : state.equals("08007") && added <= 1, state);
      }
    }
  }

  @Test
  void aSecondUniqueKeyNeedsNoOtherShardInTheCommit() {
    nodes.write("CREATE TABLE member (id INT, card BIGSERIAL UNIQUE) DISTRIBUTED BY (id)");
    int sent = messages("INSERT INTO member VALUES (%d)".formatted(idOn[1]), "SELECT 1");
    assertEquals(2, sent);
    assertEquals(30, cluster.read(0, "SELECT COUNT(DISTINCT card) FROM member"));
  }

  @Test
  void anOpenInsertMakesOthersWaitForItsKeyOnAnyShard() {
    nodes.write("CREATE TABLE badge (id INT, code INT UNIQUE, n INT) DISTRIBUTED BY (id)");
    String insert = "INSERT INTO badge VALUES (%d, %d, 0)";
    String upsert = insert + " ON CONFLICT (code) DO UPDATE SET n = badge.n + 1";
    record Race(String second, String end, String state, long n) {}
    List<Race> races =
        List.of(
            new Race(insert, "COMMIT", "23505", 0),
            new Race(insert, "ROLLBACK", "", 0),
            new Race(upsert, "COMMIT", "", 1),
            new Race(upsert, "ROLLBACK", "", 0));
    for (Race race : races) {
      int code = races.indexOf(race);
      try (Session first = cluster.connect(remote(), "BEGIN", insert.formatted(idOn[2], code))) {
        CompletableFuture<String> second =
            inThread(() -> {
              try (Session session = cluster.connect(nodes.shardLeader(2))) {
                return state(session, race.second.formatted(idOn[3], code));
              }
            });
        LocalNodes.waitUntil(() ->
            second.isDone() || nodes.run(0, "SELECT COUNT(*) FROM pg_locks WHERE NOT granted") > 0);
        assertFalse(second.isDone(), race.toString());
        LocalNodes.run(first, race.end);
        assertEquals(race.state, second.join(), race.toString());
      }
      assertEquals(1, cluster.read(0, "SELECT COUNT(*) FROM badge WHERE code = " + code));
      assertEquals(race.n, cluster.read(0, "SELECT n FROM badge WHERE code = " + code));
    }
  }

  @Test
  void aUniqueKeyHoldsBesideInsertsUpsertsMovesAndDeletes() {
    nodes.write("CREATE TABLE seat (id INT, code TEXT UNIQUE, n INT) DISTRIBUTED BY (id)");
    AtomicInteger statements = new AtomicInteger();
    List<CompletableFuture<Long>> clients =
        IntStream.range(0, 2 * ShardedCluster.NODES)
            .mapToObj(client -> inThread(() -> competeForSeats(client, statements)))
            .toList();
    long rows = clients.stream().mapToLong(CompletableFuture::join).sum();
    assertEquals(rows, cluster.read(0, "SELECT COUNT(*) FROM seat WHERE n = 0"), "seed " + SEED);
    assertEquals(
        0, cluster.read(0, "SELECT COUNT(*) - COUNT(DISTINCT code) FROM seat"), "seed " + SEED);
  }

  /** All clients go through the same codes. Returns the plain rows inserted less those deleted. */
  private long competeForSeats(int client, AtomicInteger statements) {
    Random random = new Random(SEED * 100 + client);
    long rows = 0;
    try (Session session = cluster.connect(client % ShardedCluster.NODES)) {
      int count = 400 * Integer.getInteger("phenix.test.scale", 1);
      for (int turn = 0; turn < count; turn = statements.incrementAndGet()) {
        int id = random.nextInt(100);
        String code = "'c" + turn / 8 + "'";
        int kind = random.nextInt(8);
        String sql =
            switch (kind) {
              case 0 -> "INSERT INTO seat VALUES (%d, %s, 1) ON CONFLICT (code) DO NOTHING";
              case 1 -> "UPDATE seat SET id = %d WHERE code = %s";
              case 2 -> "DELETE FROM seat WHERE id <> %d AND code = %s AND n = 0";
              default -> "INSERT INTO seat VALUES (%d, %s, 0)";
            };
        try {
          long changed = LocalNodes.run(session, sql.formatted(id, code));
          rows += kind < 2 ? 0 : kind == 2 ? -changed : changed;
        } catch (DatabaseException e) {
          assertTrue(kind > 2 && e.code().equals("23505"), "seed " + SEED + ": " + sql + ": " + e);
        }
      }
    }
    return rows;
  }

  @Test
  void concurrentWritesOfOneRowFromAllNodesLoseNoneAndNeedNoRetry() {
    nodes.write("CREATE TABLE hit (id INT PRIMARY KEY, n INT CHECK (n >= 0)) DISTRIBUTED BY (id)");
    String add = "INSERT INTO hit VALUES (%d, 1) ON CONFLICT (id) DO UPDATE SET n = hit.n + 1";
    String take = "UPDATE hit SET n = n - 1 WHERE id = %d";
    List<CompletableFuture<Long>> clients =
        IntStream.range(0, 2 * ShardedCluster.NODES)
            .mapToObj(client ->
                inThread(() -> {
                  long changed = 0;
                  try (Session session =
                      cluster.connect(client % ShardedCluster.NODES, READ_COMMITTED)) {
                    for (int turn = 0; turn < 6; turn++) {
                      // The shards may still be applying this commit when the next writes arrive.
                      for (String sql :
                          List.of(
                              "BEGIN", add.formatted(idOn[1]), add.formatted(idOn[2]), "COMMIT")) {
                        LocalNodes.run(session, sql);
                      }
                      changed += LocalNodes.run(session, take.formatted(idOn[2]));
                      changed += LocalNodes.run(session, take.formatted(idOn[1]));
                    }
                  }
                  return changed;
                }))
            .toList();
    clients.forEach(changed -> assertEquals(12, changed.join()));
    assertEquals(0, cluster.read(0, "SELECT MAX(n) FROM hit"));
  }

  @Test
  void aWriteSeesTheRowsOfACommitThatItsShardHasNotAppliedYet() {
    nodes.write("CREATE TABLE gift (id INT PRIMARY KEY, n INT CHECK (n >= 0)) DISTRIBUTED BY (id)");
    // The commit has updated the row on shard 1, and inserted that on shard 2.
    Map<String, String> writes =
        Map.of(
            "UPDATE gift SET n = n - 1 WHERE id = %1$d RETURNING n + 1", "",
            "UPDATE gift SET n = n * 1 WHERE id = %1$d RETURNING n", "",
            "UPDATE gift SET n = n * 1 WHERE id = %2$d RETURNING n", "",
            "DELETE FROM gift WHERE id = %1$d RETURNING n", "",
            "INSERT INTO gift VALUES (%2$d, 0) ON CONFLICT (id) DO UPDATE SET n = gift.n RETURNING n",
                "",
            "INSERT INTO gift VALUES (%2$d, 0)", "23505");
    try (Session session = cluster.connect(remote(), READ_COMMITTED)) {
      writes.forEach((write, failure) -> {
        String sql = write.formatted(idOn[1], idOn[2]);
        giveWithoutDecision(session);
        LocalNodes.run(session, "BEGIN");
        if (failure.isEmpty()) {
          assertEquals(1, LocalNodes.run(session, sql), sql);
          assertEquals("", state(session, "COMMIT"), sql);
        } else {
          assertEquals(failure, state(session, sql), sql);
          LocalNodes.run(session, "ROLLBACK");
        }
      });
    }
  }

  /** Commits two rows with n = 1. Their shards learn the outcome from each other a little later. */
  private void giveWithoutDecision(Session session) {
    for (String sql :
        List.of(
            "DELETE FROM gift",
            "INSERT INTO gift VALUES (%1$d, 0)",
            "BEGIN",
            "UPDATE gift SET n = 1 WHERE id = %1$d",
            "INSERT INTO gift VALUES (%2$d, 1)")) {
      LocalNodes.run(session, sql.formatted(idOn[1], idOn[2]));
    }
    FaultyCalls faults = cluster.faults(remote());
    faults.dropFromMessage(4);
    LocalNodes.run(session, "COMMIT");
    faults.beforeMessage(0, () -> {});
  }

  @Test
  void aCommitThatOneShardRefusesIsUndoneOnTheOthers() {
    cluster.createAccounts("purse");
    String add = "UPDATE purse SET balance = balance + %d WHERE id = %d";
    for (int refusing = 1; refusing <= 2; refusing++) {
      // Sessions of one thread do not wait for each other's locks, so the commit finds the
      // conflict.
      try (Session loser =
              cluster.connect(
                  remote(), "BEGIN", add.formatted(1_000, idOn[1]), add.formatted(1_000, idOn[2]));
          Session winner = cluster.connect(remote())) {
        LocalNodes.run(winner, add.formatted(1, idOn[refusing]));
        assertEquals("40001", state(loser, "COMMIT"));
        LocalNodes.run(winner, add.formatted(-1, idOn[3 - refusing]));
      }
      assertEquals(6_000, cluster.read(0, "SELECT CAST(SUM(balance) AS BIGINT) FROM purse"));
    }
  }

  @Test
  void aCommitThatWaitsForItsCoordinatorLetsOthersVote() {
    cluster.createAccounts("wallet");
    long[] others = new long[3];
    for (int shard = 1; shard <= 2; shard++) {
      others[shard] = cluster.read(0, "SELECT MAX(id) FROM wallet t WHERE SHARD_OF(t) = " + shard);
    }
    int node = remote();
    CountDownLatch voted = new CountDownLatch(2);
    CountDownLatch written = new CountDownLatch(2);
    List<CompletableFuture<String>> commits =
        Stream.of(idOn, others)
            .map(ids ->
                inThread(() -> {
                  String add = "UPDATE wallet SET balance = balance + 1 WHERE id = ";
                  try (Session session =
                      cluster.connect(node, "BEGIN", add + ids[1], add + ids[2])) {
                    meet(written);
                    // Each stops after shard 1 has voted, until the other has come as far.
                    cluster.faults(node).beforeMessage(2, () -> meet(voted));
                    return state(session, "COMMIT");
                  }
                }))
            .toList();
    commits.forEach(commit -> assertEquals("", commit.join()));
    assertEquals(6_004, cluster.read(0, "SELECT CAST(SUM(balance) AS BIGINT) FROM wallet"));
  }

  private static void meet(CountDownLatch all) {
    all.countDown();
    LocalNodes.waitUntil(() -> all.getCount() == 0);
  }

  @Test
  void sequenceValuesAscendAcrossNodesAndFollowARestart() {
    nodes.write("CREATE SEQUENCE ticket MAXVALUE 1001");
    for (int value = 1; value <= 2 * ShardedCluster.NODES; value++) {
      assertEquals(value, nodes.run(value % ShardedCluster.NODES, "SELECT nextval('ticket')"));
    }
    nodes.write("ALTER SEQUENCE ticket RESTART WITH 1000");
    try (Session session = cluster.connect(cluster.leadingNone(0))) {
      assertEquals(1_000, LocalNodes.run(session, "SELECT nextval('ticket')"));
      assertEquals(1_001, LocalNodes.run(session, "SELECT nextval('ticket')"));
      assertEquals(1_001, LocalNodes.run(session, "SELECT currval('ticket')"));
      assertEquals("2200H", state(session, "SELECT nextval('ticket')"));
    }
  }

  @Test
  void aJoinLooksUpItsKeysInBatches() {
    nodes.write("CREATE TABLE parcel (id INT PRIMARY KEY, owner INT) DISTRIBUTED BY (id)");
    nodes.write("CREATE INDEX ON parcel (owner)");
    // One owner has more rows than a reply holds.
    nodes.write(
        "INSERT INTO parcel SELECT x, CASE WHEN x > 30000 THEN 50 ELSE x / 2 END FROM generate_series(1, 45000) g (x)");
    String join =
        "SELECT COUNT(id) FROM generate_series(1, 100) g (x) LEFT JOIN parcel ON owner = NULLIF(x, 7)";
    int node = remote();
    try (Session session = cluster.connect(node, "SET read_consistency = linearizable", join)) {
      int messages =
          cluster
              .faults(node)
              .count(() -> assertEquals(99 * 2 + 15_000, LocalNodes.run(session, join)));
      assertTrue(messages < 100, messages + " messages");
    }
  }

  @Test
  void freeRowsAreLockedTogetherAndBusyOnesInTheirOrder() {
    cluster.createAccounts("held");
    String lockAll = "SELECT id::BIGINT FROM held ORDER BY id FOR UPDATE";
    String lockOne = "SELECT id::BIGINT FROM held WHERE id = %s FOR UPDATE NOWAIT";
    int node = cluster.leadingNone(1, 2, 3);
    try (Session all = cluster.connect(node, "BEGIN");
        Session other = cluster.connect(node)) {
      int messages = cluster.faults(node).count(() -> LocalNodes.run(all, lockAll));
      assertTrue(messages < 40, messages + " messages for 60 rows");
      for (int id : List.of(1, 30, 60)) {
        assertEquals("55P03", ShardedCluster.state(other, lockOne.formatted(id)));
      }
      LocalNodes.run(all, "COMMIT");

      LocalNodes.run(other, "BEGIN");
      LocalNodes.run(other, lockOne.formatted(30));
      CompletableFuture<String> waiting =
          ShardedCluster.inThread(() -> ShardedCluster.state(all, lockAll));
      LocalNodes.waitUntil(
          () -> nodes.run(node, "SELECT COUNT(*) FROM pg_locks WHERE NOT granted") == 1);
      for (int id = 31; id <= 60; id++) {
        assertEquals("", ShardedCluster.state(other, lockOne.formatted(id)));
      }
      LocalNodes.run(other, "COMMIT");
      assertEquals("", waiting.join());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queue  | queue q ORDER BY id LIMIT 300 FOR UPDATE SKIP LOCKED | 101 | 400
          paired | paired q JOIN account a ON a.id = 1 + q.id / 100 ORDER BY q.id OFFSET 5 LIMIT 295 FOR UPDATE SKIP LOCKED | 106 | 400
          later  | later q JOIN account a ON a.id = 1 + q.id / 100 WHERE q.id BETWEEN 101 AND 400 ORDER BY q.id FOR UPDATE | 101 | 400
          """)
  void joinsAndQueuesLockManyRowsInOneCallAndNoMoreThanTheyReturn(
      String table, String from, long first, int last) {
    nodes.write("CREATE TABLE %s (id INT PRIMARY KEY) DISTRIBUTED BY (id)".formatted(table));
    nodes.write("INSERT INTO %s SELECT generate_series(1, 600)".formatted(table));
    String lock = "SELECT id::BIGINT FROM " + table + " WHERE id %s FOR UPDATE NOWAIT";
    int node = cluster.leadingNone(1, 2, 3);
    try (Session other = cluster.connect(node, "BEGIN", lock.formatted("<= 100"));
        Session worker = cluster.connect(node, "BEGIN")) {
      int messages =
          cluster
              .faults(node)
              .count(() ->
                  assertEquals(first, LocalNodes.run(worker, "SELECT q.id::BIGINT FROM " + from)));
      assertTrue(messages < 75, messages + " messages for 300 rows");
      assertEquals("", ShardedCluster.state(other, lock.formatted("> " + last)));
      assertEquals("55P03", ShardedCluster.state(other, lock.formatted(">= " + last)));
    }
  }

  @Test
  void aSessionThatForwardsWritesMayCoordinateItsOwnTransactions() {
    ForwardingDatabase follower = new ForwardingDatabase(nodes.database(cluster.leadingNone(0)));
    try (TransactionalSession session = (TransactionalSession) follower.connect("me")) {
      for (String forwarding : List.of("on", "off")) {
        LocalNodes.run(session, "SET forward_transactions = " + forwarding);
        LocalNodes.run(session, "CREATE TABLE visit (id INT PRIMARY KEY) DISTRIBUTED BY (id)");
        LocalNodes.run(session, "BEGIN");
        LocalNodes.run(session, "INSERT INTO visit SELECT * FROM generate_series(1, 20)");
        assertEquals(forwarding.equals("on"), session.isForwarded());
        assertEquals(
            session.isForwarded() ? "" : "25006",
            ShardedCluster.state(session, "COMMENT ON TABLE visit IS 'x'"));
        LocalNodes.run(session, "COMMIT");
        assertEquals(20, cluster.read(0, "SELECT COUNT(*) FROM visit"));
        LocalNodes.run(session, "DROP TABLE visit");
      }
    }
  }
}
