package io.phenixdb.executor.session.group;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.planner.cache.PlanCache;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.delta.HotShare;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The main database of a process and the other databases in its directory. Each has an engine of
 * its own; they share the memory for statements and for new rows. One CREATE DATABASE or DROP
 * DATABASE runs at a time. Thread-safe.
 */
public final class DatabaseGroup implements Databases {
  /** Where PostgreSQL's tools connect to that were told no database. */
  private static final String USUAL_NAME = "postgres";

  /** A client that has just disconnected may still have its session. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final Duration ROLE_PATIENCE = Duration.ofSeconds(10);

  private final Database main;
  private final String mainName;
  private final SessionRegistry sessions;
  private final DatabaseOptions options;
  private final Opener opener;
  private final @Nullable DatabaseFolders folders;
  private final Set<String> others = new ConcurrentSkipListSet<>();
  private final Map<String, Open> open = new ConcurrentHashMap<>();

  /** By template, what its branches have planned. Guarded by the lock. */
  private final Map<Database, PlanCache> branchPlans = new IdentityHashMap<>();

  private final RoleLocks roleLocks = new RoleLocks(() -> !others.isEmpty(), ROLE_PATIENCE);
  private final ReentrantLock lock = new ReentrantLock();
  private boolean closed;

  private record Open(Database database, HotShare memory) {}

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
   * The group of a main database, which it does not close.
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
    this.opener = opener;
    Path directory = options.storage().directory();
    this.folders = directory == null ? null : new DatabaseFolders(directory.resolve("databases"));
    if (folders != null && options.storage().shared() == null) {
      others.addAll(folders.names());
    }
  }

  @Override
  public List<String> names() {
    return Stream.concat(
            Stream.of(mainName), others.stream().filter(name -> !name.equals(mainName)))
        .toList();
  }

  private boolean isMain(String name) {
    return name.equals(mainName) || (name.equals(USUAL_NAME) && !others.contains(name));
  }

  @Override
  public Database get(String name) {
    if (isMain(name)) {
      return main;
    }
    Open known = open.get(name);
    return known != null ? known.database() : locked(() -> open(name));
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      if (closed) {
        throw new DatabaseException(SqlState.SHUTTING_DOWN, "the server is shutting down");
      }
      return work.get();
    } finally {
      lock.unlock();
    }
  }

  private Database open(String name) {
    requireExists(name);
    if (!open.containsKey(name)) {
      open.put(name, start(name, DatabaseFiles::open, null));
    }
    return requireNonNull(open.get(name)).database();
  }

  private void requireExists(String name) {
    if (!others.contains(name)) {
      throw new DatabaseException(
          SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist");
    }
  }

  private Open start(
      String name, Function<StorageOptions, StorageEngine> engine, @Nullable PlanCache plans) {
    StorageOptions own = options.storage();
    HotShare share =
        own.hotMemory().share() instanceof HotShare first ? first.sibling() : new HotShare();
    OperationOptions operations =
        OperationOptions.defaults().withEncryptionKey(masterKeys(main.engine()));

    StorageOptions storage =
        new StorageOptions(
            folders == null ? null : folders.of(name),
            true,
            own.durability(),
            own.groupMillis(),
            own.segmentRows(),
            null,
            own.background(),
            own.clock(),
            operations,
            own.hotMemory().sharedBy(share),
            own.readOnly());
    Open started;
    try {
      started =
          new Open(
              opener.over(
                  name,
                  engine.apply(storage),
                  new DatabaseOptions(storage, options.memoryBytes()),
                  plans),
              share);
    } catch (RuntimeException failure) {
      share.leave();
      throw failure;
    }
    try {
      if (!own.readOnly()) {
        SharedRoles.adopt(started.database().engine(), main.engine().catalog().access());
      }
      return started;
    } catch (RuntimeException failure) {
      stop(name, started);
      throw failure;
    }
  }

  private static String masterKeys(StorageEngine engine) {
    return engine.encryption() instanceof EncryptionState state ? state.masterKeys() : "";
  }

  private void stop(String name, Open database) {
    try {
      database.database().close();
    } finally {
      branchPlans.remove(database.database());
      database.memory().leave();
      sessions.forgetDatabase(name);
    }
  }

  @Override
  public void create(
      String name, @Nullable String template, @Nullable String owner, Runnable check) {
    requireChangeable();
    // The owner must not be dropped meanwhile.
    RoleLocks.Request request = new RoleLocks.Request(List.of(), Stream.ofNullable(owner).toList());
    RoleLocks.Owner creator = ownerBesideSessions(name);
    roleLocks.take(creator, request, LockWait.SLEEPING);
    try {
      var unused = locked(() -> add(name, template, owner, check));
    } finally {
      roleLocks.release(creator, request);
    }
  }

  /** For the statement that creates or drops a database. No session has a negative id. */
  private static RoleLocks.Owner ownerBesideSessions(String database) {
    return new RoleLocks.Owner(database, -1);
  }

  private Open add(String name, @Nullable String template, @Nullable String owner, Runnable check) {
    if (isMain(name) || others.contains(name)) {
      throw new DatabaseException(
          SqlState.DUPLICATE_DATABASE, "database \"" + name + "\" already exists");
    }
    if (folders != null) {
      folders.requireUnused(name);
    }
    Open created =
        template == null
            ? start(name, DatabaseFiles::open, null)
            : branch(get(template), name, check);
    try {
      prepare(created.database().engine(), owner);
    } catch (RuntimeException failure) {
      stop(name, created);
      delete(name);
      throw failure;
    }
    open.put(name, created);
    others.add(name);
    return created;
  }

  /** Opens a new database that shares the segments and index files of another. */
  private Open branch(Database template, String name, Runnable check) {
    BranchSource source = template.engine().branches();
    PlanCache plans = branchPlans.computeIfAbsent(template, _ -> new PlanCache());
    if (folders == null) {
      return start(name, source::open, plans);
    }
    Path work = folders.work();
    try {
      source.writeTo(work, check);
      folders.move(work, folders.of(name));
    } finally {
      folders.clear();
    }
    try {
      return start(name, source::open, plans);
    } catch (RuntimeException failure) {
      delete(name);
      throw failure;
    }
  }

  private static void prepare(StorageEngine engine, @Nullable String owner) {
    List<CatalogChange> changes = new ArrayList<>();
    // A copy of a template's token would survive the revocation of the original.
    engine
        .catalog()
        .access()
        .tokens()
        .forEach(token -> changes.add(new CatalogChange.DropToken(token.name())));
    // As in PostgreSQL, the privileges on the template itself are not copied.
    for (Privilege privilege : SecuredObject.Kind.DATABASE.privileges()) {
      SecuredObject object = SecuredObject.database(privilege);
      AccessList list = engine.catalog().access().on(object);
      list.grants().forEach(grant -> changes.add(new CatalogChange.RevokePrivilege(grant)));
      if (list.restricted() || !list.grants().isEmpty()) {
        changes.add(
            new CatalogChange.GrantPrivilege(
                new PrivilegeGrant(
                    AccessControl.PUBLIC, privilege, object, false, AccessControl.NO_USER)));
      }
    }
    if (owner != null) {
      changes.add(
          new CatalogChange.SetOwner(
              new ObjectOwner(SecuredObject.schema(Catalog.DEFAULT_SCHEMA), owner)));
    }
    SharedRoles.commit(engine, changes);
  }

  /** Deletes the files of a database that is not open. */
  private void delete(String name) {
    if (folders != null) {
      folders.move(folders.of(name), folders.work());
      folders.clear();
    }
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
    var unused =
        locked(() -> {
          requireExists(name);
          if (open.remove(name) instanceof Open dropped) {
            stop(name, dropped);
          }
          delete(name);
          others.remove(name);
          return name;
        });
    revokePrivilegesOn(name);
  }

  /** A later database of the same name must not get the privileges on a dropped one. */
  private void revokePrivilegesOn(String name) {
    RoleLocks.Request request = RoleLocks.Request.of(withoutPrivilegesOn(name));
    RoleLocks.Owner dropper = ownerBesideSessions(name);
    roleLocks.take(dropper, request, LockWait.SLEEPING);
    try {
      share(name, withoutPrivilegesOn(name)); // The roles may have changed during the wait.
    } finally {
      roleLocks.release(dropper, request);
    }
  }

  private List<CatalogChange> withoutPrivilegesOn(String name) {
    return main.engine().catalog().access().roles().stream()
        .filter(role -> !role.traits().without(name).equals(role.traits()))
        .<CatalogChange>map(
            role -> new CatalogChange.PutRole(role.with(role.traits().without(name))))
        .toList();
  }

  @Override
  public @Nullable RoleLock lockRoles(
      String database, long sessionId, List<CatalogChange> changes, LockWait wait) {
    RoleLocks.Request request = RoleLocks.Request.of(changes);
    if (request.isEmpty()) {
      return null;
    }
    RoleLocks.Owner owner = new RoleLocks.Owner(database, sessionId);
    roleLocks.take(owner, request, wait);
    try {
      requireDroppable(database, changes);
    } catch (RuntimeException | Error failure) {
      roleLocks.release(owner, request);
      throw failure;
    }
    return new RoleLock() {
      @Override
      public void share() {
        DatabaseGroup.this.share(database, SharedRoles.ofRoles(changes));
      }

      @Override
      public void release() {
        roleLocks.release(owner, request);
      }
    };
  }

  @Override
  public void change(String name, List<CatalogChange> changes) {
    var unused =
        locked(() -> {
          if (names().contains(name)) {
            SharedRoles.repeat(List.of(get(name)), changes);
          }
          return name;
        });
  }

  private void requireDroppable(String source, List<CatalogChange> changes) {
    for (CatalogChange change : changes) {
      if (change instanceof CatalogChange.DropRole drop) {
        names().stream()
            .filter(name -> !name.equals(source))
            .forEach(name -> SharedRoles.requireDroppable(get(name), drop));
      }
    }
  }

  /** A database that is not open adopts the roles of the main one when it is opened. */
  private void share(String source, List<CatalogChange> changes) {
    // While the lock is held, the first other database may be in the making.
    if (!changes.isEmpty() && (lock.isLocked() || !others.isEmpty())) {
      var unused =
          locked(() -> {
            SharedRoles.repeat(
                Stream.concat(Stream.of(main), open.values().stream().map(Open::database))
                    .filter(database -> !database.name().equals(source))
                    .toList(),
                changes);
            return source;
          });
    }
  }

  @Override
  public void rotateEncryptionKeys(String database) {
    StorageEngine own = get(database).engine();
    String location = masterKeys(own);
    var unused =
        locked(() -> {
          List<StorageEngine> outdated =
              names().stream()
                  .map(name -> get(name).engine())
                  .filter(engine -> masterKeys(engine).equals(location))
                  .filter(StorageEngine::hasOlderMasterKey)
                  .toList();
          // With nothing to do, the session's own engine raises the reason.
          (outdated.isEmpty() ? List.of(own) : outdated)
              .forEach(StorageEngine::rotateEncryptionKey);
          return outdated;
        });
  }

  /** Closes all databases but the main one. */
  public void close() {
    Map<String, Open> last =
        locked(() -> {
          closed = true;
          return Map.copyOf(open);
        });
    open.clear();
    last.forEach(this::stop);
  }
}
