package io.phenixdb.cluster;

import static io.phenixdb.cluster.ShardedCluster.inThread;
import static io.phenixdb.cluster.ShardedCluster.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A commit on two shards is atomic, and its outcome is reported truthfully, whichever step fails.
 */
@Tag("long")
class ShardCommitFaultsTest extends ShardedClusterFixture {
  /** Shard 1 votes, shard 2 votes and logs, shard 1 logs, and both commit. */
  private static final int MESSAGES = 5;

  private long from;
  private long to;

  @BeforeAll
  void createAccounts() {
    cluster.createAccounts("account");
    from = cluster.idOn("account", 1);
    to = cluster.idOn("account", 2);
  }

  private CompletableFuture<String> transfer(
      int node, int message, Runnable fault, String... more) {
    return inThread(() -> {
      try (Session session =
          cluster.connect(
              node,
              "SET read_consistency = linearizable",
              "BEGIN",
              "UPDATE account SET balance = balance - 1 WHERE id = " + from,
              "UPDATE account SET balance = balance + 1 WHERE id = " + to)) {
        List.of(more).forEach(sql -> LocalNodes.run(session, sql));
        cluster.faults(node).beforeMessage(message, fault);
        return state(session, "COMMIT");
      }
    });
  }

  private long received(int node) {
    assertEquals(6_000, cluster.read(node, "SELECT CAST(SUM(balance) AS BIGINT) FROM account"));
    return cluster.read(node, "SELECT balance FROM account WHERE id = " + to);
  }

  private void assertTruthful(long transferred, String state) {
    assertTrue(transferred == 0 || transferred == 1);
    assertTrue(Set.of(transferred == 1 ? "" : "40001", "08007").contains(state), state);
  }

  @Test
  void theParticipantsDecideWithoutTheirCoordinator() {
    List<Long> outcomes = new ArrayList<>();
    for (int message = 1; message <= MESSAGES; message++) {
      int coordinator = cluster.leadingNone(1, 2);
      int observer = nodes.shardLeader(1);
      long before = received(observer);
      CompletableFuture<Void> cut = new CompletableFuture<>();
      CompletableFuture<String> commit =
          transfer(
              coordinator,
              message,
              () -> {
                cluster.faults(coordinator).cut();
                cut.complete(null);
              });
      CompletableFuture.anyOf(cut, commit).join();
      outcomes.add(received(observer) - before);
      cluster.faults(coordinator).heal();
      assertTruthful(outcomes.getLast(), commit.join());
    }
    assertEquals(List.of(0L, 0L, 0L, 1L, 1L), outcomes);
  }

  /** A unique key without the distribution key makes the participants validate together. */
  @Test
  void aCrossCheckedCommitMayLoseItsConnectionsAtAnyStep() {
    nodes.write("CREATE TABLE receipt (id BIGINT, code INT UNIQUE) DISTRIBUTED BY (id)");
    int coordinator = cluster.leadingNone(1, 2);
    AtomicInteger cuts = new AtomicInteger();
    Runnable fault =
        () -> {
          cuts.incrementAndGet();
          cluster.faults(coordinator).cut();
          cluster.faults(coordinator).heal();
        };
    for (int message = 1; cuts.get() == message - 1; message++) {
      long before = received(coordinator);
      String insert = "INSERT INTO receipt VALUES (%d, %d)".formatted(to, message);
      String state = transfer(coordinator, message, fault, insert).join();
      long transferred = received(coordinator) - before;
      assertTruthful(transferred, state);
      assertEquals(
          transferred,
          cluster.read(coordinator, "SELECT COUNT(*) FROM receipt WHERE code = " + message));
    }
    assertTrue(cuts.get() > MESSAGES);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aParticipantMayGetAnotherLeaderAtAnyStep(int shard) {
    for (int message = 1; message <= MESSAGES; message++) {
      int coordinator = cluster.leadingNone(1, 2);
      long before = received(coordinator);
      Set<String> taken = Set.of("n" + (coordinator + 1), "n" + (nodes.shardLeader(shard) + 1));
      String next =
          nodes.shards(coordinator).replicas(shard).stream()
              .filter(node -> !taken.contains(node))
              .findFirst()
              .orElseThrow();
      AtomicReference<CompletableFuture<?>> moved = new AtomicReference<>();
      String state =
          transfer(
                  coordinator,
                  message,
                  () -> {
                    moved.set(
                        inThread(() ->
                            nodes.run(
                                nodes.leader(),
                                "ALTER DATABASE MOVE SHARD %d LEADER TO '%s'"
                                    .formatted(shard, next))));
                    LocalNodes.waitUntil(() ->
                        moved.get().isDone() || next.equals("n" + (nodes.shardLeader(shard) + 1)));
                  })
              .join();
      moved.get().join();
      assertTruthful(received(coordinator) - before, state);
    }
  }

  @Test
  void aCommitInDoubtSurvivesTheRestartOfAllNodes() throws IOException {
    for (int message : new int[] {3, 4}) {
      int coordinator = cluster.leadingNone(1, 2);
      long before = received(coordinator);
      int leader = nodes.shardLeader(2);
      long decidedIndex = nodes.hosting(leader).log(2).lastApplied();
      CompletableFuture<Void> cut = new CompletableFuture<>();
      CompletableFuture<String> commit =
          transfer(
              coordinator,
              message,
              () -> {
                IntStream.range(0, ShardedCluster.NODES)
                    .forEach(node -> cluster.faults(node).cut());
                cut.complete(null);
              });
      CompletableFuture.anyOf(cut, commit).join();
      nodes.close();
      IntStream.range(0, ShardedCluster.NODES).forEach(node -> cluster.faults(node).heal());
      nodes.openTogether(0, 1, 2, 3, 4);
      nodes.waitForShards(0, ShardedCluster.SHARDS);
      assertEquals(message - 3, received(coordinator) - before);
      assertTruthful(message - 3, commit.join());
      // The undecided commit has not kept Raft from compacting the entries before it.
      var machine = nodes.hosting(leader).log(2).client().division().getStateMachine();
      assertTrue(machine.getLatestSnapshot().getIndex() >= decidedIndex);
    }
  }

  @Test
  void wrongClocksTearNoSnapshot() {
    cluster.skew(nodes.shardLeader(1), Duration.ofHours(1));
    cluster.skew(cluster.leadingNone(1), Duration.ofHours(-1));
    long before = received(0);
    CompletableFuture<Long> committed =
        inThread(() ->
            IntStream.range(0, 20)
                .filter(i -> transfer(i % ShardedCluster.NODES, 0, () -> {}).join().isEmpty())
                .count());
    for (int i = 0; !committed.isDone(); i++) {
      assertEquals(
          6_000,
          nodes.run(i % ShardedCluster.NODES, "SELECT CAST(SUM(balance) AS BIGINT) FROM account"));
    }
    assertEquals(20, committed.join());
    assertEquals(before + 20, received(0));
  }

  @Test
  void notificationsSurviveAnOutageInTheirOrder() {
    int sender = cluster.leadingNone(0);
    List<String> sent = IntStream.range(0, 300).mapToObj(Integer::toString).toList();
    try (Session listener = cluster.connect(nodes.leader(), "LISTEN ticks");
        Session session = cluster.connect(sender)) {
      cluster.faults(sender).cut();
      try {
        sent.forEach(tick -> LocalNodes.run(session, "NOTIFY ticks, '" + tick + "'"));
      } finally {
        cluster.faults(sender).heal();
      }
      List<String> heard = new ArrayList<>();
      LocalNodes.waitUntil(() -> {
        listener.inbox().take(100, () -> {}).forEach(each -> heard.add(each.payload()));
        return heard.size() >= sent.size();
      });
      assertEquals(sent, heard);
    }
  }

  @Test
  void concurrentSessionsLookUpRemoteKeysAndSeeTheirWrites() {
    nodes.write(
        "CREATE TABLE tag (name VARCHAR, id INT, uses BIGINT, note VARCHAR[], PRIMARY KEY (name, id)) DISTRIBUTED BY (id)");
    int node = cluster.leadingNone(1, 2, 3);
    List<CompletableFuture<Integer>> clients =
        IntStream.range(0, 8)
            .mapToObj(id -> ShardedCluster.inThread(() -> lookUpOwnRow(node, id)))
            .toList();
    clients.forEach(answered -> assertTrue(answered.join() > 0));
  }

  /** Returns how many lookups needed no transaction. */
  private int lookUpOwnRow(int node, int id) {
    int answered = 0;
    try (Session session = cluster.connect(node);
        var select = session.prepare("SELECT uses, note FROM tag WHERE name = ? AND id = ?")) {
      LocalNodes.run(
          session,
          "INSERT INTO tag VALUES ('a', "
              + id
              + ", 0, "
              + (id % 2 == 0 ? "NULL" : "ARRAY['x']")
              + ")");
      PointQuery query = Objects.requireNonNull(select.pointQuery());
      ColumnVector[] columns = new ColumnVector[2];
      for (int uses = 100 * id; uses < 100 * id + 40; uses++) {
        LocalNodes.run(session, "UPDATE tag SET uses = " + uses + " WHERE id = " + id);
        assertTrue(query.run(new Object[] {"b", id}, columns) < 0);
        int row = query.run(new Object[] {"a", id}, columns);
        if (row != PointQuery.UNDECIDED) {
          answered++;
          assertEquals(uses, ((LongColumn) columns[0]).get(row));
          assertEquals(id % 2 == 0, columns[1].isNull(row));
        }
      }
    }
    return answered;
  }
}
