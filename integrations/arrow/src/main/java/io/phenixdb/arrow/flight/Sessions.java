package io.phenixdb.arrow.flight;

import io.phenixdb.server.spi.FlightProvider;
import io.phenixdb.server.spi.SessionHeaders;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of the port. Thread-safe.
 *
 * <p>A handshake opens a session, whose key the client then sends as a bearer token or a cookie. A
 * client without a key has one session for each connection and set of headers. A session ends when
 * the last connection that used it closes.
 */
final class Sessions {
  static final String KEY_PREFIX = "flight-session-";

  private final FlightProvider.Environment server;
  private final Map<String, Entry> entries = new HashMap<>();

  /** A network connection. */
  static final class Link {
    private final Map<SessionHeaders, Entry> implicit = new HashMap<>();
    private boolean closed;
  }

  /** A session and its users. {@link Sessions} guards the mutable fields. */
  static final class Entry {
    final String key = KEY_PREFIX + UUID.randomUUID() + UUID.randomUUID();
    final FlightSession session;
    private final SessionHeaders headers;
    private final Set<Link> links = new HashSet<>();
    private int calls;
    private long usedNanos;

    private Entry(FlightSession session, SessionHeaders headers) {
      this.session = session;
      this.headers = headers;
    }
  }

  Sessions(FlightProvider.Environment server) {
    this.server = server;
  }

  /**
   * The session of a call, which must be {@linkplain #leave left}.
   *
   * @param key the session key that the client sent, or null
   * @param handshake whether the call opens a session of its own
   */
  Entry enter(Link link, SessionHeaders headers, @Nullable String key, boolean handshake) {
    if (key != null) {
      return resume(link, headers, key);
    }
    synchronized (link) {
      if (!handshake && link.implicit.get(headers) instanceof Entry known) {
        // An ended session is reported once: the client has lost its settings and transaction.
        link.implicit.remove(headers);
        Entry entry = resume(link, headers, known.key);
        link.implicit.put(headers, entry);
        return entry;
      }
      Entry entry = open(link, headers);
      if (!handshake) {
        link.implicit
            .values()
            .removeIf(old ->
                !old.session.isOpen() && link.implicit.size() > server.limits().get().sessions());
        link.implicit.put(headers, entry);
      }
      return entry;
    }
  }

  private Entry open(Link link, SessionHeaders headers) {
    Entry entry =
        new Entry(
            new FlightSession(server.login().authenticate(headers), server.limits()), headers);
    int most = server.limits().get().sessions();
    try {
      synchronized (this) {
        if (entries.size() >= most) {
          throw new DatabaseException(
              SqlState.TOO_MANY_CONNECTIONS,
              "the server has as many connections open as it may; try again later");
        }
        entries.put(entry.key, use(entry, link));
      }
      return entry;
    } catch (DatabaseException e) {
      entry.session.close();
      throw e;
    }
  }

  private synchronized Entry resume(Link link, SessionHeaders headers, String key) {
    Entry entry = entries.get(key);
    if (entry == null || !entry.session.isOpen()) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION, "the session has ended; connect again");
    }
    boolean sameLogin =
        Objects.equals(headers.authorization(), entry.headers.authorization())
            || String.valueOf(headers.authorization()).endsWith(key);
    boolean sameSettings =
        headers.settings().isEmpty() || headers.settings().equals(entry.headers.settings());
    boolean sameDatabase =
        headers.database().isEmpty() || headers.database().equals(entry.headers.database());
    if (!sameLogin || !sameSettings || !sameDatabase) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "the session was opened with other credentials, settings or another database");
    }
    return use(entry, link);
  }

  private Entry use(Entry entry, Link link) {
    if (link.closed) {
      throw new DatabaseException(SqlState.CONNECTION_FAILURE, "the connection has closed");
    }
    entry.links.add(link);
    entry.calls++;
    return entry;
  }

  synchronized void leave(Entry entry) {
    entry.calls--;
    entry.usedNanos = System.nanoTime();
  }

  synchronized int count() {
    return entries.size();
  }

  synchronized void disconnect(Link link) {
    link.closed = true;
    end(entry -> entry.links.remove(link) && entry.links.isEmpty());
  }

  /** Ends idle sessions, and forgets those that have ended in another way. */
  void expire() {
    long idleNanos = server.limits().get().idle().toNanos();
    end(entry ->
        !entry.session.isOpen()
            || (idleNanos > 0
                && entry.calls == 0
                && System.nanoTime() - entry.usedNanos > idleNanos));
  }

  /** Closes sessions on threads of their own, because each waits for its running statement. */
  synchronized List<Thread> end(Predicate<Entry> condition) {
    List<Entry> ended = entries.values().stream().filter(condition).toList();
    ended.forEach(entry -> entries.remove(entry.key));
    return ended.stream()
        .map(entry -> Thread.ofVirtual().name("phenix-flight-close").start(entry.session::close))
        .toList();
  }
}
