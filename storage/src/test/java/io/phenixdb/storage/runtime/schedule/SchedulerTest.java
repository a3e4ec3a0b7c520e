package io.phenixdb.storage.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SchedulerTest {
  private final AtomicInteger failures = new AtomicInteger();
  private final Scheduler scheduler = new Scheduler(failures::incrementAndGet);

  @AfterEach
  void close() {
    scheduler.close();
  }

  @Test
  void everyFailureIsCountedAndTheTaskRunsAgain() {
    AtomicInteger runs = new AtomicInteger();
    CompletableFuture<Integer> counted = new CompletableFuture<>();
    scheduler.schedule(
        "test",
        Duration.ZERO,
        hurried -> {
          switch (runs.incrementAndGet()) {
            case 1 -> throw new IllegalStateException("first");
            case 2 -> throw new OutOfMemoryError("second");
            default -> counted.complete(failures.get());
          }
          return null;
        });
    assertEquals(2, counted.join());
    scheduler.close();
    assertEquals(3, runs.get());
  }

  @Test
  void aHurriedTaskSkipsItsPause() {
    CompletableFuture<Boolean> ran = new CompletableFuture<>();
    scheduler.schedule(
        "test",
        Duration.ofDays(1),
        hurried -> {
          ran.complete(hurried);
          return Duration.ofDays(1);
        });
    scheduler.hurry("test");
    assertTrue(ran.join());
    assertTrue(scheduler.isRunning());
  }

  @Test
  void anInterruptedRunIsNoFailure() {
    CompletableFuture<Void> started = new CompletableFuture<>();
    scheduler.repeat(
        "test",
        0,
        () -> {
          started.complete(null);
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
    started.join();
    scheduler.closeNow();
    assertFalse(scheduler.isRunning());
    assertEquals(0, failures.get());
  }
}
