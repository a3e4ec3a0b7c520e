package io.phenixdb.planner.syntax.error;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Bounds the work of planning one statement, and gives a deep statement the stack that it needs.
 *
 * <p>Calls of functions are expanded, and some of Calcite's rewrites copy their operands, so
 * nesting can double the work with each level. Every {@link CancelPoint} counts as a step.
 */
public final class PlanningLimits {
  private static final long STEPS = 2_000_000;
  private static final long STEPS_PER_CHARACTER = 200;

  /** Calcite takes some kilobytes of stack for each level of a tree. */
  private static final int DEEP_LEVELS = 64;

  private static final long DEEP_STACK_BYTES = 64L << 20;

  private final Runnable cancellation = CancelPoint.current();
  private final long limit;
  private long steps;

  private PlanningLimits(String sql) {
    this.limit = STEPS + STEPS_PER_CHARACTER * sql.length();
  }

  /**
   * Plans a statement.
   *
   * @param depth the depth of its syntax tree
   * @throws DatabaseException 54001 when it takes too many steps
   */
  public static <T> T within(String sql, int depth, Supplier<T> planning) {
    PlanningLimits limits = new PlanningLimits(sql);
    Supplier<T> counted = () -> CancelPoint.during(limits::step, planning);
    try {
      return depth < DEEP_LEVELS ? counted.get() : onDeepStack(counted);
    } catch (RuntimeException failure) {
      // Calcite wraps and sometimes replaces what a step has thrown.
      throw limits.steps > limits.limit ? limits.exceeded() : failure;
    }
  }

  /** Binds stored texts, whose depth is not known beforehand. */
  public static <T> T ofAnyDepth(Supplier<T> planning) {
    try {
      return planning.get();
    } catch (StackOverflowError e) {
      return onDeepStack(planning);
    }
  }

  private void step() {
    if (++steps > limit) {
      throw exceeded();
    }
    cancellation.run();
  }

  private DatabaseException exceeded() {
    return new DatabaseException(
        SqlState.STATEMENT_TOO_COMPLEX,
        "planning the statement takes more than the limit of "
            + limit
            + " steps; nest fewer functions, views or subqueries");
  }

  private static <T> T onDeepStack(Supplier<T> planning) {
    Thread.Builder threads =
        Thread.ofPlatform().name("phenix-deep-plan").daemon().stackSize(DEEP_STACK_BYTES);
    try {
      return CompletableFuture.supplyAsync(planning, threads::start).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
