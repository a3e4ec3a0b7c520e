package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.engine.LockInfo;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The rows of pg_locks. As in PostgreSQL, every user sees all; a narrowed token sees its own. */
final class LockRows {
  private final SessionRegistry sessions;
  private final ExecutionContext context;

  LockRows(SessionRegistry sessions, ExecutionContext context) {
    this.sessions = sessions;
    this.context = context;
  }

  void locks(CatalogRows rows) {
    sessions.locks().list(false).stream()
        .filter(lock -> isShown(lock.sessionId()))
        .forEach(lock -> add(rows, lock));
    for (SessionInfo session : sessions.sessions()) {
      if (session.inTransaction() && isShown(session.id())) {
        String id = session.id() + "/1";
        rows.add(
            "locktype",
            "virtualxid",
            "virtualxid",
            id,
            "virtualtransaction",
            id,
            "pid",
            session.id(),
            "mode",
            "ExclusiveLock",
            "granted",
            true,
            "fastpath",
            true);
      }
    }
  }

  private boolean isShown(long sessionId) {
    return !context.sessions().isNarrowed() || sessionId == context.sessions().ownId();
  }

  /** The columns that say what is locked. */
  private record Target(
      @Nullable Long relation,
      @Nullable Long classId,
      @Nullable Long objectId,
      @Nullable Integer subId) {
    static Target of(LockInfo lock) {
      long low = Integer.toUnsignedLong((int) lock.id());
      return switch (lock.kind()) {
        case TABLE, ROW, KEY -> new Target(ObjectIds.of(lock.id()), null, null, null);
        case OBJECT -> new Target(null, null, ObjectIds.of(lock.id()), 0);
        case NAME -> new Target(null, null, low, 1);
        case ADVISORY -> new Target(null, lock.id() >>> Integer.SIZE, low, 1);
        case ADVISORY_PAIR -> new Target(null, lock.id() >>> Integer.SIZE, low, 2);
      };
    }
  }

  private void add(CatalogRows rows, LockInfo lock) {
    Target target = Target.of(lock);
    rows.add(
        "locktype",
        type(lock),
        "database",
        ServerRows.databaseOid(context.catalogName(), context),
        "relation",
        target.relation(),
        "classid",
        target.classId(),
        "objid",
        target.objectId(),
        "objsubid",
        target.subId(),
        "virtualtransaction",
        lock.sessionId() + "/1",
        "pid",
        lock.sessionId() == 0 ? null : lock.sessionId(),
        "mode",
        mode(lock),
        "granted",
        lock.isGranted(),
        "fastpath",
        lock.fastPath(),
        "waitstart",
        lock.isGranted() ? null : lock.waitStartMillis() * 1000);
  }

  /** The type of a lock, which is also its wait event. */
  static String type(LockInfo lock) {
    return switch (lock.kind()) {
      case TABLE -> "relation";
      case ROW, KEY -> "tuple";
      case OBJECT, NAME -> "object";
      case ADVISORY, ADVISORY_PAIR -> "advisory";
    };
  }

  private static String mode(LockInfo lock) {
    return Arrays.stream(lock.mode().name().split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining("", "", "Lock"));
  }
}
