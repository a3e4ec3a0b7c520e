package io.phenixdb.executor.session.group;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.planner.cache.PlanCache;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.delta.HotShare;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.ServerHome;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes the databases beside a main one, and connects them to the server. Thread-safe.
 */
final class DatabaseOpenings {
  private static final Logger LOGGER = LoggerFactory.getLogger(DatabaseOpenings.class);

  private final Database main;
  private final SessionRegistry sessions;
  private final DatabaseOptions options;
  private final DatabaseGroup.Opener opener;
  private final RoleHome roles;
  private final @Nullable DatabaseFolders folders;

  /**
   * An open database.
   *
   * @param branchPlans what its branches have planned
   */
  record Open(Database database, HotShare memory, PlanCache branchPlans) {}

  DatabaseOpenings(
      Database main,
      SessionRegistry sessions,
      DatabaseOptions options,
      DatabaseGroup.Opener opener,
      RoleHome roles) {
    this.main = main;
    this.sessions = sessions;
    this.options = options;
    this.opener = opener;
    this.roles = roles;
    Path directory = options.storage().directory();
    this.folders = directory == null ? null : new DatabaseFolders(directory.resolve("databases"));
  }

  /** Null in memory. */
  @Nullable DatabaseFolders folders() {
    return folders;
  }

  /** Opens a database that exists. */
  Open open(String name) {
    return open(name, _ -> {});
  }

  /**
   * Opens a database that exists while the server starts.
   *
   * @param first sees the engine while it still has the roles that it stored
   */
  Open open(String name, Consumer<StorageEngine> first) {
    if (folders != null) {
      folders.requireDatabase(name);
    }
    return start(name, DatabaseFiles::open, first, null);
  }

  /** Opens a new database. */
  Open create(
      String name, Function<StorageOptions, StorageEngine> files, @Nullable PlanCache plans) {
    return start(name, files, _ -> {}, plans);
  }

  private Open start(
      String name,
      Function<StorageOptions, StorageEngine> files,
      Consumer<StorageEngine> first,
      @Nullable PlanCache plans) {
    HotShare share =
        options.storage().hotMemory().share() instanceof HotShare ofMain
            ? ofMain.ofAnotherDatabase()
            : new HotShare();
    StorageOptions storage = storageOf(name, share);
    try {
      StorageEngine engine = files.apply(storage);
      connect(name, engine, first);
      DatabaseOptions own = new DatabaseOptions(storage, options.memoryBytes());
      return new Open(opener.over(name, engine, own, plans), share, new PlanCache());
    } catch (RuntimeException | Error failure) {
      share.leave();
      sessions.forgetDatabase(name);
      throw failure;
    }
  }

  private void connect(String name, StorageEngine engine, Consumer<StorageEngine> first) {
    try {
      first.accept(engine);
      roles.serve(engine);
      roles.admit(name, engine);
    } catch (RuntimeException | Error failure) {
      engine.close();
      throw failure;
    }
  }

  private StorageOptions storageOf(String name, HotShare share) {
    StorageOptions own = options.storage();
    return new StorageOptions(
        folders == null ? null : folders.of(name),
        true,
        own.durability(),
        own.groupMillis(),
        own.segmentRows(),
        null,
        own.background(),
        own.clock(),
        OperationOptions.defaults().withEncryptionKey(masterKeys(main.engine())),
        own.hotMemory().sharedBy(share),
        own.readOnly(),
        null,
        new ServerHome(name, main.settings()::ofServer, main.engine().journal().serverAudit()));
  }

  /** Where the master keys of a database are; empty if it is not encrypted. */
  static String masterKeys(StorageEngine engine) {
    return engine.encryption() instanceof EncryptionState state ? state.masterKeys() : "";
  }

  /** Whether a database has files, no session, and not the roles of the server. */
  boolean canClose(Open open) {
    Database database = open.database();
    return folders != null
        && sessions.countOf(database.name()) == 0
        && (options.storage().readOnly() || !roles.isIn(database.engine()));
  }

  /**
   * Closes a database.
   *
   * @param lasts false if its files are about to be deleted
   * @return what is noted about it, or null
   */
  @Nullable ClosedDatabase close(Open open, boolean lasts) {
    Database database = open.database();
    boolean noted = lasts && folders != null && !options.storage().readOnly();
    boolean hasTimedWork = noted && database.hasTimedWork();
    try {
      database.close();
    } finally {
      open.memory().leave();
      sessions.forgetDatabase(database.name());
    }
    if (!noted) {
      return null;
    }
    ClosedDatabase note =
        ClosedDatabase.of(database.engine().catalog(), hasTimedWork, masterKeys(main.engine()));
    try {
      ClosedDatabase.fileIn(Objects.requireNonNull(folders).of(database.name())).write(note);
    } catch (DatabaseException e) {
      LOGGER.warn("the next start opens database {}: {}", database.name(), e.getMessage());
    }
    return note;
  }

  /** What was noted when a database closed; null if that is missing or damaged. */
  @Nullable ClosedDatabase noteOf(String name) {
    try {
      return folders == null ? null : ClosedDatabase.fileIn(folders.of(name)).read();
    } catch (DatabaseException e) {
      LOGGER.warn("{}", e.getMessage());
      return null;
    }
  }
}
