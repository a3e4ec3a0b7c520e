package io.phenixdb.planner;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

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
      CalcitePlanner.initializeClasses();
    } finally {
      DONE.complete(true);
    }
  }
}
