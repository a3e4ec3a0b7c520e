package io.phenixdb.executor.session;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.lock.LockMonitor;
import io.phenixdb.executor.expression.notification.Channels;
import io.phenixdb.executor.session.token.TokenSessions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.runtime.schedule.Activity;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The sessions of a database. Thread-safe. */
public final class SessionRegistry {
  private final Activity activity = new Activity();
  private final Channels channels = new Channels();
  private final LockMonitor locks = new LockMonitor();
  private final TransactionGate gate = new TransactionGate();
  private final ExportedSnapshots snapshots = new ExportedSnapshots();
  private final StatementHistory history = new StatementHistory();
  private final ConcurrentHashMap<Long, SessionInfo> sessions = new ConcurrentHashMap<>();
  private final AtomicLong lastId;
  private final LongAdder opened = new LongAdder();
  private volatile Supplier<Map<String, Long>> statistics = Map::of;

  /** The registries of the databases of the server, by their names; all share the map. */
  private final Map<String, SessionRegistry> databases;

  private final TransactionTimeouts timeouts;
  private final TokenSessions tokens;

  /** Null until it is first needed. */
  private volatile @Nullable ReplicationSlots slots;

  /**
   * A registry whose sessions are numbered from 1.
   *
   * @param onFailure counts a failure of its background work
   */
  public SessionRegistry(Runnable onFailure) {
    this(new AtomicLong(), new ConcurrentHashMap<>(), onFailure);
  }

  private SessionRegistry(
      AtomicLong lastId, Map<String, SessionRegistry> databases, Runnable onFailure) {
    this.lastId = lastId;
    this.databases = databases;
    this.timeouts = new TransactionTimeouts(this, new Scheduler(onFailure));
    this.tokens = new TokenSessions(new Scheduler(onFailure));
  }

  /**
   * A registry for a node of a cluster, whose numbers begin at random. Temporary schemas are named
   * by them and replicated, so a session must not have the number of one on the leader.
   */
  public static SessionRegistry ofNode(Runnable onFailure) {
    return new SessionRegistry(
        new AtomicLong(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE / 2)),
        new ConcurrentHashMap<>(),
        onFailure);
  }

  /** What the transactions of these sessions pass when they begin. */
  public TransactionGate gate() {
    return gate;
  }

  /**
   * A registry for another database of the same server; no two of their sessions have one number.
   */
  public SessionRegistry sibling(Runnable onFailure) {
    return new SessionRegistry(lastId, databases, onFailure);
  }

  /**
   * Lets the sessions of the server's other databases see these, under the name of their database.
   */
  public void publish(String database) {
    databases.put(database, this);
  }

  /** A database has closed. */
  public void forgetDatabase(String database) {
    databases.remove(database);
  }

  /** The registries of all open databases of the server, by their names. */
  public Map<String, SessionRegistry> ofDatabases() {
    return new TreeMap<>(databases);
  }

  /** How many sessions a database of the server has. */
  public int countOf(String database) {
    return databases.get(database) instanceof SessionRegistry other ? other.size() : 0;
  }

  /** How many sessions a user has in all databases of the server. */
  public long countOfUser(String user) {
    return databases.values().stream()
        .flatMap(each -> each.sessions.values().stream())
        .filter(session -> session.user().equals(user))
        .count();
  }

  /** The use of the database by statements. */
  public Activity activity() {
    return activity;
  }

  /** The holders of locks and their waiters. */
  public LockMonitor locks() {
    return locks;
  }

  /** The snapshots that sessions have exported. */
  public ExportedSnapshots snapshots() {
    return snapshots;
  }

  /** The replication slots of the database, whose engine is given. */
  public synchronized ReplicationSlots slots(StorageEngine engine) {
    ReplicationSlots known = slots;
    if (known == null) {
      known = new ReplicationSlots(engine, snapshots);
      slots = known;
    }
    return known;
  }

  /** What the sessions with tokens share. */
  public TokenSessions tokens() {
    return tokens;
  }

  /** What sessions tell each other. */
  public Channels channels() {
    return channels;
  }

  /** A number that no other session of the database has. */
  public long newId() {
    return lastId.incrementAndGet();
  }

  /** A session has connected. */
  public void add(SessionInfo session) {
    sessions.put(session.id(), session);
    opened.increment();
  }

  /** A session has ended. */
  public void remove(SessionInfo session) {
    sessions.remove(session.id());
    ReplicationSlots known = slots;
    if (known != null) {
      known.endSession(session.id());
    }
  }

  /** Number of sessions since the database was opened. */
  public long opened() {
    return opened.sum();
  }

  /** Lets the server's other databases read the counters of this one. */
  public void publishStatistics(Supplier<Map<String, Long>> counters) {
    statistics = counters;
  }

  /** The counters of the database, by their names in {@code pg_stat_database}. */
  public Map<String, Long> statistics() {
    return statistics.get();
  }

  /** Number of open sessions. */
  public int size() {
    return sessions.size();
  }

  /** The open sessions in order of their ids, as of now. */
  public List<SessionInfo> sessions() {
    Collection<SessionInfo> now = sessions.values();
    return now.stream().sorted(java.util.Comparator.comparingLong(SessionInfo::id)).toList();
  }

  /** An open session, or null for an unknown id. */
  public @Nullable SessionInfo session(long id) {
    return sessions.get(id);
  }

  /** A session has limited how long its transactions may take or be idle. */
  public void watchTransactions() {
    timeouts.watch();
  }

  /** Cancels what a session runs; false when there is no such session. */
  public boolean cancel(long sessionId) {
    SessionInfo session = sessions.get(sessionId);
    if (session == null) {
      return false;
    }
    session.cancel();
    return true;
  }

  /** Statements of all sessions that were slow or have failed. */
  public StatementHistory history() {
    return history;
  }

  /** What others may see and do of a session. Safe to call from any thread. */
  public interface SessionInfo {
    long id();

    String user();

    String schema();

    /** The client's name as it gave it, or empty. */
    String applicationName();

    boolean inTransaction();

    /** When the open transaction began, in milliseconds since the epoch; 0 when none is open. */
    long transactionMillis();

    /** How long an open transaction may be idle in milliseconds; 0 for any time. */
    long idleTransactionLimitMillis();

    /** How long a transaction may take in milliseconds; 0 for any time. */
    long transactionLimitMillis();

    /** The level of the current transaction, or of the next one. */
    String isolationText();

    /** When it connected, in milliseconds since the epoch. */
    long connectedMillis();

    /** Statements begun so far. */
    long statements();

    /** Statements that run now. */
    Collection<StatementActivity> running();

    /** The statement that has ended last, or null. Lookups on the fast path do not count. */
    @Nullable StatementActivity lastStatement();

    /** When that ended or else the session began, in milliseconds since the epoch. */
    long idleSinceMillis();

    /** The connection of its client; null unless that uses the PostgreSQL port. */
    @Nullable ClientSocket socket();

    /** Asks all running statements to stop. */
    void cancel();

    /** Ends the session as its client would. */
    void close();

    /** Ends the session. Its next statement fails with the reason. */
    void end(String reason);
  }
}
