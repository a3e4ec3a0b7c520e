package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.ClosedByInterruptException;

/**
 * Maps files on threads that may be interrupted: the JDK maps through channels alone, and an
 * interrupt closes them. Stateless.
 */
public final class UninterruptedMapping {
  private UninterruptedMapping() {}

  /** Opens a channel of its own, maps a file and closes the channel. */
  @FunctionalInterface
  public interface Mapping {
    /** Does it; may be called again when an interrupt came between. */
    MemorySegment map() throws IOException;
  }

  /** Maps until no interrupt comes between; the thread stays interrupted if it was. */
  public static MemorySegment of(Mapping mapping) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      while (true) {
        try {
          return mapping.map();
        } catch (ClosedByInterruptException e) {
          interrupted |= Thread.interrupted();
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
