package io.phenixdb.executor.session.group;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.UsedRoles;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Orders the statements that change or use roles in the databases of a server. Thread-safe. */
final class RoleChanges {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final Database main;
  private final RoleHome home;
  private final Collection<OtherDatabase> others;
  private final Runnable onChange;
  private final RoleLocks locks;

  /**
   * No locks yet.
   *
   * @param others a view of the databases beside the main one
   * @param onChange called after each transaction that may have changed roles
   */
  RoleChanges(Database main, RoleHome home, Collection<OtherDatabase> others, Runnable onChange) {
    this.main = main;
    this.home = home;
    this.others = others;
    this.onChange = onChange;
    this.locks = new RoleLocks(home::isShared, PATIENCE);
  }

  /** As {@link Databases#lockRoles}. */
  List<CatalogChange> lock(Databases.RoleUser user, List<CatalogChange> changes) {
    RoleLocks.Request request = RoleLocks.Request.of(changes);
    if (request.isEmpty()) {
      return List.of();
    }
    boolean wasShared = home.isShared();
    RoleLocks.Owner owner = new RoleLocks.Owner(user.database(), user.sessionId());
    locks.take(owner, request, user.lockWait());
    user.atEnd().accept(() -> release(owner, request));
    Catalog catalog = user.transaction().catalog();
    if (home.isShared() && !catalog.changesRoles()) {
      requireCurrent(request, catalog.access(), wasShared);
    }
    changes.forEach(change -> checkElsewhere(change, user.database(), catalog));
    if (!wasShared || catalog.changesRoles()) {
      return List.of();
    }
    AccessControl stored = catalog.stored().access();
    if (request.changed().isEmpty()) {
      List<String> missing =
          request.used().stream()
              .filter(name -> stored.role(name) == null && catalog.access().role(name) != null)
              .toList();
      return missing.isEmpty() ? List.of() : List.of(new CatalogChange.AddMissingRoles(missing));
    }
    home.moveTo(user.database(), user.engine());
    AccessControl roles = home.current().source();
    // The snapshot of the transaction may be older than the roles.
    return stored.hasRolesOf(roles)
        ? List.of()
        : List.of(CatalogChange.SetRoles.between(stored, roles));
  }

  /**
   * Raises 40001, on which the statement runs again, unless the roles are as it has read them.
   *
   * @param wasShared false if the second database came while it took the locks
   */
  private void requireCurrent(RoleLocks.Request request, AccessControl read, boolean wasShared) {
    AccessControl now = home.current().source();
    if (!wasShared
        || request.changed().stream()
            .anyMatch(name -> !Objects.equals(read.role(name), now.role(name)))
        || request.used().stream()
            .anyMatch(name -> read.role(name) != null && now.role(name) == null)) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "another transaction has changed a role that the statement names; run the transaction again");
    }
  }

  private void release(RoleLocks.Owner owner, RoleLocks.Request request) {
    locks.release(owner, request);
    if (!request.changed().isEmpty() && home.isShared()) {
      settle();
      onChange.run();
    }
  }

  /** Brings the roles back to the main database, unless a transaction is changing them. */
  void settle() {
    home.bringHomeUnless(locks::isChanging);
  }

  private void checkElsewhere(CatalogChange change, String database, Catalog catalog) {
    if (change instanceof CatalogChange.DropRole(String role)) {
      elsewhere(
          database,
          other -> other.mayName(role),
          (name, engine) -> {
            if (UsedRoles.of(engine.catalog()).contains(role)) {
              throw new DatabaseException(
                  SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                  "in database %s: role %s cannot be dropped: it owns objects, or privileges, policies or user mappings name it; run REASSIGN OWNED and DROP OWNED there first"
                      .formatted(name, role));
            }
          });
    } else if (change instanceof CatalogChange.PutRole(RoleDefinition role)
        && catalog.access().role(role.name()) == null) {
      elsewhere(
          database,
          other -> other.isKnownToName(role.name()),
          (name, engine) -> forgetTokens(role.name(), name, engine));
    }
  }

  /** A new role must not get the tokens that a dropped one of its name has left in a database. */
  private void forgetTokens(String role, String database, StorageEngine engine) {
    if (!engine.storedCatalog().access().tokensOf(role).isEmpty()) {
      home.storeIn(engine);
      if (!engine.storedCatalog().access().tokensOf(role).isEmpty()) {
        throw new DatabaseException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "the dropped role %s has tokens in database %s; commit the DROP ROLE first"
                .formatted(role, database));
      }
    }
  }

  /** Visits the main database and some others, except one. */
  private void elsewhere(
      String except, Predicate<OtherDatabase> concerned, BiConsumer<String, StorageEngine> visit) {
    if (!except.equals(main.name())) {
      visit.accept(main.name(), main.engine());
    }
    for (OtherDatabase other : others) {
      if (!other.name().equals(except) && concerned.test(other)) {
        other.unlessDropped(engine -> visit.accept(other.name(), engine));
      }
    }
  }

  /** Does the work of CREATE DATABASE while some roles can be neither changed nor dropped. */
  void whileUsing(String database, List<String> roles, Runnable work) {
    whileLocked(database, new RoleLocks.Request(List.of(), roles), work);
  }

  /** A later database of the same name must not get the privileges on a dropped one. */
  void forgetDatabase(String database) {
    RoleLocks.Request request = RoleLocks.Request.of(withoutPrivilegesOn(database));
    if (!request.isEmpty()) {
      whileLocked(
          database,
          request,
          () -> {
            home.bringHome();
            // The roles may have changed during the wait.
            CatalogCommit.run(main.engine(), withoutPrivilegesOn(database));
          });
    }
  }

  private List<CatalogChange> withoutPrivilegesOn(String database) {
    return home.current().source().roles().stream()
        .filter(role -> !role.traits().without(database).equals(role.traits()))
        .<CatalogChange>map(
            role -> new CatalogChange.PutRole(role.with(role.traits().without(database))))
        .toList();
  }

  private void whileLocked(String database, RoleLocks.Request request, Runnable work) {
    RoleLocks.Owner owner = new RoleLocks.Owner(database, -1); // No session has a negative id.
    locks.take(owner, request, LockWait.SLEEPING);
    try {
      work.run();
    } finally {
      release(owner, request);
    }
  }
}
