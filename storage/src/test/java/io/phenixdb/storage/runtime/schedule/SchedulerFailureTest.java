package io.phenixdb.storage.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SchedulerFailureTest {
  /** Fails a task, whatever the compiler thinks of it. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void fail(Throwable reason) throws T {
    throw (T) reason;
  }

  @Test
  void noErrorEndsAThreadThatOthersRelyOn() throws InterruptedException {
    List<Supplier<Throwable>> reasons =
        List.of(
            () -> new OutOfMemoryError("Java heap space"),
            StackOverflowError::new,
            () -> new IllegalStateException("nothing in particular"),
            () -> new InterruptedException("somebody means it"),
            () ->
                new OutOfMemoryError() {
                  private static final long serialVersionUID = 1;

                  @Override
                  public String toString() {
                    // As when there is no memory for the report either.
                    throw new OutOfMemoryError();
                  }
                });
    AtomicInteger runs = new AtomicInteger();
    CountDownLatch wentOn = new CountDownLatch(2 * reasons.size() + 3);
    AtomicInteger failures = new AtomicInteger();
    try (Scheduler work = new Scheduler(failures::incrementAndGet)) {
      work.repeat(
          "test",
          1,
          () -> {
            wentOn.countDown();
            int run = runs.getAndIncrement();
            if (run < 2 * reasons.size()) {
              SchedulerFailureTest.<RuntimeException>fail(reasons.get(run / 2).get());
            }
          });
      wentOn.await();
      assertEquals(2 * reasons.size(), failures.get());
    }
  }
}
