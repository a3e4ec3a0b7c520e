package io.phenixdb.executor.operator.parallel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.phenixdb.executor.operator.Cancellation;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private static void run(WorkerPool pool, int count, int most, IntConsumer task) {
    pool.run(count, most, task, () -> fail("nobody interrupts the caller"));
  }

  @Test
  void anInterruptOfTheWaitingCallerCancelsTheOtherThreads() {
    try (WorkerPool pool = new WorkerPool(2)) {
      Thread caller = Thread.currentThread();
      Cancellation cancellation = Cancellation.withoutDeadline();
      CountDownLatch both = new CountDownLatch(2);
      IntConsumer task =
          _ -> {
            both.countDown();
            await(both);
            if (Thread.currentThread().equals(caller)) {
              caller.interrupt();
              return;
            }
            while (!cancellation.requested()) {
              Thread.yield();
            }
          };
      pool.run(2, 2, task, cancellation::noticeInterrupt);
      assertTrue(Thread.interrupted());
    }
  }

  @Test
  void everyNumberIsRunOnce() {
    try (WorkerPool pool = new WorkerPool(4)) {
      AtomicIntegerArray runs = new AtomicIntegerArray(1_000);
      run(pool, 1_000, 4, runs::incrementAndGet);
      for (int i = 0; i < runs.length(); i++) {
        assertEquals(1, runs.get(i));
      }
    }
  }

  @Test
  void numbersAreRunAtTheSameTime() {
    try (WorkerPool pool = new WorkerPool(3)) {
      CountDownLatch all = new CountDownLatch(3);
      run(
          pool,
          3,
          3,
          i -> {
            all.countDown();
            await(all); // ends only when three threads are here
          });
      assertEquals(0, all.getCount());
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void oneThreadMeansTheCallersOwn() {
    try (WorkerPool pool = new WorkerPool(4)) {
      Set<Thread> threads = ConcurrentHashMap.newKeySet();
      run(pool, 100, 1, i -> threads.add(Thread.currentThread()));
      assertEquals(Set.of(Thread.currentThread()), threads);
    }
  }

  @Test
  void aFailureReachesTheCallerAndEndsTheWork() {
    try (WorkerPool pool = new WorkerPool(2)) {
      IllegalStateException failure = new IllegalStateException("part 0");
      AtomicIntegerArray runs = new AtomicIntegerArray(1);
      IllegalStateException thrown =
          assertThrows(
              IllegalStateException.class,
              () ->
                  run(
                      pool,
                      10_000,
                      1,
                      i -> {
                        runs.incrementAndGet(0);
                        throw failure;
                      }));
      assertSame(failure, thrown);
      assertEquals(1, runs.get(0));
    }
  }

  @Test
  void workWithinWorkDoesNotWaitForThreadsThatAreBusy() {
    try (WorkerPool pool = new WorkerPool(2)) {
      AtomicIntegerArray runs = new AtomicIntegerArray(1);
      run(pool, 8, 2, outer -> run(pool, 8, 2, inner -> runs.incrementAndGet(0)));
      assertEquals(64, runs.get(0));
    }
  }

  @Test
  void aClosedPoolLeavesTheWorkToTheCaller() {
    WorkerPool pool = new WorkerPool(2);
    pool.close();
    AtomicIntegerArray runs = new AtomicIntegerArray(1);
    run(pool, 8, 2, i -> runs.incrementAndGet(0));
    assertEquals(8, runs.get(0));
  }
}
