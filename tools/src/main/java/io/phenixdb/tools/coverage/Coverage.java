package io.phenixdb.tools.coverage;

import io.phenixdb.tools.project.Module;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jacoco.agent.AgentJar;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.CoverageNodeImpl;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ICoverageNode;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.tools.ExecFileLoader;

/**
 * The coverage of a run, from one file of execution data for each test class. It counts the main
 * sources of all modules but these tools and the generated parser.
 */
public final class Coverage {
  private static final String GENERATED = "io/phenixdb/parser/grammar/GeneratedParser";

  /**
   * What one test class covers, in JaCoCo's probes. A probe ends each straight run of code.
   *
   * @param uniqueProbes those that no other class of the run reaches
   */
  public record Share(int probes, int uniqueProbes) {}

  private final ExecutionDataStore merged = new ExecutionDataStore();

  /** For each class's id, how many files reach each of its probes. */
  private final Map<Long, int[]> hits = new HashMap<>();

  public Coverage(Collection<Path> files) throws IOException {
    for (Path file : files) {
      for (ExecutionData data : read(file)) {
        boolean[] probes = data.getProbes();
        int[] counts = hits.computeIfAbsent(data.getId(), _ -> new int[probes.length]);
        for (int i = 0; i < probes.length; i++) {
          counts[i] += probes[i] ? 1 : 0;
        }
        merged.put(data);
      }
    }
  }

  /** Unpacks JaCoCo's agent into a folder, and returns the JVM flag that loads it. */
  public static String agentFlag(Path folder) throws IOException {
    Path agent = folder.resolve("jacoco-agent.jar");
    AgentJar.extractTo(agent.toFile());
    return "-javaagent:"
        + agent
        + "=output=none,includes=io.phenixdb.*,excludes=*Test:*Test$*:io.phenixdb.tools.*:"
        + GENERATED.replace('/', '.')
        + "*";
  }

  /** The share of one of the run's files. */
  public Share shareOf(Path file) throws IOException {
    int reached = 0;
    int unique = 0;
    for (ExecutionData data : read(file)) {
      boolean[] probes = data.getProbes();
      int[] counts = hits.getOrDefault(data.getId(), new int[probes.length]);
      for (int i = 0; i < probes.length; i++) {
        reached += probes[i] ? 1 : 0;
        unique += probes[i] && counts[i] == 1 ? 1 : 0;
      }
    }
    return new Share(reached, unique);
  }

  /** A line for each module that the run has reached, and one for their total. */
  public List<String> summary(List<Module> modules) throws IOException {
    List<String> lines = new ArrayList<>();
    CoverageNodeImpl total = new CoverageNodeImpl(ICoverageNode.ElementType.GROUP, "total");
    for (Module module : modules) {
      CoverageBuilder builder = new CoverageBuilder();
      Analyzer analyzer = new Analyzer(merged, builder);
      for (Map.Entry<String, Path> each : module.main().classes().entrySet()) {
        if (!each.getKey().startsWith(GENERATED)) {
          analyzer.analyzeClass(Files.readAllBytes(each.getValue()), each.getKey());
        }
      }
      ICoverageNode covered = builder.getBundle(module.name());
      if (covered.getLineCounter().getCoveredCount() > 0) {
        lines.add(describe(covered));
        total.increment(covered);
      }
    }
    lines.add(describe(total));
    return lines;
  }

  private static String describe(ICoverageNode node) {
    return String.format(
        Locale.ROOT,
        "coverage of %-24s lines %s, branches %s",
        node.getName() + ":",
        describe(node.getLineCounter()),
        describe(node.getBranchCounter()));
  }

  private static String describe(ICounter counter) {
    return String.format(
        Locale.ROOT,
        "%.2f%% (%d of %d)",
        counter.getTotalCount() == 0 ? 100 : 100 * counter.getCoveredRatio(),
        counter.getCoveredCount(),
        counter.getTotalCount());
  }

  private static Collection<ExecutionData> read(Path file) throws IOException {
    ExecFileLoader loader = new ExecFileLoader();
    loader.load(file.toFile());
    return loader.getExecutionDataStore().getContents();
  }
}
