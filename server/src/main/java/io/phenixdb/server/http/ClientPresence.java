package io.phenixdb.server.http;

import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects disconnected clients, and ends their locks and transactions. Thread-safe.
 *
 * <p>The driver keeps a network connection for as long as it lives, and the system closes it when
 * the process ends, however it ends; one that is paused, as in a debugger, keeps it. So a client is
 * gone when it has ended the last of its network connections. This applies to drivers that announce
 * it, and only without a proxy ({@link SteadyConnection#client}). Other connections end after an
 * idle timeout.
 *
 * <p>A connection is not read while its request is handled, so {@link #check} polls it.
 */
final class ClientPresence {
  /** Between the end of the last network connection and that of the client's connection. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Consumer<String> end;
  private final LongSupplier nanoTime;
  private final Map<String, Integer> links = new ConcurrentHashMap<>();
  private final Map<String, Long> missingSince = new ConcurrentHashMap<>();
  private final Map<SteadyConnection, String> answering = new ConcurrentHashMap<>();

  /**
   * The clients of a server.
   *
   * @param end ends the connection of an id; must not block
   * @param nanoTime a clock such as {@link System#nanoTime}
   */
  ClientPresence(Consumer<String> end, LongSupplier nanoTime) {
    this.end = end;
    this.nanoTime = nanoTime;
  }

  /** A client uses another network connection. */
  void arrived(String connectionId) {
    links.merge(connectionId, 1, Integer::sum);
    missingSince.remove(connectionId);
  }

  /**
   * A network connection has ended.
   *
   * @param byClient false when the server has ended it: the client comes back when it needs to
   */
  void left(String connectionId, boolean byClient) {
    boolean last = links.computeIfPresent(connectionId, (id, n) -> n == 1 ? null : n - 1) == null;
    if (last && byClient) {
      missingSince.put(connectionId, nanoTime.getAsLong());
    }
  }

  /** Whether the client of a connection is known to be alive. */
  boolean isPresent(String connectionId) {
    return links.containsKey(connectionId);
  }

  /** A request is being handled for the connection of an id. */
  void begins(SteadyConnection link, String connectionId) {
    answering.put(link, connectionId);
  }

  /** The answer to a client's request is ready. */
  void ends(SteadyConnection link) {
    answering.remove(link);
  }

  /** Ends the connections of clients that are gone; to be called every now and then. */
  void check() {
    answering.forEach((link, connectionId) -> {
      if (link.isAbandoned()) {
        end.accept(connectionId);
      }
    });
    long now = nanoTime.getAsLong();
    Iterator<Map.Entry<String, Long>> missing = missingSince.entrySet().iterator();
    while (missing.hasNext()) {
      Map.Entry<String, Long> client = missing.next();
      if (now - client.getValue() > GRACE_NANOS) {
        missing.remove();
        end.accept(client.getKey());
      }
    }
  }
}
