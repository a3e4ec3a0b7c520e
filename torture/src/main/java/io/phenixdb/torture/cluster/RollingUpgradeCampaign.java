package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.machine.Machine;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A {@link Trial} that begins with an earlier release and upgrades one node after the other. While
 * the releases are mixed, each of them leads, rows move between tiers, and an upgraded node copies
 * the database. Stored definitions keep their values. Required besides: no node leaves the cluster
 * over what it cannot read.
 */
public final class RollingUpgradeCampaign implements Campaign {
  private static final String TOO_NEW = "newer release";

  private final Path release;

  /** A campaign from the release whose launcher {@code phenix} is in a folder. */
  public RollingUpgradeCampaign(Path release) {
    this.release = release.toAbsolutePath();
  }

  @Override
  public String name() {
    return "rolling-upgrade";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    Laboratory.Setup setup = new Laboratory.Setup(seed % 2 == 0, false, classPathOf(release));
    Trial.run(seed, setup, work, tally, trial -> upgrade(trial, tally));
  }

  private static void upgrade(Trial trial, Tally tally) throws Exception {
    Laboratory laboratory = trial.laboratory();
    List<Integer> order = new ArrayList<>(IntStream.range(0, Laboratory.NODES).boxed().toList());
    Collections.shuffle(order, trial.random());
    StoredDefinitions definitions = new StoredDefinitions(trial);
    for (int node : order) {
      trial.history().hurry();
      new Breaker(laboratory, trial.random()).upgrade(node).run();
      trial.client().awaitAll();
      tally.count("nodes upgraded");
      if (node != order.getLast()) {
        writeWithLeader(trial, order.getLast());
        definitions.changeAndVerify(tally);
        writeWithLeader(trial, node);
        definitions.changeAndVerify(tally);
        writeWithLeader(trial, order.getLast());
        fallBehind(trial, node);
        tally.count("mixed clusters led by each release");
      }
    }
    trial.client().moveRows(Tier.COLD, "TRUE");
    trial.client().moveRows(trial.random());
    definitions.changeAndVerify(tally);
    if (laboratory.timesLogged(TOO_NEW) > 0) {
      tally.fail("TOO NEW", "a node was sent what its release cannot read");
    }
  }

  /** Drains leaders until a certain node leads, and writes there. */
  private static void writeWithLeader(Trial trial, int node) throws Exception {
    Client client = trial.client();
    long end = System.nanoTime() + Client.PATIENCE_NANOS;
    for (int leader = client.leader(); leader != node; leader = client.leader()) {
      if (System.nanoTime() - end > 0) {
        throw new IOException("node " + (node + 1) + " was never elected");
      }
      // The third node misses a commit, so that the wanted one is the best successor.
      NodeProcess third = trial.laboratory().node(Laboratory.NODES - leader - node);
      String drain = "ALTER DATABASE DRAIN NODE '" + (leader + 1) + "'";
      third.stop();
      client.commit(1);
      client.atLeader(drain, statement -> statement.execute(drain));
      trial.laboratory().restart(Laboratory.NODES - leader - node);
      client.awaitAll();
    }
    trial.history().hurry();
    client.moveRows(trial.random());
    client.awaitAll();
  }

  /** Keeps a node away until it has to copy the database. */
  private static void fallBehind(Trial trial, int node) throws Exception {
    Breaker.Mending restart =
        new Breaker(trial.laboratory(), trial.random()).inflict(Fault.DOWN_LONG, node);
    trial.client().commitBallast();
    trial.client().commit(2 * Laboratory.KEPT_ENTRIES_OF_AN_UPGRADE);
    restart.run();
    trial.client().awaitAll();
    trial.client().awaitAll(); // The first commit may have come with a copy of the database.
  }

  /** What a release's launcher says, and the agent that the laboratory starts nodes with. */
  static String classPathOf(Path release)
      throws IOException, InterruptedException, URISyntaxException {
    Process launcher =
        new ProcessBuilder(release.resolve("phenix").toString(), "classpath")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String path = new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (launcher.waitFor() != 0) {
      throw new IOException(release + "/phenix does not tell its class path");
    }
    URI agent = Machine.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    return path.strip() + File.pathSeparator + Path.of(agent);
  }
}
