package io.phenixdb.storage.engine;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Remote procedure calls between the nodes of a cluster, on Java interfaces. Thread-safe. */
public interface NodeCalls extends AutoCloseable {
  /** The interval at which {@link #beat} must be called. */
  long HEARTBEAT_MILLIS = 500;

  /** The logical clock whose time travels with each message. */
  interface MessageClock {
    /** The time for a message that is sent. */
    long now();

    /** Takes in the time of a message that was received. */
    void observe(long timestamp);
  }

  /** Offers a service; the factory makes the object that answers one conversation. */
  <T> void offer(Class<T> service, Function<Conversation, T> factory);

  /** Starts to answer other nodes. */
  void listen();

  /**
   * Begins a conversation with a service of another node, without waiting. The caller closes it.
   */
  Conversation open(String node, Class<?> service);

  /** Does some calls in a conversation of their own. */
  <S, T extends @Nullable Object> T ask(String node, Class<S> service, Function<S, T> calls);

  /** Sends heartbeats, and ends the conversations with nodes that send none. */
  void beat();

  /** Whether it has stopped calling and answering. */
  boolean isClosed();

  @Override
  void close();
}
