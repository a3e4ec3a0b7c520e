package io.phenixdb.server.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestSlotsTest {
  private static final int QUEUE_LENGTH = 2;

  private final Semaphore changes = new Semaphore(0);
  private final RequestSlots slots =
      new RequestSlots(() -> 1, () -> QUEUE_LENGTH, changes::release);
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void close() {
    threads.shutdownNow();
  }

  private Future<RequestSlots.Slot> enqueue() throws InterruptedException {
    Future<RequestSlots.Slot> slot = threads.submit(() -> slots.take());
    changes.acquire();
    return slot;
  }

  @Test
  void slotsGoToQueuedRequestsInTheirOrder() throws Exception {
    RequestSlots.Slot working = slots.take();
    Future<RequestSlots.Slot> first = enqueue();
    Future<RequestSlots.Slot> second = enqueue();
    assertEquals(2, slots.waiting());
    working.close();
    assertNull(slots.tryTake());
    RequestSlots.Slot next = first.get();
    assertFalse(second.isDone());
    next.suspend();
    second.get().close();
    assertNotNull(slots.tryTake());
  }

  @Test
  void aFullQueueRefusesWithoutWaiting() throws Exception {
    var _ = slots.take();
    var _ = enqueue();
    var _ = enqueue();
    assertNull(slots.take(Duration.ofDays(1)));
  }

  @Test
  void aRequestThatGivesUpLeavesNothingBehind() throws Exception {
    RequestSlots.Slot working = slots.take();
    assertNull(slots.take(Duration.ofNanos(1)));
    Thread.currentThread().interrupt();
    assertThrows(InterruptedException.class, slots::take);
    assertEquals(0, slots.waiting());
    working.close();
    assertNotNull(slots.tryTake());
  }
}
