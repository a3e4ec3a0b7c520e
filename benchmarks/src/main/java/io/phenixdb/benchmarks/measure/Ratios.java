package io.phenixdb.benchmarks.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The figures of one system divided by those of another in the same run. */
public final class Ratios {
  private Ratios() {}

  /**
   * A ratio for each figure that both systems have.
   *
   * @param goal gives the goal of a figure's ratio, or null
   */
  public static List<Measurement> of(
      List<Measurement> measurements,
      String system,
      String peer,
      Function<Measurement, @Nullable Goal> goal) {
    List<Measurement> ratios = new ArrayList<>();
    for (Measurement own : measurements) {
      for (Measurement other : measurements) {
        if (own.engine().equals(system)
            && other.engine().equals(peer)
            && own.name().equals(other.name())) {
          Summary ratio = Summary.of(own.value().median() / other.value().median());
          ratios.add(
              new Measurement(own.name() + ", to " + peer, system, ratio, "x", goal.apply(own)));
        }
      }
    }
    return ratios;
  }

  /** The goal that a rate is no lower than the peer's, and that a time is no longer. */
  public static Goal noWorse(Measurement figure) {
    return isRate(figure) ? Goal.atLeast(1) : Goal.atMost(1);
  }

  /** The goal that a rate is no lower than the peer's; null for other figures. */
  public static @Nullable Goal noLowerRate(Measurement figure) {
    return isRate(figure) ? Goal.atLeast(1) : null;
  }

  private static boolean isRate(Measurement figure) {
    return figure.unit().endsWith("/s");
  }
}
