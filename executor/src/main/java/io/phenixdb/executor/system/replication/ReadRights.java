package io.phenixdb.executor.system.replication;

import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.engine.PublishedTable;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashSet;
import java.util.Set;

/** Checks that a role may read all rows of published tables. Confined to one thread. */
final class ReadRights {
  private final Catalog catalog;
  private final AccessControl access;
  private final String user;

  /** The ids of the existing tables that have passed the check. */
  private final Set<Long> allowed = new HashSet<>();

  ReadRights(Catalog catalog, String user) {
    this.catalog = catalog;
    this.access = catalog.access();
    this.user = user;
  }

  /** Raises 42501 if the role lacks SELECT on a table, or if row security applies to it. */
  void require(PublishedTable published) {
    TableDefinition then = published.shape().table();
    if (allowed.contains(then.id()) || access.isSuperuser(user)) {
      return;
    }
    TableDefinition now = catalog.table(then.id());
    if (now == null ? !mayReadDropped(published) : !mayRead(now)) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "user %s may not read all rows of the published table %s; it needs SELECT, and BYPASSRLS if the table has row security"
              .formatted(user, (now == null ? then : now).name()));
    }
    if (now != null) {
      allowed.add(now.id());
    }
  }

  private boolean mayRead(TableDefinition table) {
    return access.has(user, Privilege.USAGE, SecuredObject.schema(table.name().schema()))
        && access.has(
            user, Privilege.SELECT, SecuredObject.of(SecuredObject.Kind.TABLE, table.id()))
        && !RowConditions.bind(user, table, catalog);
  }

  /** A dropped table has no privileges any more, so those at the commit count. */
  private boolean mayReadDropped(PublishedTable table) {
    String schema = table.shape().table().name().schema();
    Set<String> roles = access.withInherited(user);
    return (!table.rowSecurity() || access.optionsOf(user).bypassRls())
        && (access.actsAs(user, PredefinedRole.READ_ALL_DATA)
            || (access.has(user, Privilege.USAGE, SecuredObject.schema(schema))
                && table.readers().stream()
                    .anyMatch(role -> role.equals(AccessControl.PUBLIC) || roles.contains(role))));
  }
}
