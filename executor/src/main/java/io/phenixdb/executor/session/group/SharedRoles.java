package io.phenixdb.executor.session.group;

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

  /** Makes changes in a transaction of their own. */
  static void commit(StorageEngine engine, List<CatalogChange> changes) {
    for (int run = 1; !changes.isEmpty(); run++) {
      try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
        changes.forEach(transaction::change);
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
