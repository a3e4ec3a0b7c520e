package io.phenixdb.planner.plan.verification;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of verification mode in one database. Thread-safe.
 *
 * <p>Calcite's rules and metadata take no argument for settings, so these are bound to the thread
 * while it plans a statement.
 */
public final class Verification {
  private static final ScopedValue<Planning> PLANNING = ScopedValue.newInstance();

  private final PlanCoverage coverage = new PlanCoverage();

  /** Keyed by identity. They are no part of the plans, which travel between nodes. */
  private final Cache<PhysicalPlan, List<RowFacts>> claims = Caches.builder().weakKeys().build();

  private record Planning(Verification verification, OptimizerSettings settings) {}

  /** Plans a statement under some settings. */
  public <T> T during(OptimizerSettings settings, Supplier<T> planning) {
    return ScopedValue.where(PLANNING, new Planning(this, settings)).call(planning::get);
  }

  /** Plans with all rules and without a seed, for a decision that must not depend on either. */
  public static <T> T withAllRules(Supplier<T> planning) {
    return PLANNING.isBound()
        ? PLANNING.get().verification().during(OptimizerSettings.DEFAULT, planning)
        : planning.get();
  }

  /** The settings of the statement that this thread plans. */
  public static OptimizerSettings settings() {
    return PLANNING.isBound() ? PLANNING.get().settings() : OptimizerSettings.DEFAULT;
  }

  /** That of the database if this thread plans in verification mode; else null. */
  public static @Nullable Verification current() {
    return settings().verification() ? PLANNING.get().verification() : null;
  }

  /** The error for a check that has failed: XX000. */
  public static DatabaseException violation(String culprit, String problem) {
    return new DatabaseException(
        SqlState.INTERNAL_ERROR, "verification failed: " + culprit + " " + problem);
  }

  /** What has been planned in verification mode. */
  public PlanCoverage coverage() {
    return coverage;
  }

  /** Notes what the optimizer takes to be true of a plan's rows, for the executor to check. */
  public void claim(PhysicalPlan plan, RowFacts facts) {
    List<RowFacts> known = claims(plan);
    if (!facts.equals(RowFacts.NONE) && !known.contains(facts)) {
      claims.put(plan, Stream.concat(known.stream(), Stream.of(facts)).toList());
    }
  }

  /** All that was claimed of a plan. */
  public List<RowFacts> claims(PhysicalPlan plan) {
    return Objects.requireNonNullElse(claims.getIfPresent(plan), List.of());
  }

  /** Checks and counts the operators of a finished plan. */
  public void finish(PhysicalPlan root) {
    finish(root, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  private void finish(PhysicalPlan plan, Set<PhysicalPlan> seen) {
    if (!seen.add(plan)) {
      return;
    }
    PhysicalPlanCheck.check(plan);
    coverage.add(plan);
    for (List<PhysicalPlan> parts :
        List.of(plan.inputs(), plan.fallbacks(), SubqueryPlans.of(plan))) {
      parts.forEach(part -> finish(part, seen));
    }
  }
}
