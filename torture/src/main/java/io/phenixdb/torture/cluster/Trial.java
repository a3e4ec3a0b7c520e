package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.isolation.HistoryChecker.Level;
import io.phenixdb.torture.isolation.ListHistory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One case of a campaign on a cluster: programs append to lists at the leader, and read them at
 * every node, while the campaign breaks things. Required then:
 *
 * <ul>
 *   <li>every node follows again, without an operator;
 *   <li>no anomaly that the isolation level excludes, and no acknowledged append lost;
 *   <li>no linearizable read that lacks an append which was acknowledged, or read, before it;
 *   <li>the same hash of all rows, and of the tiers of moved rows, on each node, whose files are
 *       whole.
 * </ul>
 */
record Trial(Laboratory laboratory, Client client, ListHistory history, Random random) {
  private static final int SESSIONS = 4;

  /** What a campaign does while programs write. */
  interface Faults {
    void inflict(Trial trial) throws Exception;
  }

  static void run(long seed, Laboratory.Setup setup, Path work, Tally tally, Faults faults)
      throws Exception {
    Random random = new Random(seed);
    Level level = random.nextBoolean() ? Level.SNAPSHOT : Level.SERIALIZABLE;
    try (Laboratory laboratory = new Laboratory(work, setup)) {
      long failedBefore = tally.failed();
      String url =
          laboratory.cluster().url()
              + (setup.forwarding() ? "?targetServerType=preferSecondary" : "");
      ListHistory history = new ListHistory(url, level, seed);
      try {
        Trial trial = new Trial(laboratory, new Client(laboratory.cluster()), history, random);
        trial.begin();
        faults.inflict(trial);
        trial.judge(tally);
        tally.count(setup.encrypted() ? "cases encrypted" : "cases plain");
      } catch (Exception e) {
        tally.fail("STUCK", "seed " + seed + ": " + e);
      } finally {
        history.abandon();
      }
      if (tally.failed() > failedBefore) {
        System.err.println(laboratory.story());
      }
    }
  }

  private void begin() throws Exception {
    Client.patiently("the lists are made", history::create);
    client.awaitAll();
    history.begin(SESSIONS, laboratory.cluster().nodes().stream().map(NodeProcess::url).toList());
  }

  private void judge(Tally tally) throws Exception {
    history.end();
    client.awaitAll();
    Client.patiently("the lists are read", () -> history.judge(tally));
    List<String> hashes = new ArrayList<>();
    for (NodeProcess node : laboratory.cluster().nodes()) {
      hashes.add(Client.hash(node));
    }
    if (hashes.stream().distinct().count() == 1) {
      tally.count("equal hashes");
    } else {
      tally.fail("UNEQUAL", hashes.toString());
    }
    laboratory.checkNoDivergence(tally);
    // What shows that the faults were felt.
    tally.count("leaders elected", laboratory.timesLogged("this node leads the cluster"));
    tally.count("torn writes removed", laboratory.timesLogged("removed a torn write"));
    tally.count("databases copied", laboratory.timesLogged("has been copied"));
    tally.count("databases renewed", laboratory.timesLogged("takes part again"));
  }
}
