package io.phenixdb.executor.session.group;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.UsedRoles;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.ServerRoles;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.runtime.json.JsonEnvelope;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one place where the roles of a server are. Statements of all databases read them from here.
 * Thread-safe.
 *
 * <p>The place is the catalog of the main database. A transaction of another database borrows the
 * roles before it changes them, so that its one commit covers its roles and its rows:
 *
 * <ol>
 *   <li>That database stores the roles as they are, durably.
 *   <li>{@code ROLES.json} names it. From then on its catalog is the place, also after a crash.
 *   <li>The transaction commits or rolls back.
 *   <li>The main database stores the roles, and the file is deleted. If that fails, the roles stay
 *       where they are.
 * </ol>
 *
 * <p>The roles that any other database has stored are for its backups and its log. No decision of
 * the server depends on them.
 */
final class RoleHome {
  private static final Logger LOGGER = LoggerFactory.getLogger(RoleHome.class);

  private static final JsonEnvelope FORMAT =
      new JsonEnvelope(
          "phenixdb-roles",
          1,
          "loan",
          "delete it to continue without the last change of roles, and check pg_roles");

  private final StorageEngine main;
  private final @Nullable NoteFile<Loan> file;

  /** Guards the numbering of the roles, which never waits for a commit. */
  private final Object numbering = new Object();

  private volatile Place place;
  private volatile ServerRoles latest;
  private volatile boolean shared;

  /** The content of the file. */
  public record Loan(String database) {}

  /**
   * Where the roles are.
   *
   * @param engine null for roles that no database has stored yet
   */
  private record Place(@Nullable StorageEngine engine, Supplier<AccessControl> roles) {
    static Place in(StorageEngine engine) {
      return new Place(engine, () -> engine.storedCatalog().access());
    }
  }

  RoleHome(StorageEngine main) {
    this.main = main;
    this.file =
        main.directory() instanceof Path directory
            ? new NoteFile<>(directory.resolve(DatabaseDirectory.ROLES), FORMAT, Loan.class)
            : null;
    this.place = Place.in(main);
    this.latest = new ServerRoles(1, place.roles().get());
  }

  /** The database that had the roles when the server stopped; null for the main one. */
  @Nullable String borrowerAtStart() {
    return file != null && file.read() instanceof Loan loan ? loan.database() : null;
  }

  /** Takes the roles from the database of {@link #borrowerAtStart}. */
  synchronized void continueIn(StorageEngine borrower) {
    place = Place.in(borrower);
  }

  /** Replaces the roles while the server starts. */
  synchronized void replace(AccessControl roles) {
    place = new Place(null, () -> roles);
  }

  /** Lets a database read the roles from here. So does the main one from then on. */
  void serve(StorageEngine engine) {
    engine.takeRolesFrom(this::current);
    main.takeRolesFrom(this::current);
    shared = true;
  }

  /** Whether the server has had a second database since it started. */
  boolean isShared() {
    return shared;
  }

  /** The newest committed roles. */
  @SuppressWarnings("ReferenceEquality")
  ServerRoles current() {
    ServerRoles known = latest;
    if (known.source() == place.roles().get()) {
      return known;
    }
    synchronized (numbering) {
      AccessControl now = place.roles().get();
      latest = new ServerRoles(latest.number() + (now.hasRolesOf(latest.source()) ? 0 : 1), now);
      return latest;
    }
  }

  /** Whether the roles are in a database. */
  @SuppressWarnings("ReferenceEquality")
  boolean isIn(StorageEngine engine) {
    return place.engine() == engine;
  }

  /** Moves the roles to the database of a transaction that has locked them for a change. */
  @SuppressWarnings("ReferenceEquality")
  synchronized void moveTo(String database, StorageEngine engine) {
    if (isIn(engine)) {
      return;
    }
    bringHome();
    if (engine != main) {
      storeIn(engine);
      engine.sync();
      // If the writing fails, the file may exist all the same, and must be deleted again.
      place = Place.in(engine);
      try {
        if (file != null) {
          file.write(new Loan(database));
        }
      } catch (DatabaseException failure) {
        place = new Place(null, place.roles());
        throw failure;
      }
    }
  }

  /** Moves the roles back to the main database. No transaction may be changing them elsewhere. */
  synchronized void bringHome() {
    if (isIn(main)) {
      return;
    }
    if (place.engine() instanceof StorageEngine borrower) {
      borrower.sync(); // It fails if the outcome of a commit is open until the next start.
    }
    storeIn(main);
    main.sync();
    if (file != null) {
      file.delete();
    }
    place = Place.in(main);
  }

  /** Takes the roles out of a database that has closed to be dropped, if they are there. */
  synchronized void leave(StorageEngine dropped) {
    if (isIn(dropped)) {
      place = new Place(null, place.roles());
    }
    if (place.engine() == null) {
      bringHome();
    }
  }

  /** As {@link #bringHome}, unless the roles are needed where they are. A failure is logged. */
  synchronized void bringHomeUnless(BooleanSupplier needed) {
    try {
      if (main.mayWrite() && !needed.getAsBoolean()) {
        bringHome();
      }
    } catch (DatabaseException e) {
      LOGGER.warn("the main database stores the changed roles later: {}", e.getMessage());
    }
  }

  /** Stores the roles in a database, for its backups and its log. */
  void storeIn(StorageEngine engine) {
    // Most calls have nothing to do, and must not wait for the commit of another database.
    if (isBehind(engine)) {
      synchronized (this) {
        if (isBehind(engine)) {
          AccessControl stored = engine.storedCatalog().access();
          CatalogCommit.run(
              engine, List.of(CatalogChange.SetRoles.between(stored, current().source())));
        }
      }
    }
  }

  private boolean isBehind(StorageEngine engine) {
    return !isIn(engine)
        && engine.mayWrite()
        && !engine.storedCatalog().access().hasRolesOf(current().source());
  }

  /**
   * Prepares a database that has just opened. The roles that it uses and the server lacks, as after
   * a restore, are created without attributes, so that no new role gets their privileges unnoticed.
   * A failure is logged, since a database must open on a full disk.
   */
  void admit(String database, StorageEngine engine) {
    AccessControl roles = current().source();
    List<String> missing =
        UsedRoles.of(engine.storedCatalog()).stream()
            .filter(name -> roles.role(name) == null)
            .toList();
    try {
      if (!missing.isEmpty() && main.mayWrite()) {
        create(missing);
        LOGGER.warn(
            "database {} uses the roles {}, which the server lacked; they are created with NOLOGIN",
            database,
            missing);
      }
      storeIn(engine);
    } catch (DatabaseException e) {
      LOGGER.warn("database {} stores the roles later: {}", database, e.getMessage());
    }
  }

  private synchronized void create(List<String> names) {
    if (place.engine() == null) {
      bringHome();
    }
    CatalogCommit.run(
        Objects.requireNonNull(place.engine()), List.of(new CatalogChange.AddMissingRoles(names)));
  }
}
