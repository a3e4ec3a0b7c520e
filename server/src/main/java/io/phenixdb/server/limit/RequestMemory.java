package io.phenixdb.server.limit;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets large requests of all ports take turns, so that together they fit the heap. Small requests
 * never wait. Thread-safe.
 */
public final class RequestMemory {
  /** The heap is the JVM's, whichever servers run in it. */
  public static final RequestMemory OF_JVM =
      new RequestMemory(HeapLimit.bytes() / 2, Duration.ofMinutes(1));

  private static final long SMALL_BYTES = 256 << 10;

  /** What a byte of a request may grow to while it is parsed and planned. */
  private static final int EXPANSION = 64;

  /** How many times a request is usually held, in bytes and decoded. */
  private static final int COPIES = 3;

  private final int capacityKib;
  private final Semaphore freeKib;
  private final Duration patience;

  /** Memory that a request holds until it is closed. */
  public interface Share extends AutoCloseable {
    @Override
    void close();
  }

  RequestMemory(long capacityBytes, Duration patience) {
    this.capacityKib = Math.clamp(capacityBytes >> 10, 1, Integer.MAX_VALUE);
    this.freeKib = new Semaphore(capacityKib, true);
    this.patience = patience;
  }

  /**
   * Waits until a request of a length may be read. The largest ones run alone.
   *
   * @throws DatabaseException 53200 when others hold the memory for too long
   */
  public Share take(long lengthBytes) {
    if (lengthBytes <= SMALL_BYTES) {
      return () -> {};
    }
    int wantedKib = (int) Math.min(capacityKib, (lengthBytes >> 10) * EXPANSION);
    try (Waiting _ = Waiting.begin()) {
      if (freeKib.tryAcquire(wantedKib, patience.toMillis(), TimeUnit.MILLISECONDS)) {
        MemoryPool.Account account = MemoryPool.OF_PROCESS.open(MemoryUse.REQUESTS);
        account.set(lengthBytes * COPIES);
        MemoryPool.OF_PROCESS.evict();
        return () -> {
          account.close();
          freeKib.release(wantedKib);
        };
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new DatabaseException(
        SqlState.OUT_OF_MEMORY, "other large requests hold the memory that this one needs");
  }
}
