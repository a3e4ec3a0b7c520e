package io.phenixdb.executor.session.group;

import io.phenixdb.executor.session.Database;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the databases that nobody uses, so that they take no memory and no threads. Thread-safe.
 *
 * <ul>
 *   <li>A database without sessions closes after two minutes, or earlier if too many are open. The
 *       least recently used one goes first.
 *   <li>Databases in which work becomes due with time stay open. If they are too many, they take
 *       turns of two minutes.
 * </ul>
 */
final class IdleDatabases implements AutoCloseable {
  /** Long enough for each background task of a database to run once. */
  static final Duration IDLE_TIME = Duration.ofMinutes(2);

  private static final String TASK = "databases";
  private static final Duration PAUSE = Duration.ofSeconds(30);

  /** One idle database may be open for this much of the memory for new rows. */
  private static final long BYTES_PER_DATABASE = 8 << 20;

  private static final int MIN_OPEN = 4;
  private static final int MAX_OPEN = 256;
  private static final Logger LOGGER = LoggerFactory.getLogger(IdleDatabases.class);

  private final Database main;
  private final Collection<OtherDatabase> all;
  private final RoleHome roles;
  private final int maxOpen;
  private final Scheduler scheduler;

  /** The databases that were opened for their timed work, and stay open for a whole turn. */
  private final Set<OtherDatabase> visited = ConcurrentHashMap.newKeySet();

  private boolean started;

  /** A database and the time of its last use, which must not change while it is sorted. */
  private record Used(OtherDatabase database, long millis) {}

  /**
   * No background task yet.
   *
   * @param all a view of the databases beside the main one
   */
  IdleDatabases(Database main, Collection<OtherDatabase> all, RoleHome roles, long memoryBytes) {
    this.main = main;
    this.all = all;
    this.roles = roles;
    this.maxOpen = Math.clamp(memoryBytes / BYTES_PER_DATABASE, MIN_OPEN, MAX_OPEN);
    this.scheduler = new Scheduler(() -> main.engine().upkeep().countFailure());
  }

  /** Starts the background task, unless it runs. */
  synchronized void start() {
    if (!started) {
      started = true;
      scheduler.repeat(TASK, PAUSE.toMillis(), this::run);
    }
  }

  /** Runs the background task soon. */
  void hurry() {
    scheduler.hurry(TASK);
  }

  /** Called after an opening. The caller closes others itself only if the task falls behind. */
  void makeRoom() {
    List<OtherDatabase> idle = closable();
    if (idle.size() > maxOpen / 4 * 3) {
      hurry();
    }
    closeDownTo(maxOpen, idle);
  }

  /** The background task. */
  void run() {
    for (OtherDatabase other : all) {
      if (other.ifOpen() instanceof Database open) {
        storeRoles(open);
        if (!other.isIdle()) {
          other.touch();
        }
      }
    }
    String masterKeys = DatabaseOpenings.masterKeys(main.engine());
    List<OtherDatabase> waiting = byLastUse(other -> isDue(other, masterKeys));
    long idleSince = main.clock().millis() - IDLE_TIME.toMillis();
    visited.removeIf(other -> other.usedMillis() <= idleSince || !other.isIdle());
    for (OtherDatabase other : closable()) {
      if (other.usedMillis() <= idleSince
          && other.ifOpen() instanceof Database open
          && !(waiting.isEmpty() && open.hasTimedWork())) {
        close(other);
      }
    }
    closeDownTo(maxOpen / 4 * 3, closable());
    waiting.stream().limit(maxOpen / 2 - visited.size()).forEach(this::visit);
  }

  private List<OtherDatabase> closable() {
    return byLastUse(other -> other.isIdle() && !visited.contains(other));
  }

  /** So that a restore to a point in time has the roles of that time. */
  private void storeRoles(Database open) {
    try {
      roles.storeIn(open.engine());
    } catch (DatabaseException e) {
      LOGGER.debug("database {} stores the roles later: {}", open.name(), e.getMessage());
    }
  }

  /** A database that the server's encryption has not reached yet has work to do as well. */
  private static boolean isDue(OtherDatabase other, String masterKeys) {
    return other.note() instanceof ClosedDatabase note
        && (note.hasTimedWork() || !note.masterKeys().equals(masterKeys));
  }

  private void visit(OtherDatabase other) {
    try {
      if (!scheduler.isClosed()) {
        other.touch(); // If it fails to open, the others come first next time.
        visited.add(other);
        other.unlessDropped(_ -> {});
      }
    } catch (DatabaseException e) {
      LOGGER.warn("database {} cannot be opened: {}", other.name(), e.getMessage());
    }
  }

  private List<OtherDatabase> byLastUse(Predicate<OtherDatabase> wanted) {
    return all.stream()
        .filter(wanted)
        .map(other -> new Used(other, other.usedMillis()))
        .sorted(Comparator.comparingLong(Used::millis))
        .map(Used::database)
        .toList();
  }

  private void closeDownTo(int count, List<OtherDatabase> idle) {
    int open = idle.size();
    for (int i = 0; i < idle.size() && open > count; i++) {
      close(idle.get(i));
      open -= idle.get(i).ifOpen() == null ? 1 : 0;
    }
  }

  /** The failure of one database must not reach the client of another. */
  private static void close(OtherDatabase other) {
    try {
      other.closeIfIdle();
    } catch (DatabaseException e) {
      LOGGER.warn("database {} has not closed cleanly: {}", other.name(), e.getMessage());
    }
  }

  @Override
  public void close() {
    scheduler.close();
  }
}
