package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.EventJournal.AuditEvent;
import io.phenixdb.storage.engine.ServerAudit;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the other databases of a server write to the audit trail of the main one. They call it under
 * the monitor of their own feeder, so it never calls them under that of the main one. Thread-safe.
 */
final class SharedAudit implements ServerAudit {
  private final JournalFeeder main;
  private final Clock clock;
  private final Set<Runnable> members = ConcurrentHashMap.newKeySet();

  SharedAudit(JournalFeeder main, Clock clock) {
    this.main = main;
    this.clock = clock;
  }

  @Override
  public void appendDefinitions(Source source, long atMillis, long logIndex, List<String> details) {
    main.withTrail(trail -> trail.appendDefinitions(source, atMillis, logIndex, details));
  }

  @Override
  public void append(Source source, String kind, String actor, String detail) {
    main.withTrail(trail -> trail.append(source, clock.millis(), 0, kind, actor, detail));
  }

  @Override
  public void force() {
    main.withTrail(trail -> {
      try {
        trail.force();
      } catch (IOException e) {
        throw DiskFailure.of("cannot force the audit trail", e);
      }
    });
  }

  @Override
  public List<AuditEvent> events() {
    members.forEach(Runnable::run);
    return main.ownEvents();
  }

  @Override
  public void join(Runnable catchUp) {
    members.add(catchUp);
  }

  @Override
  public void leave(Runnable catchUp) {
    members.remove(catchUp);
  }
}
