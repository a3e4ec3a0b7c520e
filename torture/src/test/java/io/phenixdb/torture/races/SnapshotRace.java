package io.phenixdb.torture.races;

import io.phenixdb.storage.table.state.SnapshotRegistry;
import org.jetbrains.lincheck.datastructures.Operation;

/**
 * Readers pin the newest version of something while it is replaced again and again: what a reader
 * sees is not released under it, and everything that nobody sees any more is.
 */
public class SnapshotRace {
  private final SnapshotRegistry registry = new SnapshotRegistry();
  private volatile long published = 1;
  private volatile long released;

  /** Whether the version that was read is still there. */
  @Operation
  public boolean read() {
    SnapshotRegistry.Pin pin = registry.pin(() -> published);
    try {
      return released < pin.snapshot();
    } finally {
      registry.unpin(pin);
      registry.runDeferred();
    }
  }

  /** Publishes another version, and has the old one released when nobody reads it. */
  @Operation
  public void replace() {
    synchronized (this) {
      long old = published;
      published = old + 1;
      registry.whenUnpinned(() -> release(old));
    }
    registry.runDeferred();
  }

  private synchronized void release(long version) {
    released = Math.max(released, version);
  }

  /**
   * Whether the oldest version that must be kept is none that was released. A reader that counts
   * already and has yet to read its version says 0: everything must be kept.
   */
  @Operation
  public boolean keep() {
    long gone = released;
    long oldest = registry.oldest(Long.MAX_VALUE);
    return oldest == 0 || gone < oldest;
  }
}
