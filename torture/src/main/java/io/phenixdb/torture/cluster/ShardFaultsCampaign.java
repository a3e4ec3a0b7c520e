package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Five nodes in three zones suffer each {@link ShardFault}, while clients on all nodes write across
 * shards, and shards move, split, merge and change their groups. Required:
 *
 * <ul>
 *   <li>the bank is consistent in every snapshot, and the list histories have no anomaly;
 *   <li>no two tickets have the same value of their second unique key;
 *   <li>no acknowledged commit is lost, no aborted one is applied, and none is applied twice;
 *   <li>each row is on exactly one shard, which is the one that its key selects;
 *   <li>no replica diverges, and all replicas of a shard end with the same number of rows;
 *   <li>the cluster commits while one node is gone, and every node does after each fault.
 * </ul>
 *
 * <p>With an earlier release, three nodes begin with that one, and the faults are their upgrades.
 * Their shards then come to share groups.
 */
public final class ShardFaultsCampaign implements Campaign {
  private static final List<String> ZONES = List.of("a", "b", "c", "a", "b");

  private final BooleanSupplier isLate;
  private final Path evidence;
  private final int crowd;
  private final List<String> zones;
  private final @Nullable Path release;

  /**
   * A campaign.
   *
   * @param isLate whether a case is to end after its current fault
   * @param evidence where a failed case leaves a folder with logs and thread dumps
   * @param release the folder of an earlier release to upgrade from, or null
   * @param crowd how many further clients commit without pauses
   */
  public ShardFaultsCampaign(
      BooleanSupplier isLate, Path evidence, @Nullable Path release, int crowd) {
    this(
        isLate,
        evidence,
        release == null ? ZONES : ZONES.subList(0, Laboratory.NODES),
        release,
        crowd);
  }

  ShardFaultsCampaign(
      BooleanSupplier isLate,
      Path evidence,
      List<String> zones,
      @Nullable Path release,
      int crowd) {
    this.crowd = crowd;
    this.release = release;
    this.isLate = isLate;
    this.evidence = evidence;
    this.zones = zones;
  }

  @Override
  public String name() {
    return "shard-faults";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    List<ShardFault> faults = release == null ? ShardFault.all() : upgrades();
    Collections.shuffle(faults, new Random(seed));
    run(seed, faults, work, tally);
  }

  private List<ShardFault> upgrades() {
    return IntStream.range(0, zones.size())
        .mapToObj(ShardFault.Upgrade::new)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** One case with some faults. */
  void run(long seed, List<ShardFault> faults, Path work, Tally tally) throws Exception {
    String classPath =
        release == null
            ? NodeProcess.ownClassPath()
            : RollingUpgradeCampaign.classPathOf(release.toAbsolutePath());
    Laboratory.Setup setup = new Laboratory.Setup(seed % 3 == 0, false, classPath, zones);
    try (Laboratory laboratory = new Laboratory(work, setup)) {
      long failedBefore = tally.failed();
      try {
        new ShardTrial(laboratory, zones, seed, tally).run(faults, crowd, isLate);
      } catch (Exception e) {
        tally.fail("STUCK", "seed " + seed + ": " + e);
      }
      if (tally.failed() > failedBefore) {
        Path folder =
            Files.createTempDirectory(Files.createDirectories(evidence), "failed-" + seed + "-");
        laboratory.saveEvidence(folder);
        System.err.println("the logs and thread dumps of the nodes are in " + folder);
      }
    }
  }
}
