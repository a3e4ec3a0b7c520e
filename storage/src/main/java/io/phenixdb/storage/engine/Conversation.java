package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A sequence of {@link NodeCalls} to one service object, with its callbacks. When the connection is
 * lost, calls fail with 40001. Thread-safe.
 */
public interface Conversation extends AutoCloseable {
  /** An exported object that holds resources for the other side. */
  interface Owned {
    /** The other side no longer uses the object, or the conversation has ended. */
    void release();

    /** Whether {@link #release} has nothing left to do. */
    default boolean isReleased() {
      return false;
    }
  }

  /** Names the catalog whose tables travel as their ids. It must equal the other side's. */
  void useCatalog(Supplier<? extends Catalog> current);

  /**
   * Names a 36-bit value that precedes each call and reply, so that the other side need not ask for
   * it.
   */
  void reportStatus(LongSupplier current);

  /** The status that the other side reported last, or 0. */
  long peerStatus();

  /** Keeps the answering thread between calls while a condition holds, as for a lock. */
  void keepThreadWhile(BooleanSupplier condition);

  /** Has the calling side run a check several times a second while it waits for a reply. */
  void whileWaiting(Runnable check);

  /** Whether the other node has sent any message in the last milliseconds. */
  boolean hasHeardWithin(long millis);

  /** Whether calls fail, because it was closed or the connection was lost. */
  boolean hasEnded();

  /** Whether it has ended without a word from the other side, which may have run the last call. */
  boolean wasCutOff();

  /** The service that the conversation was opened to. */
  <T> T service(Class<T> type);

  /**
   * Sends the pipelined calls, unless this is a callback. They must make no callbacks themselves.
   */
  void flush();

  /** As {@link #close}, if the other side holds nothing. It is told with the next message. */
  void closeLater();

  /** Ends both sides, which release the objects that they have exported. */
  @Override
  void close();
}
