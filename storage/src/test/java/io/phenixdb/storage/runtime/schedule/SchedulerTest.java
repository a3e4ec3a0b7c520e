package io.phenixdb.storage.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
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

  @Test
  void tasksShareThreadsAndABlockedOneDelaysNoOther() {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    for (int i = 0; i < 20; i++) {
      scheduler.finish("blocked", release::join);
    }
    Set<Thread> threads = new HashSet<>();
    for (int i = 0; i < 500; i++) {
      CompletableFuture<Thread> ran = new CompletableFuture<>();
      scheduler.schedule(
          "test",
          Duration.ZERO,
          _ -> {
            ran.complete(Thread.currentThread());
            return Duration.ofDays(1);
          });
      threads.add(ran.join());
    }
    release.complete(false);
    assertTrue(threads.size() < 100, threads.size() + " threads");
  }

  @Test
  void activityEndsTheBackoffOfAnIdleDatabase() {
    AtomicLong nanos = new AtomicLong();
    Activity activity = new Activity(nanos::get);
    AtomicInteger woken = new AtomicInteger();
    assertEquals(0, activity.backoffNanos(woken::incrementAndGet));
    nanos.set(Duration.ofHours(1).toNanos());
    CompletableFuture<Long> backoff = new CompletableFuture<>();
    scheduler.finish(
        "test",
        () -> {
          activity.touchForClient();
          return !backoff.complete(activity.backoffNanos(woken::incrementAndGet));
        });
    assertEquals(Duration.ofMinutes(1).toNanos(), backoff.join());
    activity.touchForClient();
    assertEquals(1, woken.get());
    assertEquals(0, activity.backoffNanos(woken::incrementAndGet));
  }
}
