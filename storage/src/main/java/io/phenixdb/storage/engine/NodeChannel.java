package io.phenixdb.storage.engine;

/**
 * A conversation between a follower and its leader beside the shared log. Messages arrive whole and
 * in order until it ends. Thread-safe.
 */
public interface NodeChannel extends AutoCloseable {
  /** Sends a message without waiting. One that is sent after the end is dropped. */
  void send(byte[] message);

  /** Sends a message that may wait for the next one. */
  default void sendLater(byte[] message) {
    send(message);
  }

  /** Says that the other side can take several messages at once. */
  default void allowBatches() {}

  /** Whether it has not ended and, at the follower, still leads to the leader. */
  boolean isCurrent();

  /** Ends it for both sides. */
  @Override
  void close();

  /** Takes what the other side sends, on a thread of the network that it must not block. */
  interface Receiver {
    void receive(byte[] message);

    /** Nothing more will come; called once. */
    void end(String reason);
  }
}
