package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A {@link Trial} in which one node after the other is dropped and added again, and in the middle
 * of each change another one has a {@link Fault}. Required besides: each change is made in the end.
 */
public final class NodeListCampaign implements Campaign {
  private static final int EXCHANGES = 3;
  private static final int MOST_DELAY_MILLIS = 500;
  private static final int MOST_FAULT_MILLIS = 4_000;
  private static final List<Fault> FAULTS =
      Stream.of(Fault.values()).filter(Fault::isBrief).toList();

  private final BooleanSupplier isLate;

  /** A campaign whose case ends with the faults that it has had once it is late. */
  public NodeListCampaign(BooleanSupplier isLate) {
    this.isLate = isLate;
  }

  @Override
  public String name() {
    return "node-list";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    Trial.run(
        seed,
        new Laboratory.Setup(seed % 2 == 0, false),
        work,
        tally,
        trial -> {
          for (int i = 0; i < EXCHANGES; i++) {
            exchange(trial, trial.random().nextInt(Laboratory.NODES), tally);
            tally.count("dropped and added");
            if (isLate.getAsBoolean()) {
              return;
            }
          }
        });
  }

  private static void exchange(Trial trial, int node, Tally tally) throws Exception {
    Laboratory laboratory = trial.laboratory();
    String id = laboratory.node(node).id();
    tally.count(change(trial, node, 0, "DROP NODE '" + id + "'").text());
    laboratory.node(node).kill();
    laboratory.restart(node);
    String add = "ADD NODE '" + id + "' AT '" + laboratory.network().address(node) + "'";
    tally.count(change(trial, node, 1, add).text());
    trial.client().awaitAll();
  }

  /** Changes the nodes until one is listed this many times; returns what another one suffered. */
  private static Fault change(Trial trial, int node, int listed, String change) throws Exception {
    Random random = trial.random();
    Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
    int other = trial.laboratory().others(node)[random.nextInt(Laboratory.NODES - 1)];
    FutureTask<Fault> meanwhile =
        new FutureTask<>(() -> {
          Thread.sleep(random.nextInt(MOST_DELAY_MILLIS));
          Breaker.Mending mending = new Breaker(trial.laboratory(), random).inflict(fault, other);
          Thread.sleep(random.nextInt(MOST_FAULT_MILLIS));
          mending.run();
          return fault;
        });
    trial.history().hurry();
    trial.laboratory().note(change);
    Thread breaking = Thread.ofPlatform().name("fault").start(meanwhile);
    try {
      do {
        until(trial, node, listed, change);
        breaking.join();
        trial.client().commit(1); // A leader shows a list that the others have not agreed to yet.
      } while (trial.client().atLeader("the nodes are told", at -> count(at, node)) != listed);
    } finally {
      breaking.join();
    }
    return meanwhile.get();
  }

  private static void until(Trial trial, int node, int listed, String change)
      throws SQLException, InterruptedException {
    trial
        .client()
        .atLeader(
            change, at -> count(at, node) == listed || at.execute("ALTER DATABASE " + change));
  }

  private static long count(Statement statement, int node) throws SQLException {
    return Client.number(
        statement,
        "SELECT COUNT(*) FROM sys.nodes WHERE role <> 'outside' AND node_id = '"
            + (node + 1)
            + "'");
  }
}
