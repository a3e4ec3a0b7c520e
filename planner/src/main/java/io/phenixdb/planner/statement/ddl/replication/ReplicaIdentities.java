package io.phenixdb.planner.statement.ddl.replication;

import io.phenixdb.parser.ddl.alter.SetReplicaIdentity;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ReplicaIdentity;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlIdentifier;

/** Plans the action REPLICA IDENTITY of ALTER TABLE. Stateless. */
public final class ReplicaIdentities {
  private ReplicaIdentities() {}

  /** The change of a table's identity. */
  public static CatalogChange set(
      TableDefinition table, SetReplicaIdentity action, Catalog catalog) {
    ReplicaIdentity identity =
        new ReplicaIdentity(
            table.id(),
            ReplicaIdentity.Kind.valueOf(action.identity),
            action.index == null ? null : action.index.getSimple());
    if (action.index instanceof SqlIdentifier index && identity.keyOf(table) == null) {
      String name = index.getSimple();
      if (!catalog.hasIndex(table, name)
          && catalog.tableOfIndex(new QualifiedName(table.name().schema(), name)) == null) {
        throw StatementErrors.at(
            index,
            SqlState.UNDEFINED_OBJECT,
            "index \"%s\" for table %s does not exist".formatted(name, table.name()));
      }
      throw StatementErrors.at(
          index,
          SqlState.WRONG_OBJECT_TYPE,
          "index \"%s\" cannot identify the rows of table %s".formatted(name, table.name()),
          "use a unique index of NOT NULL columns that is not partial or deferrable");
    }
    return new ReplicationChange.SetIdentity(identity).change();
  }
}
