package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.IdentityHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of all operators of a plan in one execution. Confined to the statement's thread.
 */
public final class QueryProfile {
  private final IdentityHashMap<PhysicalPlan, OperatorProfile> operators = new IdentityHashMap<>();
  private final IdentityHashMap<Object, OperatorProfile> bound = new IdentityHashMap<>();

  /** The counts of an operator of the plan, made on first use. */
  public OperatorProfile of(PhysicalPlan plan) {
    return operators.computeIfAbsent(plan, key -> new OperatorProfile());
  }

  /** Adds what helping threads have counted in a profile of their own. */
  public void add(QueryProfile other) {
    other.operators.forEach((plan, counts) -> of(plan).add(counts));
  }

  /** Passes on what each operator has read. */
  public void forEachScan(Consumer<ScanStatistics> reader) {
    operators.values().forEach(counts -> reader.accept(counts.scan()));
  }

  /** The rows that all operators have read from tables or returned. */
  public long rowsHandled() {
    long rows = 0;
    for (OperatorProfile counts : operators.values()) {
      rows += counts.rows();
      for (Tier tier : Tier.values()) {
        rows += counts.scan().rows(tier);
      }
    }
    return rows;
  }

  /** Says that a compiled operator runs a part of the plan. */
  public void bind(Object operator, OperatorProfile counts) {
    bound.put(operator, counts);
  }

  /** The counts of a compiled operator, or null when it is not measured. */
  public @Nullable OperatorProfile bound(Object operator) {
    return bound.get(operator);
  }

  /** The counts of an operator, or null when it never ran. */
  public @Nullable OperatorProfile find(PhysicalPlan plan) {
    return operators.get(plan);
  }
}
