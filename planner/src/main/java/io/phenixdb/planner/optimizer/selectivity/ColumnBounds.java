package io.phenixdb.planner.optimizer.selectivity;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** The range that some conjuncts leave of one column. Confined to one planning. */
final class ColumnBounds {
  private static final double UNKNOWN_BOUND = 1.0 / 3;
  private static final double NEXT_TO_NOTHING = 1e-5;

  private final @Nullable KnownColumn column;
  private final List<Bound> bounds = new ArrayList<>();

  /**
   * A lower or upper bound.
   *
   * @param value in the form of the column's statistics, or null
   * @param parameter the index of the parameter that has the value instead, or -1
   */
  private record Bound(boolean upper, @Nullable Object value, int parameter) {}

  ColumnBounds(@Nullable KnownColumn column) {
    this.column = column;
  }

  void add(boolean upper, RexNode value) {
    Object constant = column == null ? null : ConstantValue.of(value, column.type());
    bounds.add(new Bound(upper, constant, SampleValues.parameter(value)));
  }

  /** The share of rows within all bounds. */
  double share() {
    ColumnStatistics statistics = column == null ? null : column.statistics();
    List<Integer> parameters = bounds.stream().map(Bound::parameter).toList();
    List<Bound> all = List.copyOf(bounds);
    DataType type = column == null ? DataType.NULL : column.type();
    return column == null || statistics == null || Collections.max(parameters) < 0
        ? share(all, statistics, type, List.of())
        : SampleValues.estimate(
            column, "in " + parameters, values -> share(all, statistics, type, values));
  }

  private static double share(
      List<Bound> bounds,
      @Nullable ColumnStatistics statistics,
      DataType type,
      List<Object> values) {
    double present = statistics == null ? 1 : 1 - statistics.nullShare();
    boolean known = true;
    boolean hasUpper = false;
    boolean hasLower = false;
    double below = 1;
    double above = 1;
    for (Bound bound : bounds) {
      Object value =
          bound.parameter < 0 || values.isEmpty()
              ? bound.value
              : SampleValues.inLayout(values.get(bound.parameter), type);
      Double share = statistics == null || value == null ? null : statistics.shareBelow(value);
      known &= share != null;
      if (bound.upper) {
        hasUpper = true;
        below = Math.min(below, share == null ? UNKNOWN_BOUND : share);
      } else {
        hasLower = true;
        above = Math.min(above, share == null ? UNKNOWN_BOUND : present - share);
      }
    }
    if (!hasUpper || !hasLower) {
      return Math.clamp(hasUpper ? below : above, 0, 1);
    }
    return known ? Math.clamp(below + above - present, NEXT_TO_NOTHING, 1) : below * above;
  }
}
