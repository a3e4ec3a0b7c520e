package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.engine.AccessEvent;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.LongAdder;

/**
 * Buffers access events for the journal's thread. Readers never block: when the buffer is full, new
 * events are dropped and counted. Thread-safe.
 */
public final class AccessRecorder {
  private static final int CAPACITY = 16_384;

  private final ArrayBlockingQueue<AccessEvent> events;
  private final LongAdder dropped = new LongAdder();
  private final Clock clock;
  private volatile boolean full;

  /** Nothing recorded yet, with room for what the journal takes. */
  public AccessRecorder(Clock clock) {
    this.clock = clock;
    this.events = new ArrayBlockingQueue<>(CAPACITY);
  }

  /** The time, in milliseconds since 1970. */
  public long nowMillis() {
    return clock.millis();
  }

  /** Records an event unless there is no room. */
  public void add(AccessEvent event) {
    if (full || !events.offer(event)) {
      full = true;
      dropped.increment();
    }
  }

  /** Whether there is room for an event; one that finds none is counted and need not be made. */
  public boolean hasRoom() {
    if (full) {
      dropped.increment();
    }
    return !full;
  }

  /** Takes what has been recorded, oldest first. */
  public List<AccessEvent> take() {
    List<AccessEvent> taken = new ArrayList<>(events.size());
    events.drainTo(taken);
    full = false;
    return taken;
  }

  /** How many events found no room. */
  public long dropped() {
    return dropped.sum();
  }
}
