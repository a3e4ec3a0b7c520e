package io.phenixdb.executor.session.group;

import io.phenixdb.executor.session.Database;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Keeps the roles of a database equal to those of the main one. Stateless. */
final class SharedRoles {
  private static final int MAX_RUNS = 10;

  private SharedRoles() {}

  /**
   * Gives a database the roles of the main one. A role that only it has, and still needs, loses all
   * its attributes.
   */
  static void adopt(StorageEngine engine, AccessControl main) {
    Catalog catalog = engine.catalog();
    List<CatalogChange> changes = new ArrayList<>();
    // Superusers come first, and memberships when all roles exist.
    main.roles().stream()
        .filter(role -> !role.equals(catalog.access().role(role.name())))
        .sorted(Comparator.comparing((RoleDefinition role) -> !role.superuser()))
        .forEach(role -> changes.add(new CatalogChange.PutRole(role.withMemberships(List.of()))));
    main.roles().stream()
        .filter(
            role -> !role.memberOf().isEmpty() && !role.equals(catalog.access().role(role.name())))
        .forEach(role -> changes.add(new CatalogChange.PutRole(role)));
    commit(engine, changes);
    for (RoleDefinition role : catalog.access().roles()) {
      if (main.role(role.name()) == null) {
        try {
          var _ = engine.catalog().access().withoutRole(role.name()); // Raises 2BP01 for any owner.
          commit(engine, List.of(new CatalogChange.DropRole(role.name())));
        } catch (DatabaseException needed) {
          if (needed.state() != SqlState.DEPENDENT_OBJECTS_STILL_EXIST) {
            throw needed;
          }
          commit(engine, List.of(new CatalogChange.PutRole(RoleDefinition.plain(role.name()))));
        }
      }
    }
  }

  /** Those of some changes that all databases share. */
  static List<CatalogChange> ofRoles(List<CatalogChange> changes) {
    return changes.stream()
        .filter(
            each -> each instanceof CatalogChange.PutRole || each instanceof CatalogChange.DropRole)
        .toList();
  }

  /** Raises 2BP01 if a database needs a role. */
  static void requireDroppable(Database database, CatalogChange.DropRole drop) {
    Catalog catalog = database.engine().catalog();
    try {
      if (applies(drop, catalog)) {
        var _ = catalog.access().withoutRole(drop.name()); // Raises 2BP01 for any owner.
        var _ = catalog.after(List.of(drop));
      }
    } catch (DatabaseException needed) {
      throw new DatabaseException(
          needed.state(), "in database " + database.name() + ": " + needed.getMessage(), needed);
    }
  }

  /** A role that is created and dropped in one transaction may be unknown to a database. */
  private static boolean applies(CatalogChange change, Catalog catalog) {
    return !(change instanceof CatalogChange.DropRole drop)
        || catalog.access().role(drop.name()) != null;
  }

  /**
   * Repeats committed changes in some databases. One that fails does not keep them from the others.
   *
   * @throws DatabaseException 08007, since any other SQLSTATE says that nothing was committed
   */
  static void repeat(List<Database> databases, List<CatalogChange> changes) {
    DatabaseException first = null;
    for (Database database : databases) {
      try {
        commit(database.engine(), changes);
      } catch (DatabaseException failure) {
        if (first == null) {
          first =
              new DatabaseException(
                  SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
                  "the transaction is committed, but database %s lacks its changes of roles or privileges (%s); restart the server, and check pg_roles"
                      .formatted(database.name(), failure.getMessage()),
                  failure);
        }
      }
    }
    if (first != null) {
      throw first;
    }
  }

  /** Makes changes in a transaction of their own. */
  static void commit(StorageEngine engine, List<CatalogChange> changes) {
    for (int run = 1; !changes.isEmpty(); run++) {
      try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
        for (CatalogChange change : changes) {
          if (applies(change, transaction.catalog())) {
            transaction.change(change);
          }
        }
        transaction.commit();
        return;
      } catch (DatabaseException failure) {
        if (run == MAX_RUNS || failure.state() != SqlState.SERIALIZATION_FAILURE) {
          throw failure;
        }
      }
    }
  }
}
