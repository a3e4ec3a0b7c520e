package io.phenixdb.tools.run;

import io.phenixdb.tools.coverage.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The cost and the coverage of each task as tab-separated values, the most CPU time first. */
final class CostTable {
  private CostTable() {}

  static void write(Path file, List<Result> results, Map<Task, Coverage.Share> coverage)
      throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("module\tclass\tsuite\ttests\tseconds\tcpu_seconds\tprobes\tunique_probes");
    results.stream()
        .filter(result -> !result.events().isEmpty())
        .sorted(Comparator.comparing(Result::cpu).reversed())
        .forEach(result ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "%s\t%d\t%.1f\t%.1f\t%s",
                    result.task().key(),
                    result.events().size(),
                    result.elapsed().toMillis() / 1000.0,
                    result.cpu().toMillis() / 1000.0,
                    coverage.get(result.task()) instanceof Coverage.Share share
                        ? share.probes() + "\t" + share.uniqueProbes()
                        : "\t")));
    Files.write(file, lines);
  }
}
