package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leaders move to the node of their clients, whose transactions do not notice. */
@Tag("long")
class FollowingClientsTest {
  private static final int SHARDS = 3;
  private static final int CLIENTS = 4;
  private static final int ACCOUNTS_PER_CLIENT = 20;

  private final AtomicBoolean done = new AtomicBoolean();

  @Test
  void noTransferFailsWhileTheLeadersMove(@TempDir Path folder) throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.useElectionMillis(5_000);
      nodes.openTogether(0, 1, 2);
      nodes.write("ALTER DATABASE ADD SHARDS " + SHARDS);
      nodes.write("ALTER DATABASE SET shard_follow_requests = 1");
      nodes.write("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT) DISTRIBUTED BY (id)");
      nodes.write("INSERT INTO account SELECT n, 0 FROM generate_series(0, 99) AS g (n)");
      nodes.waitForCount(1, "account", 100);

      List<CompletableFuture<Long>> clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(client -> ShardedCluster.inThread(() -> transfer(nodes, client)))
              .toList();
      try {
        waitUntil(() ->
            clients.stream().anyMatch(CompletableFuture::isDone)
                || IntStream.rangeClosed(1, SHARDS)
                    .allMatch(shard -> "n2".equals(nodes.shards(1).leader(shard))));
      } finally {
        done.set(true);
      }
      long transfers = clients.stream().mapToLong(CompletableFuture::join).sum();
      assertEquals(
          transfers, nodes.run(1, "SELECT SUM(balance)::BIGINT FROM account WHERE balance > 0"));
      assertEquals(0, nodes.run(1, "SELECT SUM(balance)::BIGINT FROM account"));
    }
  }

  /** Moves amounts from even accounts to odd ones, and repeats no transaction. */
  private long transfer(LocalNodes nodes, int client) {
    try (Session session = nodes.database(1).connect("me")) {
      long count = 0;
      for (; !done.get(); count++) {
        long from = (long) client * ACCOUNTS_PER_CLIENT + 2 * count % ACCOUNTS_PER_CLIENT;
        run(session, "BEGIN");
        run(session, "UPDATE account SET balance = balance - 1 WHERE id = " + from);
        run(session, "UPDATE account SET balance = balance + 1 WHERE id = " + (from + 1));
        run(session, "COMMIT");
      }
      return count;
    }
  }
}
