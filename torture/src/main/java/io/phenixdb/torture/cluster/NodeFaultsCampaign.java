package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * A {@link Trial} with each {@link Fault} on an encrypted cluster, in any order, and more often on
 * the leader than on another node. While one node has a fault, the others must commit, and
 * afterwards it must catch up.
 */
public final class NodeFaultsCampaign implements Campaign {
  private static final int MOST_FAULT_MILLIS = 3_000;
  private static final long LONG_FREEZE_MILLIS = 65_000;
  private static final String WAITS_FOR_ROOM = "MiB on its disk";

  private final BooleanSupplier isLate;
  private final boolean forwarding;

  /** A campaign whose case ends with the faults that it has had once it is late. */
  public NodeFaultsCampaign(BooleanSupplier isLate) {
    this(isLate, false);
  }

  private NodeFaultsCampaign(BooleanSupplier isLate, boolean forwarding) {
    this.isLate = isLate;
    this.forwarding = forwarding;
  }

  /** The same faults while the programs write through followers. */
  public static NodeFaultsCampaign withForwardedWrites(BooleanSupplier isLate) {
    return new NodeFaultsCampaign(isLate, true);
  }

  @Override
  public String name() {
    return forwarding ? "forwarded-writes" : "node-faults";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    Collections.shuffle(faults, new Random(seed));
    faults.addFirst(Fault.POWER_CUT); // So that a case that is cut short has one, too.
    List<Strain> strains = new ArrayList<>(Strain.all());
    Collections.shuffle(strains, new Random(seed));
    run(seed, faults, strains, work, tally);
  }

  /** One case with some faults, of which each is followed by a strain until none is left. */
  void run(long seed, List<Fault> faults, List<Strain> strains, Path work, Tally tally)
      throws Exception {
    Trial.run(
        seed,
        new Laboratory.Setup(true, forwarding),
        work,
        tally,
        trial -> {
          Iterator<Strain> next = strains.iterator();
          for (Fault fault : faults) {
            suffer(trial, fault);
            tally.count(fault.text());
            if (next.hasNext()) {
              Strain strain = next.next();
              new StrainTrial(trial.laboratory(), tally, trial.random(), false).suffer(strain);
              trial.client().awaitAll();
              tally.count(strain.text());
            }
            if (isLate.getAsBoolean()) {
              return;
            }
          }
        });
  }

  private static void suffer(Trial trial, Fault fault) throws Exception {
    Random random = trial.random();
    Client client = trial.client();
    int any = random.nextInt(Laboratory.NODES);
    int node = random.nextBoolean() || fault.needsLeader() ? client.leader() : any;
    long waits = trial.laboratory().timesLogged(WAITS_FOR_ROOM);
    client.moveRows(random);
    trial.history().holdWriters(fault == Fault.DEPOSED);
    trial.history().hurryReaders(fault == Fault.DEPOSED);
    trial.history().hurry();
    Breaker.Mending mending = new Breaker(trial.laboratory(), random).inflict(fault, node);
    trial.history().holdWriters(false);
    Thread.sleep(
        fault == Fault.FROZEN_LONG ? LONG_FREEZE_MILLIS : random.nextInt(MOST_FAULT_MILLIS));
    if (fault == Fault.FULL_DISK) {
      client.commitBallast();
      trial.laboratory().awaitLogged(WAITS_FOR_ROOM, waits + 1);
    } else if (fault == Fault.DOWN_LONG || fault == Fault.CUT_OFF_LONG) {
      client.commitBallast();
      client.commit(2 * Laboratory.KEPT_ENTRIES);
    }
    if (fault.leavesMajority()) {
      client.commit(1);
      client.moveRows(random);
    }
    trial.history().hurryReaders(false);
    trial.history().hurry();
    trial.laboratory().note("mended");
    mending.run();
    client.awaitAll();
    client.awaitAll(); // The first commit may have come with a copy of the database.
  }
}
