package io.phenixdb.executor.session;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.ReplicationSlot;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The replication slots of a database. The catalog stores the permanent ones, so that they survive
 * a restart and a failover. This class knows which session holds a slot, and how far its client has
 * come since the position was stored. Thread-safe.
 */
public final class ReplicationSlots {
  /** The setting {@code max_replication_slots}. */
  private static final int MAX_SLOTS = 100;

  private static final Pattern NAME = Pattern.compile("[a-z0-9_]{1,63}");
  private static final String PLUGIN = "pgoutput";

  private final StorageEngine engine;
  private final ExportedSnapshots snapshots;

  /** The slots that are in use, and all temporary ones. */
  private final Map<String, HeldSlot> held = new ConcurrentHashMap<>();

  /**
   * What views show of a slot.
   *
   * @param stored the slot as a crash would leave it
   * @param holder the id of the session that holds it, or 0
   * @param sent the position of its stream, or 0 if none is open
   * @param lost whether commits that it needs are missing
   */
  public record Status(
      ReplicationSlot stored,
      boolean temporary,
      long holder,
      long confirmed,
      long sent,
      boolean lost) {}

  /**
   * A new slot.
   *
   * @param snapshot an exported snapshot with exactly the commits up to the position; the caller
   *     must {@link #release} it
   */
  public record Created(long position, String snapshot) {}

  ReplicationSlots(StorageEngine engine, ExportedSnapshots snapshots) {
    this.engine = engine;
    this.snapshots = snapshots;
  }

  /** Raises 42501 unless a statement's role is a superuser or has the attribute REPLICATION. */
  public void requireRole(ExecutionContext context) {
    AccessControl access = engine.catalog().access();
    String user = context.sessions().rightsOf(context.user());
    if (context.sessions().isNarrowed()
        || !(access.isSuperuser(user) || access.optionsOf(user).replication())) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "only a superuser or a role with the attribute REPLICATION may use replication slots, and not with a limited token");
    }
  }

  /** The engine whose changes the slots follow. */
  public StorageEngine engine() {
    return engine;
  }

  /** The feed that slots read; raises the reason why this node cannot serve them. */
  static PublicationFeed feedOf(StorageEngine engine) {
    if (engine.catalog().sharding().hasShards()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "logical replication is not supported in a database with shards; read CHANGES instead");
    }
    requireLeader(engine);
    if (engine.journal().publications() instanceof PublicationFeed feed) {
      return feed;
    }
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "logical replication needs the change feed of a database on disk; run ALTER SYSTEM SET change_feed = on and restart");
  }

  private static void requireLeader(StorageEngine engine) {
    if (!engine.mayWrite()) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "replication slots can be used only where the database is writable; in a cluster, connect to the leader");
    }
  }

  /** Creates a slot at the newest commit. A temporary one ends with its session. */
  public Created create(String name, String plugin, boolean temporary, long sessionId) {
    if (!NAME.matcher(name).matches()) {
      throw new DatabaseException(
          SqlState.INVALID_NAME,
          "the name of a replication slot has 1 to 63 lower-case letters, digits and underscores, unlike \""
              + name
              + "\"");
    }
    if (!plugin.equals(PLUGIN)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the output plugin \"" + plugin + "\" is not supported; use " + PLUGIN);
    }
    PublicationFeed feed = feedOf(engine);
    try (Transaction snapshot = engine.begin(IsolationLevel.SNAPSHOT, true)) {
      long position = Math.max(1, snapshot.snapshotTimestamp()); // To clients, 0 means none.
      var _ = feed.oldest(); // A crash must not take back what the snapshot sees.
      HeldSlot slot =
          reserve(
              new ReplicationSlot(name, feed.origin(), position, position), temporary, sessionId);
      try (slot) {
        slot.store();
        return new Created(position, snapshots.export(engine, snapshot));
      }
    }
  }

  /** Ends the export of a new slot's snapshot. */
  public void release(Created created) {
    snapshots.release(created.snapshot());
  }

  private synchronized HeldSlot reserve(ReplicationSlot slot, boolean temporary, long sessionId) {
    Set<String> names = names();
    if (names.contains(slot.name())) {
      throw new DatabaseException(
          SqlState.DUPLICATE_OBJECT, "replication slot \"" + slot.name() + "\" already exists");
    }
    if (names.size() >= MAX_SLOTS) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "the database has " + MAX_SLOTS + " replication slots already; drop one");
    }
    return hold(slot, temporary, sessionId);
  }

  private Set<String> names() {
    Set<String> names = new TreeSet<>(held.keySet());
    engine.catalog().replication().slots().forEach(slot -> names.add(slot.name()));
    return names;
  }

  private HeldSlot hold(ReplicationSlot slot, boolean temporary, long sessionId) {
    HeldSlot holding =
        new HeldSlot(engine, slot, temporary, sessionId, own -> held.remove(slot.name(), own));
    held.put(slot.name(), holding);
    return holding;
  }

  /**
   * Gives a slot to a session, which must close it.
   *
   * @throws DatabaseException 42704 if there is none, 55006 if another session holds it
   */
  public synchronized HeldSlot acquire(String name, long sessionId) {
    if (held.get(name) instanceof HeldSlot slot) {
      if (slot.holder() == sessionId) {
        return slot;
      }
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "replication slot \"" + name + "\" is active for PID " + slot.holder());
    }
    requireLeader(engine);
    if (engine.catalog().replication().slot(name) instanceof ReplicationSlot slot) {
      return hold(slot, false, sessionId);
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_OBJECT, "replication slot \"" + name + "\" does not exist");
  }

  /** Stores the positions that clients have confirmed. */
  public void storePositions() {
    held.values().forEach(HeldSlot::storePosition);
  }

  /** Drops the temporary slots of a session that has ended. */
  void endSession(long sessionId) {
    held.values().removeIf(slot -> slot.isTemporary() && slot.holder() == sessionId);
  }

  /** Whether there is a slot. */
  public boolean any() {
    return !names().isEmpty();
  }

  /** All slots in the order of their names. */
  public List<Status> all() {
    List<Status> all = new ArrayList<>();
    for (String name : names()) {
      if (held.get(name) instanceof HeldSlot slot) {
        all.add(
            new Status(
                slot.stored(),
                slot.isTemporary(),
                slot.holder(),
                slot.confirmed(),
                slot.sent(),
                isLost(slot.stored().at(slot.confirmed()))));
      } else if (engine.catalog().replication().slot(name) instanceof ReplicationSlot slot) {
        all.add(new Status(slot, false, 0, slot.position(), 0, isLost(slot)));
      }
    }
    return all;
  }

  private boolean isLost(ReplicationSlot slot) {
    return engine.catalog().sharding().hasShards()
        || !(engine.journal().publications() instanceof PublicationFeed feed && feed.serves(slot));
  }
}
