package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.torture.campaign.Tally;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A bank client and a ticket client on each node, and an administrator who changes shards and
 * definitions. Thread-safe.
 */
final class ShardWorkload implements AutoCloseable {
  static final int FIRST_SHARDS = 3;

  /** The shards before an upgrade, after which they share three groups. */
  static final int UPGRADED_SHARDS = 6;

  private static final int MAX_SPLIT_SHARDS = 4;
  private static final int MAX_RETRY_PAUSE_MILLIS = 600;
  private static final int MAX_PAUSE_MILLIS = 6_000;
  private static final int BURST = 10;

  /** Has a row after a resharding. A power failure clears the list in {@code sys.shard_moves}. */
  static final String WAS_RESHARDED =
      "SELECT 1 FROM sys.shards WHERE shard = " + (MAX_SPLIT_SHARDS + 1);

  private final Laboratory laboratory;
  private final ClusterBank bank;
  private final Tally tally;
  private final List<Thread> threads = new ArrayList<>();
  private final boolean isUpgrade;
  private volatile boolean ended;

  private interface Step {
    void run(SqlClient client, Random random) throws SQLException;
  }

  /**
   * Starts the clients. During an upgrade, they use only what the first release with shards has.
   */
  ShardWorkload(
      Laboratory laboratory,
      ClusterBank bank,
      ClusterTickets tickets,
      Tally tally,
      Random seeds,
      boolean isUpgrade) {
    this.isUpgrade = isUpgrade;
    this.laboratory = laboratory;
    this.bank = bank;
    this.tally = tally;
    for (NodeProcess node : laboratory.cluster().nodes()) {
      start(node.url(), paced(this::useBank), new Random(seeds.nextLong()));
      start(node.url(), paced(burstOf(tickets::use)), new Random(seeds.nextLong()));
    }
    start(laboratory.cluster().url(), this::administer, new Random(seeds.nextLong()));
  }

  /** Starts a client without pauses for each counter. */
  void addCrowd(ClusterCounters counters, Random seeds) {
    for (ClusterCounters.Counter counter : counters.all()) {
      start(
          laboratory.node(seeds.nextInt(laboratory.size())).url(),
          (client, _) -> counter.increment(client),
          new Random(seeds.nextLong()));
    }
  }

  private void start(String url, Step step, Random random) {
    threads.add(
        Thread.ofPlatform()
            .daemon()
            .uncaughtExceptionHandler((_, e) -> tally.fail("BROKEN", url + ": " + e))
            .start(() -> repeat(url, step, random)));
  }

  /** Each error ends the connection, which must also release the locks of its transaction. */
  private void repeat(String url, Step step, Random random) {
    while (!ended) {
      try (SqlClient client = new SqlClient(url)) {
        while (!ended) {
          step.run(client, random);
        }
      } catch (SQLException e) {
        String text = url + ": " + e.getSQLState() + " " + e.getMessage();
        laboratory.note(text);
        if (SqlClient.isExpected(e)) {
          tally.count("errors " + e.getSQLState());
        } else {
          tally.fail("UNEXPECTED ERROR", text);
        }
        pause(random, MAX_RETRY_PAUSE_MILLIS);
      }
    }
  }

  private static void pause(Random random, int maxMillis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(maxMillis)));
  }

  /** A slow machine gets fewer transactions, so that its nodes have time for heartbeats. */
  private static Step paced(Step step) {
    return (client, random) -> {
      long start = System.nanoTime();
      step.run(client, random);
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      pause(random, Math.clamp(10 * millis, 1, MAX_PAUSE_MILLIS));
    };
  }

  /** A write takes its commit along only to a node that has answered just before. */
  private static Step burstOf(Step step) {
    return (client, random) -> {
      for (int i = 0; i < BURST; i++) {
        step.run(client, random);
      }
    };
  }

  private void useBank(SqlClient client, Random random) throws SQLException {
    switch (random.nextInt(12)) {
      case 0, 1 -> bank.audit(client);
      case 2 -> bank.auditExported(client);
      default -> bank.transfer(client, random);
    }
  }

  private void administer(SqlClient client, Random random) throws SQLException {
    List<Integer> owners =
        client.run("SELECT shard FROM sys.shards WHERE ring_share > 0").stream()
            .map(Integer::valueOf)
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(owners, random);
    int shard = owners.getFirst();
    switch (random.nextInt(isUpgrade ? 8 : 15)) {
      case 0, 1 -> move(client, shard, random);
      case 2 -> run(client, "checkpoints", "CHECKPOINT");
      case 3 ->
          run(
              client,
              "redistributions",
              "ALTER TABLE ledger SET DISTRIBUTED BY "
                  + (random.nextBoolean() ? "(id)" : "(payer)"));
      case 4 -> run(client, "DDL", "CREATE INDEX IF NOT EXISTS by_payee ON ledger (payee)");
      case 5 -> run(client, "DDL", "DROP INDEX IF EXISTS by_payee");
      case 6 ->
          run(
              client,
              "DDL",
              "ALTER TABLE account "
                  + (random.nextBoolean()
                      ? "ADD COLUMN IF NOT EXISTS extra INT DEFAULT 1"
                      : "DROP COLUMN IF EXISTS extra"));
      case 7 -> run(client, "replicated writes", "UPDATE currency SET rate = rate + 1");
      case 8, 9 ->
          run(client, "regroupings", "ALTER DATABASE SET shard_groups = " + random.nextInt(4));
      case 10, 11 -> merge(client, owners);
      default -> grow(client, shard, owners.size());
    }
    pause(random, MAX_PAUSE_MILLIS);
  }

  private void merge(SqlClient client, List<Integer> owners) throws SQLException {
    if (owners.size() > 2) {
      run(
          client,
          "merges",
          "ALTER DATABASE MERGE SHARDS %s, %s".formatted(owners.get(0), owners.get(1)));
    }
  }

  /** Splits a shard. After the last split, it makes the balancer reshard as after a new node. */
  private void grow(SqlClient client, int shard, int shards) throws SQLException {
    if (shards < MAX_SPLIT_SHARDS) {
      run(client, "splits", "ALTER DATABASE SPLIT SHARD " + shard);
    } else {
      run(client, "DDL", "ALTER DATABASE SET shard_reshard_seconds = 1");
      run(client, "DDL", "ALTER DATABASE SET shard_planned_nodes = DEFAULT");
    }
  }

  private void move(SqlClient client, int shard, Random random) throws SQLException {
    int[] sources = replicas(client, shard);
    int[] targets = laboratory.others(sources);
    if (targets.length == 0) {
      return;
    }
    String from = laboratory.node(sources[random.nextInt(sources.length)]).id();
    String to = laboratory.node(targets[random.nextInt(targets.length)]).id();
    try {
      run(
          client,
          "shard moves",
          "ALTER DATABASE MOVE SHARD %s FROM '%s' TO '%s'".formatted(shard, from, to));
    } catch (SQLException e) {
      if (!"42704".equals(e.getSQLState()) && !"42710".equals(e.getSQLState())) {
        throw e;
      }
      tally.count("shard moves overtaken"); // The balancer has changed the replicas meanwhile.
    }
  }

  /** The nodes that have a shard, counted from 0. */
  static int[] replicas(SqlClient client, int shard) throws SQLException {
    List<String> ids = client.run("SELECT node_id FROM sys.shard_replicas WHERE shard = " + shard);
    if (ids.isEmpty()) {
      throw new SQLException("no replica of shard " + shard + " is known", "55000");
    }
    return ids.stream().mapToInt(id -> Integer.parseInt(id) - 1).toArray();
  }

  private void run(SqlClient client, String kind, String sql) throws SQLException {
    laboratory.note(sql);
    client.run(sql);
    laboratory.note("done: " + sql);
    tally.count(kind);
  }

  /** Ends the pauses, so that a fault meets transactions in flight. */
  void hurry() {
    threads.forEach(LockSupport::unpark);
  }

  /** Returns when all clients have ended. */
  void finish() throws InterruptedException {
    close();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Tells the clients to end, without waiting for them. */
  @Override
  public void close() {
    ended = true;
    hurry();
  }
}
