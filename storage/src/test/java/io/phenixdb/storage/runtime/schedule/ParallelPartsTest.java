package io.phenixdb.storage.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelPartsTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 40})
  void nestedPartsRunOnceAndOutsideThePools(int parts) {
    AtomicIntegerArray runs = new AtomicIntegerArray(parts * parts);
    ParallelParts.forEach(
        parts,
        outer ->
            ParallelParts.forEach(
                parts,
                inner -> {
                  assertFalse(Thread.currentThread() instanceof ForkJoinWorkerThread);
                  runs.incrementAndGet(outer * parts + inner);
                }));
    for (int part = 0; part < runs.length(); part++) {
      assertEquals(1, runs.get(part));
    }
  }

  @Test
  void aFailureIsThrownAfterTheRunningParts() {
    Error failure = new InternalError("of a part");
    AtomicInteger running = new AtomicInteger();
    assertSame(
        failure,
        assertThrows(
            InternalError.class,
            () ->
                ParallelParts.forEach(
                    10_000,
                    part -> {
                      if (part == 5_000) {
                        throw failure;
                      }
                      running.incrementAndGet();
                      Thread.yield();
                      running.decrementAndGet();
                    })));
    assertEquals(0, running.get());
  }
}
