package io.phenixdb.executor.session;

import io.phenixdb.executor.value.codec.LogPositionCodec;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.ReplicationSlot;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Consumer;

/** A replication slot while one session holds it. Others may read it and store its position. */
public final class HeldSlot implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(HeldSlot.class.getName());

  private final StorageEngine engine;
  private final boolean temporary;
  private final long holder;
  private final Consumer<HeldSlot> release;
  private volatile ReplicationSlot stored;
  private volatile long confirmed;
  private volatile long sent;

  /** Whether it has been dropped or released, so that nothing may be stored any more. */
  private boolean ended;

  HeldSlot(
      StorageEngine engine,
      ReplicationSlot slot,
      boolean temporary,
      long holder,
      Consumer<HeldSlot> release) {
    this.engine = engine;
    this.stored = slot;
    this.temporary = temporary;
    this.holder = holder;
    this.release = release;
    this.confirmed = slot.position();
  }

  ReplicationSlot stored() {
    return stored;
  }

  boolean isTemporary() {
    return temporary;
  }

  long holder() {
    return holder;
  }

  long confirmed() {
    return confirmed;
  }

  /** The position up to which its stream has sent all commits, or 0 if none is open. */
  public long sent() {
    return sent;
  }

  /**
   * Opens its stream at the later one of the confirmed position and that of the client.
   *
   * @param wanted 0 for none
   * @throws DatabaseException 55000 if commits are missing, or if the position is not of this slot
   */
  public void startAt(long wanted) {
    PublicationFeed feed = ReplicationSlots.feedOf(engine);
    requireServed(feed, confirmed);
    if (wanted != 0
        && (wanted < stored.start() || wanted > Math.max(stored.start(), feed.newest()))) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "replication slot \"%s\" cannot start at %s, which is before its creation or after the newest commit; copy the tables again with a new slot"
              .formatted(stored.name(), LogPositionCodec.text(wanted)));
    }
    sent = Math.max(wanted, confirmed);
  }

  private void requireServed(PublicationFeed feed, long position) {
    if (!feed.serves(stored.at(position))) {
      throw lost(feed);
    }
  }

  private DatabaseException lost(PublicationFeed feed) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "can no longer get changes from replication slot \"%s\": %s; drop it, and copy the tables again with a new one"
            .formatted(
                stored.name(),
                feed.origin().equals(stored.origin())
                    ? "retention or VACUUM FULL has removed commits that it needs, or the change feed was off"
                    : "this database is a restored backup or a branch"));
  }

  /** Whether there are commits that its stream has not passed. */
  public boolean isBehind() {
    return ReplicationSlots.feedOf(engine).newest() > sent;
  }

  /** The next commits of its stream; 55000 if some are missing. */
  public PublicationFeed.Portion next() {
    PublicationFeed feed = ReplicationSlots.feedOf(engine);
    PublicationFeed.Portion portion = feed.after(sent);
    if (portion == null) {
      throw lost(feed);
    }
    var _ = ReplicationSlots.feedOf(engine); // Shards may have been added during the read.
    return portion;
  }

  /** Notes that its stream has sent all commits up to a position. */
  public void passed(long position) {
    sent = position;
  }

  /** Notes that the client has all commits up to a position, as far as they were sent. */
  public void confirm(long position) {
    confirmed = Math.max(confirmed, Math.min(position, sent));
  }

  /**
   * Moves it forward without sending anything, at most to the newest commit. Returns where it is.
   */
  public long advance(long position) {
    PublicationFeed feed = ReplicationSlots.feedOf(engine);
    long target = Math.min(position, Math.max(confirmed, feed.newest()));
    requireServed(feed, confirmed);
    if (target < confirmed) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cannot advance replication slot to %s, minimum is %s"
              .formatted(LogPositionCodec.text(target), LogPositionCodec.text(confirmed)));
    }
    confirmed = target;
    store();
    return target;
  }

  /** Commits it at the confirmed position. */
  synchronized void store() {
    ReplicationSlot now = stored.at(confirmed);
    commit(new ReplicationChange.PutSlot(now));
    stored = now;
  }

  /** Stores a new position if that is possible. Otherwise a later stream may repeat commits. */
  public synchronized void storePosition() {
    try {
      if (!ended && confirmed > stored.position()) {
        store();
      }
    } catch (DatabaseException e) {
      LOG.log(
          System.Logger.Level.INFO,
          "the position of replication slot {0} was not stored: {1}",
          stored.name(),
          e.getMessage());
    }
  }

  /** Removes the slot. */
  public synchronized void drop() {
    commit(new ReplicationChange.DropSlot(stored.name()));
    ended = true;
    release.accept(this);
  }

  private void commit(ReplicationChange change) {
    if (!temporary) {
      try (Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, false)) {
        transaction.change(change.change());
        transaction.commit();
      }
    }
  }

  /** Stores the position and frees the slot. A temporary one stays with its session. */
  @Override
  public synchronized void close() {
    storePosition();
    sent = 0;
    if (!temporary) {
      ended = true;
      release.accept(this);
    }
  }
}
