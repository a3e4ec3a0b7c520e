package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writers commit, and nodes restart, while a schema change is held in its work on rows. */
@Tag("long")
@Timeout(300)
@ParameterizedClass
@ValueSource(ints = {0, 2})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterSchemaChangeTest {
  private static final String CONVERSION = "ALTER TABLE t ALTER n TYPE text USING 'n' || n";
  private static final String CONVERTED = "SELECT count(*) FROM t WHERE n = 'n' || id";

  @Parameter int shards;
  private LocalNodes nodes;
  private volatile SchemaChange.Watcher hook = SchemaChange.Watcher.NONE;

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void start(@TempDir Path folder) throws IOException {
    nodes = new LocalNodes(folder, 3, 10_000);
    nodes.useElectionMillis(2_000);
    nodes.wrapEngines(engine -> watched(StorageEngine.class, engine));
    nodes.openTogether(0, 1, 2);
    if (shards > 0) {
      nodes.write("ALTER DATABASE ADD SHARDS " + shards);
      nodes.write("ALTER DATABASE SET shard_balancing = off");
    }
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void stop() {
    nodes.close();
  }

  private <T> T watched(Class<T> type, T target) {
    return Interceptor.intercept(
        type,
        target,
        (_, arguments, call) -> {
          if (arguments != null
              && arguments.length == 1
              && arguments[0] instanceof SchemaChange.Watcher) {
            arguments[0] = (SchemaChange.Watcher) (rows, total) -> hook.progress(rows, total);
          }
          Object result = call.get();
          return result instanceof Transaction transaction
              ? watched(Transaction.class, transaction)
              : result;
        });
  }

  /** Has another thread act when the next change has read all rows once. */
  private CompletableFuture<Void> meanwhile(Runnable action) {
    CompletableFuture<Void> acted = new CompletableFuture<>();
    hook =
        (rows, total) -> {
          if (rows >= total) {
            hook = SchemaChange.Watcher.NONE;
            CompletableFuture.runAsync(action, Thread.ofPlatform()::start).join();
            acted.complete(null);
          }
        };
    return acted;
  }

  @BeforeEach
  void createTables() {
    if (shards > 0) {
      nodes.waitForShards(0, shards);
    }
    nodes.write("DROP TABLE IF EXISTS t, parent");
    nodes.write(
        "CREATE TABLE parent (id int PRIMARY KEY)" + (shards > 0 ? " DISTRIBUTED REPLICATED" : ""));
    nodes.write(
        "CREATE TABLE t (id int PRIMARY KEY, n int)" + (shards > 0 ? " DISTRIBUTED BY (id)" : ""));
    nodes.write("INSERT INTO parent SELECT i FROM generate_series(1, 600) g(i)");
    nodes.write("INSERT INTO t SELECT id, id FROM parent");
  }

  private void assertEverywhere(String query, long expected) {
    if (shards > 0) {
      nodes.waitForShards(0, shards);
    }
    for (int node = 0; node < 3; node++) {
      try (Session session = nodes.database(node).connect("me")) {
        LocalNodes.run(session, "SET read_consistency = linearizable");
        LocalNodes.waitUntil(() -> ShardedCluster.state(session, query).isEmpty());
        assertEquals(expected, LocalNodes.run(session, query));
        try (PreparedStatement check = session.prepare("CHECK DATABASE");
            Result problems = check.execute(List.of(), 0, 0)) {
          assertNull(problems.next());
        }
      }
    }
  }

  @Test
  void newColumnsIncludeWhatIsCommittedMeanwhile() {
    var _ = meanwhile(() -> nodes.write("INSERT INTO t VALUES (601, 601)"));
    nodes.write(CONVERSION);
    var _ = meanwhile(() -> nodes.write("INSERT INTO t VALUES (602, 'n602')"));
    nodes.write("CREATE UNIQUE INDEX ON t (upper(n)) WHERE id > 5");
    var _ = meanwhile(() -> nodes.write("INSERT INTO parent VALUES (602)"));
    nodes.write("ALTER TABLE parent ADD n text GENERATED ALWAYS AS ('n' || id) STORED");
    assertEverywhere(CONVERTED, 602);
    assertEverywhere("SELECT id FROM t WHERE upper(n) = 'N602' AND id > 5", 602);
    assertEverywhere("SELECT count(*) FROM t JOIN parent USING (id, n)", 601);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ALTER n SET NOT NULL | UPDATE t SET n = NULL WHERE id = 1 | 23502
          ADD CHECK (n > 0) | UPDATE t SET n = 0 WHERE id = 1 | 23514
          ADD UNIQUE (n) | UPDATE t SET n = 2 WHERE id = 1 | 23505
          ADD FOREIGN KEY (n) REFERENCES parent | DELETE FROM parent WHERE id = 1 | 23503
          """)
  void aViolationThatIsCommittedMeanwhileFailsTheChange(String action, String write, String state) {
    var _ = meanwhile(() -> nodes.write(write));
    assertEquals(
        state,
        assertThrows(DatabaseException.class, () -> nodes.write("ALTER TABLE t " + action)).code());
    nodes.write("DELETE FROM t WHERE id = 1");
    nodes.write("ALTER TABLE t " + action);
  }

  @Test
  void partitionsMoveWithWhatIsCommittedMeanwhile() {
    nodes.write(
        "CREATE TABLE whole (id int PRIMARY KEY, n int) PARTITION BY RANGE (id)"
            + (shards > 0 ? " DISTRIBUTED BY (id)" : ""));
    try (Session session = nodes.database(nodes.leader()).connect("me")) {
      LocalNodes.run(session, "SET default_transaction_isolation = 'read committed'");
      var _ = meanwhile(() -> nodes.write("UPDATE t SET n = 0 WHERE id <= 200"));
      LocalNodes.run(session, "ALTER TABLE whole ATTACH PARTITION t FOR VALUES FROM (0) TO (1000)");
      assertEverywhere("SELECT count(*) FROM whole WHERE n > 0", 400);
      var _ = meanwhile(() -> nodes.write("DELETE FROM whole WHERE id > 500"));
      LocalNodes.run(session, "ALTER TABLE whole DETACH PARTITION t");
    }
    assertEverywhere("SELECT count(*) FROM t WHERE n > 0", 300);
    assertEverywhere("SELECT count(*) FROM whole", 0);
  }

  @Test
  void aFollowerKeepsUncommittedValuesThroughARestartAndARewrite() {
    LocalNodes.waitUntil(() -> {
      int leader = nodes.leader();
      int follower = (leader + 1) % 3;
      try (Session session = nodes.database(leader).connect("me")) {
        LocalNodes.run(session, "BEGIN");
        if (!ShardedCluster.state(session, CONVERSION).isEmpty()) {
          return false;
        }
        nodes.write("CHECKPOINT");
        checkpoint(follower);
        nodes.close(follower);
        nodes.open(follower, 0, 1, 2);
        nodes.write("ALTER TABLE t SET TIER COLD WHERE id % 2 = 0");
        checkpoint(follower);
        return ShardedCluster.state(session, "COMMIT").isEmpty();
      }
    });
    assertEverywhere(CONVERTED, 600);
  }

  private void checkpoint(int follower) {
    nodes.log(follower).catchUp().join();
    nodes.run(follower, "CHECKPOINT");
  }

  @Test
  void aFailoverLeavesTheOldSchemaAndNoValuesForLaterColumns() {
    int leader = nodes.leader();
    try (Session session = nodes.database(leader).connect("me")) {
      LocalNodes.run(session, "BEGIN");
      LocalNodes.run(session, "ALTER TABLE t ADD lost double precision DEFAULT random()");
      nodes.close(leader);
    }
    nodes.open(leader, 0, 1, 2);
    assertEverywhere("SELECT count(*) FROM information_schema.columns WHERE table_name = 't'", 2);
    nodes.write("ALTER TABLE t ADD a double precision, ADD b double precision");
    CompletableFuture<Void> restarted =
        meanwhile(() -> {
          int other =
              shards > 0 && nodes.shardLeader(1) != nodes.leader()
                  ? nodes.shardLeader(1)
                  : (nodes.leader() + 1) % 3;
          nodes.close(other);
          nodes.open(other, 0, 1, 2);
        });
    nodes.write(CONVERSION);
    assertTrue(restarted.isDone());
    assertEverywhere(CONVERTED + " AND a IS NULL AND b IS NULL", 600);
  }
}
