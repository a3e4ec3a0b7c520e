package io.phenixdb.torture;

import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.torture.Campaigns.Part;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.cluster.ShardFaultsCampaign;
import io.phenixdb.torture.shard.Simulation;
import io.phenixdb.torture.soak.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix torture}: gives each campaign its turn until the time is over, then prints what
 * came of each kind of fault.
 */
@Command(
    name = "torture",
    mixinStandardHelpOptions = true,
    description = "Breaks things under a database and looks for what was lost.")
final class TortureCommand implements Callable<Integer> {
  private static final long TURN_MILLIS = 3_000;

  /** Kept so that the level set on it is not lost to the garbage collector. */
  private static final Logger ENGINE = Logger.getLogger("io.phenixdb");

  private final CommandSpec noSpec = CommandSpec.create();

  @Spec private CommandSpec spec = noSpec;

  @Parameters(
      arity = "0..1",
      paramLabel = "PART",
      description = "storage, sql, cluster, soak or simulate (default: storage and sql)")
  private String part = "all";

  @Option(names = "--seed", paramLabel = "N", description = "makes the same cases again")
  private @Nullable Long seed;

  @Option(names = "--minutes", paramLabel = "M", description = "how long (default: 10)")
  private double minutes = 10;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "CAMPAIGN",
      description = "run these campaigns, separated by commas")
  private List<String> only = List.of();

  @Option(
      names = "--case",
      paramLabel = "SEED",
      description = "run one case of the campaign named with --only, as a failure report says")
  private @Nullable Long single;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "a folder for databases (default: the project's .phenix/torture)")
  private @Nullable Path directory;

  @Option(
      names = "--upgrade-from",
      paramLabel = "DIR",
      description = "with cluster: run rolling upgrades from the release in this folder")
  private @Nullable Path release;

  @Option(
      names = "--shards",
      description = "with cluster: five nodes with shards in three zones; with soak: three nodes")
  private boolean shards;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "with cluster --shards: further clients that never pause (default: 0)")
  private int crowd;

  @Option(
      names = "--heap",
      paramLabel = "MIB",
      description = "with soak: each server's heap, a tenth of the data (default: 1024)")
  private @Nullable Integer heapMebibytes;

  @Override
  public Integer call() throws Exception {
    // Faults are expected here: what the engine says about them is no news.
    ENGINE.setLevel(Level.OFF);
    PrintWriter err = spec.commandLine().getErr();
    if (crowd < 0 || (crowd > 0 && !(shards && part.equals("cluster")))) {
      err.println("phenix: --clients must not be negative, and goes with cluster --shards");
      return 2;
    }
    if (part.equals("soak")) {
      return soak(err);
    }
    if (heapMebibytes != null) {
      err.println("phenix: --heap goes with the part soak");
      return 2;
    }
    if (part.equals("simulate")) {
      return simulate(err);
    }
    Part chosenPart;
    try {
      chosenPart = Part.valueOf(part.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      err.println(
          "phenix: torture knows storage, sql, cluster, soak and simulate, not '" + part + "'");
      return 2;
    }
    if (release != null && chosenPart != Part.CLUSTER) {
      err.println("phenix: --upgrade-from goes with the part cluster");
      return 2;
    }
    if (shards && chosenPart != Part.CLUSTER) {
      err.println("phenix: --shards goes with the part cluster");
      return 2;
    }
    long end = System.nanoTime() + (long) (minutes * 60e9);
    BooleanSupplier isLate = () -> single == null && System.nanoTime() > end;
    List<Campaign> all =
        shards
            ? List.of(new ShardFaultsCampaign(isLate, parentFolder(), release, crowd))
            : Campaigns.of(chosenPart, isLate, release);
    List<Campaign> campaigns =
        all.stream().filter(campaign -> only.isEmpty() || only.contains(campaign.name())).toList();
    if (campaigns.isEmpty()) {
      err.println(
          only.isEmpty()
              ? "phenix: there are no campaigns for " + part + " in this version (0A000)"
              : "phenix: --only names no campaign of "
                  + part
                  + "; there are: "
                  + all.stream().map(Campaign::name).toList());
      return 2;
    }
    if (minutes <= 0 || (single != null && campaigns.size() != 1)) {
      err.println("phenix: --minutes must be above 0, and --case needs --only with one campaign");
      return 2;
    }
    Path work = Files.createTempDirectory(Files.createDirectories(parentFolder()), "run");
    try {
      return run(campaigns, work, end);
    } finally {
      FileTrees.delete(work);
    }
  }

  private int simulate(PrintWriter err) throws Exception {
    if (minutes <= 0 || shards || release != null || single != null || !only.isEmpty()) {
      err.println("phenix: simulate takes only --minutes above 0, --seed and --dir");
      return 2;
    }
    Path work = Files.createTempDirectory(Files.createDirectories(parentFolder()), "run");
    try {
      Duration length = Duration.ofMillis((long) (minutes * 60_000));
      return Simulation.run(work, length, seed == null ? 1 : seed, spec.commandLine().getOut())
          ? 0
          : 1;
    } finally {
      FileTrees.delete(work);
    }
  }

  private int soak(PrintWriter err) throws Exception {
    int heap = Objects.requireNonNullElse(heapMebibytes, 1_024);
    if (minutes <= 0 || heap < 256 || release != null || single != null || !only.isEmpty()) {
      err.println(
          "phenix: soak takes only --minutes above 0, --heap of at least 256, --shards, --seed and --dir");
      return 2;
    }
    Path work = Files.createTempDirectory(Files.createDirectories(parentFolder()), "run");
    Soak soak =
        new Soak(
            new Soak.Options(
                Duration.ofMillis((long) (minutes * 60_000)),
                heap,
                10L * heap << 20,
                shards,
                seed == null ? System.nanoTime() & 0xFFFF_FFFFL : seed),
            work,
            spec.commandLine().getOut());
    if (soak.run().failed() == 0) {
      FileTrees.delete(work);
    } else {
      err.println("phenix: the databases and logs stay in " + work);
    }
    return soak.report(parentFolder()) ? 0 : 1;
  }

  private Path parentFolder() {
    String root = System.getProperty("phenix.root");
    Path parent =
        directory != null
            ? directory
            : (root == null ? Path.of("") : Path.of(root)).resolve(".phenix").resolve("torture");
    return parent.toAbsolutePath();
  }

  private int run(List<Campaign> campaigns, Path work, long end) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    Long given = seed;
    long base = given == null ? System.nanoTime() & 0xFFFF_FFFFL : given;
    out.printf(Locale.ROOT, "seed %d%n", base);
    out.flush();
    Map<Campaign, Tally> tallies = new LinkedHashMap<>();
    Map<Campaign, Long> cases = new LinkedHashMap<>();
    campaigns.forEach(campaign -> tallies.put(campaign, new Tally()));
    boolean goesOn = true;
    while (goesOn) {
      for (Campaign campaign : campaigns) {
        long turnEnd = System.nanoTime() + TURN_MILLIS * 1_000_000;
        do {
          long number = cases.merge(campaign, 1L, Long::sum);
          Long wanted = single;
          long caseSeed =
              wanted == null ? caseSeed(base, campaign.name(), number) : wanted.longValue();
          runCase(campaign, caseSeed, work, tallies.computeIfAbsent(campaign, key -> new Tally()));
        } while (single == null && System.nanoTime() < Math.min(turnEnd, end));
        goesOn = single == null && System.nanoTime() < end;
        if (!goesOn) {
          break;
        }
      }
    }
    return report(out, base, tallies, cases);
  }

  /** Mixes the seed of a run, a campaign and a case's number into the seed of the case. */
  private static long caseSeed(long base, String name, long number) {
    long mixed = base * 0x9E3779B97F4A7C15L + name.hashCode() * 0xBF58476D1CE4E5B9L + number;
    mixed = (mixed ^ (mixed >>> 30)) * 0x94D049BB133111EBL;
    return (mixed ^ (mixed >>> 31)) & 0xFFFF_FFFF_FFFFL;
  }

  private void runCase(Campaign campaign, long caseSeed, Path work, Tally tally)
      throws IOException {
    Path folder = Files.createTempDirectory(work, campaign.name());
    long before = tally.failed();
    int told = tally.failures().size();
    try {
      campaign.run(caseSeed, folder, tally);
    } catch (Exception | AssertionError e) {
      tally.fail("BROKEN", "the case ended with " + e);
      e.printStackTrace(spec.commandLine().getErr());
    } finally {
      FileTrees.delete(folder);
    }
    if (tally.failed() > before) {
      PrintWriter err = spec.commandLine().getErr();
      tally.failures().stream()
          .skip(told)
          .forEach(line -> err.println(campaign.name() + ": " + line));
      err.printf(
          Locale.ROOT,
          "run it again: ./phenix torture %s--only %s --case %d%n",
          part.equals("all")
              ? ""
              : part
                  + (shards ? " --shards" : "")
                  + (crowd > 0 ? " --clients " + crowd : "")
                  + (release == null ? " " : " --upgrade-from " + release + " "),
          campaign.name(),
          caseSeed);
      err.flush();
    }
  }

  private static int report(
      PrintWriter out, long base, Map<Campaign, Tally> tallies, Map<Campaign, Long> cases) {
    long failed = 0;
    out.printf("%n%-18s %8s  %s%n", "campaign", "cases", "what came of the faults");
    for (Map.Entry<Campaign, Tally> entry : tallies.entrySet()) {
      List<String> counts = new ArrayList<>();
      entry.getValue().counts().forEach((outcome, count) -> counts.add(outcome + " " + count));
      out.printf(
          Locale.ROOT,
          "%-18s %8d  %s%n",
          entry.getKey().name(),
          cases.getOrDefault(entry.getKey(), 0L),
          String.join(", ", counts));
      failed += entry.getValue().failed();
    }
    out.printf(
        Locale.ROOT,
        "%n%s (seed %d)%n",
        failed == 0 ? "0 lost, 0 inconsistent" : failed + " BROKEN PROMISES",
        base);
    out.flush();
    return failed == 0 ? 0 : 1;
  }
}
