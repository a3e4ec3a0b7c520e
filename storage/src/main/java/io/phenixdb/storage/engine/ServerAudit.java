package io.phenixdb.storage.engine;

import io.phenixdb.storage.engine.EventJournal.AuditEvent;
import java.util.List;

/**
 * The audit trail of a main database, as the journals of the server's other databases write to it.
 * Thread-safe. A thread that appends or forces must not be interrupted.
 */
public interface ServerAudit {
  /**
   * The database of an event.
   *
   * @param id tells it from an earlier database of that name
   */
  record Source(String database, String id) {
    /** The database that keeps the trail. */
    public static final Source OWN = new Source("", "");
  }

  /** Appends those definitions of a commit that the trail does not have yet. */
  void appendDefinitions(Source source, long atMillis, long logIndex, List<String> details);

  /** As {@link EventJournal#audit}. */
  void append(Source source, String kind, String actor, String detail);

  /** Makes all events survive a power failure. */
  void force();

  /** As {@link EventJournal#auditTrail}, with the definitions of all open databases. */
  List<AuditEvent> events();

  /** Has a journal catch up with its log before each reading of the trail. */
  void join(Runnable catchUp);

  /** Ends {@link #join}. */
  void leave(Runnable catchUp);
}
