package io.phenixdb.benchmarks.tsbs;

import static java.util.Objects.requireNonNull;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The times of the queries, and how ours compare with those of the peers.
 *
 * @param times milliseconds by query, and by peer or by our tier
 * @param tiers HOT, WARM and COLD
 */
record Ratios(Map<String, Map<String, Summary>> times, List<String> tiers) {

  List<Measurement> measurements() {
    List<Measurement> all = new ArrayList<>();
    List<String> labels = List.copyOf(times.values().iterator().next().keySet());
    List<String> peers = labels.stream().filter(label -> !tiers.contains(label)).toList();
    times.forEach((query, byLabel) -> {
      byLabel.forEach((label, millis) -> all.add(Measurement.of(query, label, millis, "ms")));
      for (String tier : peers.isEmpty() ? List.<String>of() : tiers.subList(0, 2)) {
        double best = least(peers, peer -> median(byLabel, peer));
        all.add(ratio(query + ", to the best peer", tier, median(byLabel, tier) / best, 2));
      }
      all.add(
          ratio(query + ", to WARM", "COLD", median(byLabel, "COLD") / median(byLabel, "WARM"), 3));
    });
    labels.forEach(
        label -> all.add(Measurement.single("geometric mean", label, mean(label), "ms")));
    for (String tier : peers.isEmpty() ? List.<String>of() : tiers.subList(0, 2)) {
      all.add(
          ratio(
              "geometric mean, to the fastest peer",
              tier,
              mean(tier) / least(peers, this::mean),
              0.5));
    }
    return all;
  }

  private static double least(List<String> peers, ToDoubleFunction<String> time) {
    return peers.stream().mapToDouble(time).min().orElseThrow();
  }

  private static double median(Map<String, Summary> byLabel, String label) {
    return requireNonNull(byLabel.get(label)).median();
  }

  private double mean(String label) {
    return Math.exp(
        times.values().stream()
            .mapToDouble(each -> Math.log(median(each, label)))
            .average()
            .orElseThrow());
  }

  private static Measurement ratio(String name, String tier, double value, double atMost) {
    return Measurement.single(name, tier, value, "x").withGoal(Goal.atMost(atMost));
  }
}
