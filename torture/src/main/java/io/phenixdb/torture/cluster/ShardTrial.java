package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.isolation.HistoryChecker.Level;
import io.phenixdb.torture.isolation.ListHistory;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** One case of {@link ShardFaultsCampaign} on a running cluster. Confined to one thread. */
final class ShardTrial {
  /** On this many nodes a session appends to the lists. On each other node one reads them. */
  private static final int LIST_WRITERS = 3;

  private static final int MIN_FAULT_MILLIS = 1_000;
  private static final int MAX_FAULT_MILLIS = 8_000;
  private static final int MAX_ONSET_MILLIS = 100;
  private static final long PATIENCE_NANOS = 120_000_000_000L;

  /** A shard that was merged into another has no replicas. */
  private static final String STORED = " WHERE shard = 0 OR ring_share > 0";

  private final Laboratory laboratory;
  private final List<String> zones;
  private final Tally tally;
  private final Random random;
  private final ClusterBank bank;
  private final ClusterTickets tickets;
  private final ListHistory history;
  private final String leaderUrl;
  private final List<String> nodeUrls;

  ShardTrial(Laboratory laboratory, List<String> zones, long seed, Tally tally) {
    this.laboratory = laboratory;
    this.zones = zones;
    this.tally = tally;
    this.random = new Random(seed);
    this.bank = new ClusterBank(tally);
    this.tickets = new ClusterTickets(tally);
    this.leaderUrl = laboratory.cluster().url();
    this.nodeUrls = laboratory.cluster().nodes().stream().map(NodeProcess::url).toList();
    this.history =
        new ListHistory(
            leaderUrl + SqlClient.TIMEOUTS,
            seed % 2 == 0 ? Level.SNAPSHOT : Level.SERIALIZABLE,
            seed);
  }

  /** Injects the faults one by one, until it is late or a check has failed. */
  void run(List<ShardFault> faults, int crowd, BooleanSupplier isLate) throws Exception {
    long failedBefore = tally.failed();
    boolean isUpgrade = faults.getFirst() instanceof ShardFault.Upgrade;
    create(isUpgrade ? ShardWorkload.UPGRADED_SHARDS : ShardWorkload.FIRST_SHARDS);
    ClusterCounters counters = new ClusterCounters(tally, crowd);
    atLeader(counters.schema());
    List<String> urls = nodeUrls.stream().map(url -> url + SqlClient.TIMEOUTS).toList();
    history.begin(urls.subList(0, LIST_WRITERS), urls.subList(LIST_WRITERS, urls.size()));
    try (ShardWorkload workload =
        new ShardWorkload(laboratory, bank, tickets, tally, random, isUpgrade)) {
      workload.addCrowd(counters, random);
      int suffered = 0;
      for (ShardFault fault : faults) {
        suffer(fault, workload);
        suffered++;
        tally.count(fault.text());
        if (isLate.getAsBoolean() || tally.failed() > failedBefore) {
          break;
        }
      }
      if (isUpgrade && suffered == faults.size()) {
        awaitConversion();
      }
      workload.finish();
    } finally {
      history.abandon();
    }
    history.end();
    await("the counters are checked", () -> counters.check(leaderUrl));
    judge();
  }

  private <T> T await(String goal, Client.Attempt<T> attempt)
      throws SQLException, InterruptedException {
    return Client.patiently(goal, PATIENCE_NANOS, attempt);
  }

  private List<String> atLeader(String... statements) throws SQLException, InterruptedException {
    return await(statements[0], () -> SqlClient.runAt(leaderUrl, statements));
  }

  private void create(int shards) throws SQLException, InterruptedException {
    await("the lists are created", history::create);
    atLeader("ALTER DATABASE ADD SHARDS IF NOT EXISTS " + shards);
    atLeader("ALTER TABLE lists SET DISTRIBUTED BY (k)");
    atLeader(ClusterBank.schema());
    atLeader(ClusterTickets.schema());
    awaitProgress();
  }

  /** The balancer gives the shards of an upgraded cluster one group for each node. */
  private void awaitConversion() throws SQLException, InterruptedException {
    atLeader("ALTER DATABASE SET shard_reshard_seconds = 1");
    await(
        "the shards share groups",
        () -> {
          List<String> groups =
              SqlClient.runAt(leaderUrl, "SELECT MAX(shard_group) FROM sys.shard_replicas");
          if (!groups.equals(List.of("" + zones.size()))) {
            throw new SQLException("the last group is " + groups);
          }
          return groups;
        });
    tally.count("conversions");
  }

  private void suffer(ShardFault fault, ShardWorkload workload) throws Exception {
    int[] victims = await("the shards have leaders", () -> victims(fault));
    history.hurry();
    workload.hurry();
    Thread.sleep(random.nextInt(MAX_ONSET_MILLIS));
    Breaker breaker = new Breaker(laboratory, random);
    Breaker.Mending mending =
        switch (fault) {
          case ShardFault.OfNode(Fault kind) -> breaker.inflict(kind, victims[0]);
          case ShardFault.Upgrade(int node) -> breaker.upgrade(node);
          case ShardFault.Outage _ -> breaker.lose(victims);
          case ShardFault.Under(Strain strain) -> {
            new StrainTrial(laboratory, tally, random, true).suffer(strain);
            yield () -> {};
          }
        };
    Thread.sleep(random.nextInt(MIN_FAULT_MILLIS, MAX_FAULT_MILLIS));
    if (fault instanceof ShardFault.OfNode(Fault kind)
        && (kind == Fault.KILLED || kind == Fault.FROZEN || kind == Fault.CUT_OFF)) {
      awaitProgress(nodeUrls.get(laboratory.others(victims)[0]));
    }
    mending.run();
    laboratory.note("mended");
    awaitProgress();
  }

  private int[] victims(ShardFault fault) throws SQLException {
    try (SqlClient client = new SqlClient(leaderUrl)) {
      List<String> leaders =
          client.run("SELECT leader FROM sys.shards" + STORED + " ORDER BY shard");
      if (leaders.contains("null")) {
        throw new SQLException("the leaders are " + leaders);
      }
      laboratory.note("the leaders of the shards are " + leaders);
      int node =
          random.nextInt(3) == 0
              ? random.nextInt(zones.size())
              : Integer.parseInt(leaders.get(random.nextInt(leaders.size()))) - 1;
      return switch (fault) {
        case ShardFault.OfNode _, ShardFault.Under _ -> new int[] {node};
        case ShardFault.Upgrade(int upgraded) -> new int[] {upgraded};
        case ShardFault.Outage.ZONE ->
            IntStream.range(0, zones.size())
                .filter(other -> zones.get(other).equals(zones.get(node)))
                .toArray();
        case ShardFault.Outage.MAJORITY -> {
          List<String> shards = client.run("SELECT shard FROM sys.shards WHERE ring_share > 0");
          int[] replicas =
              ShardWorkload.replicas(
                  client, Integer.parseInt(shards.get(random.nextInt(shards.size()))));
          yield Arrays.copyOf(replicas, replicas.length / 2 + 1);
        }
      };
    }
  }

  private void awaitProgress() throws SQLException, InterruptedException {
    for (String url : nodeUrls) {
      awaitProgress(url);
    }
  }

  private void awaitProgress(String url) throws SQLException, InterruptedException {
    await(url + " commits on all shards", () -> ClusterBank.touchAll(url));
    await(url + " reads the latest ledger", () -> bank.checkLedger(url));
    await(url + " reads the latest tickets", () -> tickets.check(url));
    laboratory.note(url + " commits on all shards");
  }

  private void judge() throws IOException, SQLException, InterruptedException {
    atLeader("ALTER DATABASE SET shard_reshard_seconds = 0");
    atLeader("ALTER DATABASE REBALANCE SHARDS");
    tally.count("reshardings", atLeader(ShardWorkload.WAS_RESHARDED).size());
    awaitProgress();
    await("the lists are read", () -> history.judge(tally));
    tally.count("owners checked", await("all rows are read", () -> bank.checkOwners(leaderUrl)));
    for (String url : nodeUrls) {
      await(url + " checks its files", () -> SqlClient.runAt(url, "CHECK DATABASE"))
          .forEach(problem -> tally.fail("DAMAGED", url + ": " + problem));
    }
    tally.count(
        "shards with equal replicas", await("the replicas are equal", this::compareReplicas));
    laboratory.checkNoDivergence(tally);
  }

  /** The number of shards; fails while the replicas of one have different numbers of rows. */
  private int compareReplicas() throws SQLException {
    List<String> counts =
        SqlClient.runAt(
            leaderUrl,
            "SELECT STRING_AGG(DISTINCT CAST(row_count AS VARCHAR), '/') FROM sys.shard_replicas WHERE shard IS NOT NULL GROUP BY shard ORDER BY shard");
    if (counts.stream().anyMatch(shard -> shard.contains("/"))) {
      throw new SQLException("the row counts of the shards' replicas are " + counts);
    }
    return counts.size();
  }
}
