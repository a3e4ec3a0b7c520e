package io.phenixdb.executor.session.group;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.planner.cache.PlanCache;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.UsedRoles;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The main database of a process and the other databases in its directory. Each has an engine of
 * its own while it is open. The roles, the master keys, the settings of ALTER SYSTEM, the audit
 * trail and the memory belong to the main one. One CREATE DATABASE or DROP DATABASE runs at a time.
 * Thread-safe.
 */
public final class DatabaseGroup implements Databases {
  /** Where PostgreSQL's tools connect to that were told no database. */
  private static final String USUAL_NAME = "postgres";

  /** A client that has just disconnected may still have its session. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Database main;
  private final String mainName;
  private final SessionRegistry sessions;
  private final DatabaseOptions options;
  private final Map<String, OtherDatabase> others = new ConcurrentSkipListMap<>();
  private final RoleHome roles;
  private final RoleChanges roleChanges;
  private final DatabaseOpenings openings;
  private final IdleDatabases idle;

  /** What the branches of the main database have planned. */
  private final PlanCache branchPlans = new PlanCache();

  private final ReentrantLock lock = new ReentrantLock();
  private boolean closed;

  /** Makes another database of the group. */
  @FunctionalInterface
  public interface Opener {
    /**
     * The database of an engine that was opened with these options; it closes the engine.
     *
     * @param plans those that it shares with other branches of its template, or null
     */
    Database over(
        String name, StorageEngine engine, DatabaseOptions options, @Nullable PlanCache plans);
  }

  /**
   * The group of a main database, which it does not close. The caller {@linkplain #start starts}
   * it.
   *
   * @param sessions those of the main database
   * @param options that the main database was opened with
   */
  public DatabaseGroup(
      Database main, SessionRegistry sessions, DatabaseOptions options, Opener opener) {
    this.main = main;
    this.mainName = main.name();
    this.sessions = sessions;
    this.options = options;
    this.roles = new RoleHome(main.engine());
    this.openings = new DatabaseOpenings(main, sessions, options, opener, roles);
    this.idle =
        new IdleDatabases(
            main, others.values(), roles, options.storage().hotMemory().budgetBytes());
    this.roleChanges = new RoleChanges(main, roles, others.values(), idle::hurry);
  }

  /** Finds the other databases. Called before the main one stores its migrations. */
  public void start() {
    if (options.storage().shared() != null
        || !(openings.folders() instanceof DatabaseFolders folders)) {
      return;
    }
    folders.names().stream()
        .filter(name -> !name.equals(mainName))
        .forEach(name -> others.put(name, newDatabase(name)));
    try {
      new ServerStart(main, others, openings, roles, idle::makeRoom).run();
    } catch (RuntimeException | Error failure) {
      close();
      throw failure;
    }
    startBackground();
    idle.hurry();
  }

  private OtherDatabase newDatabase(String name) {
    return new OtherDatabase(name, main, openings, idle::makeRoom);
  }

  private void startBackground() {
    if (options.storage().background() && !others.isEmpty()) {
      idle.start();
    }
  }

  IdleDatabases idle() {
    return idle;
  }

  @Override
  public List<String> names() {
    List<String> names = new ArrayList<>(others.keySet());
    names.addFirst(mainName);
    return Collections.unmodifiableList(names);
  }

  @Override
  public List<StorageEngine> openEngines() {
    return Stream.concat(
            Stream.of(main),
            others.values().stream().flatMap(other -> Stream.ofNullable(other.ifOpen())))
        .map(Database::engine)
        .toList();
  }

  private boolean isMain(String name) {
    return name.equals(mainName) || (name.equals(USUAL_NAME) && !others.containsKey(name));
  }

  @Override
  public Database get(String name) {
    return isMain(name) ? main : other(name);
  }

  private OtherDatabase other(String name) {
    if (others.get(name) instanceof OtherDatabase other) {
      return other;
    }
    throw unknown(name);
  }

  static DatabaseException unknown(String name) {
    return new DatabaseException(
        SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist");
  }

  private void locked(Runnable work) {
    lock.lock();
    try {
      if (closed) {
        throw new DatabaseException(SqlState.SHUTTING_DOWN, "the server is shutting down");
      }
      work.run();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void create(
      String name, @Nullable String template, @Nullable String owner, Runnable check) {
    requireChangeable();
    List<String> used = new ArrayList<>(Stream.ofNullable(owner).toList());
    if (template != null) {
      used.addAll(UsedRoles.of(get(template).engine().catalog()));
    }
    DatabaseCreation creation = new DatabaseCreation(openings, name, owner);
    roleChanges.whileUsing(name, used, () -> locked(() -> add(creation, template, check)));
    startBackground();
    idle.makeRoom();
  }

  private void add(DatabaseCreation creation, @Nullable String template, Runnable check) {
    String name = creation.name();
    if (isMain(name) || others.containsKey(name)) {
      throw new DatabaseException(
          SqlState.DUPLICATE_DATABASE, "database \"" + name + "\" already exists");
    }
    DatabaseOpenings.Open created;
    if (template == null) {
      created = creation.empty();
    } else if (isMain(template)) {
      created = creation.branch(main.engine(), branchPlans, check);
    } else {
      other(template).touch();
      created =
          other(template)
              .use(open -> creation.branch(open.database().engine(), open.branchPlans(), check));
    }
    OtherDatabase other = newDatabase(name);
    other.openedAs(created);
    others.put(name, other);
  }

  private void requireChangeable() {
    if (options.storage().shared() != null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a cluster has one database; use schemas, or another cluster");
    }
    if (options.storage().readOnly()) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION, "the database was opened for reading alone");
    }
  }

  @Override
  public void drop(String name, boolean force, Runnable check) {
    requireChangeable();
    if (isMain(name)) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "database \"" + name + "\" holds the others and the roles, and cannot be dropped");
    }
    for (long start = System.nanoTime();
        !force && sessions.countOf(name) > 0;
        LockSupport.parkNanos(PAUSE_NANOS)) {
      check.run();
      if (System.nanoTime() - start > PATIENCE_NANOS) {
        throw new DatabaseException(
            SqlState.OBJECT_IN_USE,
            "database \""
                + name
                + "\" is being accessed by other users; end their sessions, or write WITH (FORCE)");
      }
    }
    locked(() -> remove(other(name)));
    roleChanges.forgetDatabase(name);
  }

  /** Only the note of a closing tells that a database has none without opening it. */
  private static void requireNoPrepared(OtherDatabase other) {
    if (other.note() instanceof ClosedDatabase note && !note.hasTimedWork()) {
      return;
    }
    int count;
    try {
      count = other.use(open -> open.database().engine().twoPhaseCommit().list().size());
    } catch (DatabaseException damaged) {
      return; // A database that does not open must be droppable.
    }
    if (count > 0) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "database \"%s\" is being used by %s prepared transactions; end those in its pg_prepared_xacts"
              .formatted(other.name(), count));
    }
  }

  private void remove(OtherDatabase other) {
    requireNoPrepared(other);
    StorageEngine engine = other.ifOpen() instanceof Database open ? open.engine() : null;
    try {
      other.end(SqlState.INVALID_CATALOG_NAME);
      if (engine != null) {
        roles.leave(engine);
      }
      if (openings.folders() instanceof DatabaseFolders folders) {
        folders.delete(other.name());
      }
    } catch (RuntimeException | Error failure) {
      if (openings.folders() != null) {
        others.put(other.name(), newDatabase(other.name())); // Its files are still there.
      }
      throw failure;
    }
    others.remove(other.name());
  }

  @Override
  public List<CatalogChange> lockRoles(RoleUser user, List<CatalogChange> changes) {
    return roleChanges.lock(user, changes);
  }

  @Override
  public void storeRoles(StorageEngine engine) {
    roles.storeIn(engine);
  }

  @Override
  public void change(String name, List<CatalogChange> changes) {
    Consumer<StorageEngine> commit =
        engine -> {
          roles.storeIn(engine);
          CatalogCommit.run(engine, changes);
        };
    try {
      if (name.equals(mainName)) {
        commit.accept(main.engine());
      } else if (others.get(name) instanceof OtherDatabase other) {
        other.unlessDropped(commit);
      }
    } catch (DatabaseException failure) {
      // Any other SQLSTATE says that nothing was committed.
      throw new DatabaseException(
          SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
          "the transaction is committed, but database %s lacks its changes of CONNECT or TEMPORARY (%s); repeat them"
              .formatted(name, failure.getMessage()),
          failure);
    }
  }

  @Override
  public void rotateEncryptionKeys(String database) {
    StorageEngine own = get(database).engine();
    locked(() -> new KeyRotation(own).run(main.engine(), others.values()));
  }

  /** Closes all databases but the main one. */
  public void close() {
    idle.close();
    locked(() -> closed = true);
    RuntimeException first = null;
    for (OtherDatabase other : others.values()) {
      try {
        other.end(SqlState.SHUTTING_DOWN);
      } catch (RuntimeException failure) {
        first = first == null ? failure : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }
}
