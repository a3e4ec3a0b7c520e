package io.phenixdb.planner.catalog.statistics;

import io.phenixdb.planner.catalog.foreign.ForeignSources;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Factors by which executions have corrected the estimates of a statement.
 *
 * @param factors by the signatures of filters and join conditions
 */
public record Corrections(Map<Long, Double> factors) {
  /** Nothing was learned. */
  public static final Corrections NONE = new Corrections(Map.of());

  public Corrections {
    factors = Map.copyOf(factors);
  }

  /** The factor of a signature; 1 if there is none. */
  public double factor(long signature) {
    return factors.getOrDefault(signature, 1.0);
  }

  /** These corrections, followed by others. */
  public Corrections times(Corrections more) {
    Map<Long, Double> product = new HashMap<>(factors);
    more.factors.forEach((signature, factor) -> product.merge(signature, factor, (a, b) -> a * b));
    return new Corrections(product);
  }

  /** Whether others have the same signatures, with factors that differ by at most a ratio. */
  public boolean isWithin(double ratio, Corrections other) {
    return factors.keySet().equals(other.factors.keySet())
        && factors.keySet().stream()
            .allMatch(
                key -> Math.abs(Math.log(factor(key) / other.factor(key))) <= Math.log(ratio));
  }

  /** Statistics that come with these corrections. */
  public TableStatistics over(TableStatistics statistics) {
    return factors.isEmpty() ? statistics : new Corrected(statistics, this);
  }

  private record Corrected(TableStatistics base, Corrections corrections)
      implements TableStatistics {
    @Override
    public double rows(long tableId) {
      return base.rows(tableId);
    }

    @Override
    public ForeignSources foreignSources() {
      return base.foreignSources();
    }

    @Override
    public long version() {
      return base.version();
    }

    @Override
    public @Nullable ColumnStatistics column(long tableId, int columnId) {
      return base.column(tableId, columnId);
    }
  }
}
