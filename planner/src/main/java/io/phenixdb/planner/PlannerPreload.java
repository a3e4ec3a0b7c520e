package io.phenixdb.planner;

import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.rules.CoreRules;

/**
 * Initializes the planner's largest classes on another thread while the first database of a process
 * recovers. The first statement would otherwise wait for them afterwards.
 */
public final class PlannerPreload {
  private static final AtomicBoolean STARTED = new AtomicBoolean();
  private static final CompletableFuture<Boolean> DONE = new CompletableFuture<>();

  private PlannerPreload() {}

  /**
   * Runs work that does not plan. It returns only after the preload has ended, because two threads
   * that initialize Calcite's mutually dependent classes could deadlock.
   */
  public static <T> T during(Supplier<T> work) {
    if (STARTED.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("phenix-planner-preload").start(PlannerPreload::load);
    }
    try {
      return work.get();
    } finally {
      var _ = DONE.join();
    }
  }

  private static void load() {
    try {
      var _ = CalcitePlanner.parameterCount("SELECT a FROM t WHERE b = ? ORDER BY c LIMIT 1");
      for (Class<?> type :
          List.of(
              Registry.class,
              CoreRules.class,
              QueryOptimizer.class,
              DefaultRelMetadataProvider.class,
              RelMetadataQuery.class)) {
        MethodHandles.lookup().ensureInitialized(type);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    } finally {
      DONE.complete(true);
    }
  }
}
