package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;

/** Validates the keys and indexes of a catalog change before the change is logged. */
record CatalogChecks(TransactionSystem system) {
  private static final int DATABASE_PRIVILEGES_REVISION = 6;
  private static final int REPLICATION_REVISION = 6;
  private static final int AGGREGATE_RETENTION_REVISION = 6;

  void check(CatalogChange change, CatalogVersion after) {
    switch (change) {
      case CatalogChange.AlterTable alter -> {
        checkKeyColumns(alter.table());
        checkRetention(alter.table());
      }
      case CatalogChange.CreateVectorIndex create -> {
        TableDefinition table = Objects.requireNonNull(after.table(create.index().tableId()));
        system.factory().create(create.index(), table).close();
      }
      case CatalogChange.CreateTextIndex create -> {
        TableDefinition table = Objects.requireNonNull(after.table(create.index().tableId()));
        system.factory().create(create.index(), table).close();
      }
      case CatalogChange.CreateGraph create -> {
        if (!create.graph().unindexed()) {
          system.factory().create(create.graph(), after).close();
        }
      }
      case CatalogChange.CreateSchema _, CatalogChange.CreatePreparedTable _ -> {}
      case CatalogChange.Bind _, CatalogChange.SetMigration _ -> {}
      case CatalogChange.DropSchema ignored -> {}
      case CatalogChange.CreateTable create -> checkKeyColumns(create.table());
      case CatalogChange.DropTable ignored -> {}
      case CatalogChange.CreateView ignored -> {}
      case CatalogChange.DropView ignored -> {}
      case CatalogChange.CreateIndex create when create.index().constraint() != null -> {}
      case CatalogChange.CreateIndex create when create.index().traits().unbuilt() -> {}
      case CatalogChange.CreateIndex create -> {
        TableDefinition table = Objects.requireNonNull(after.table(create.index().tableId()));
        checkKeyColumns(table, create.index().columns());
      }
      case CatalogChange.DropIndex ignored -> {}
      case CatalogChange.CreateSequence ignored -> {}
      case CatalogChange.AlterSequence ignored -> {}
      case CatalogChange.DropSequence ignored -> {}
      case CatalogChange.PutType ignored -> {}
      case CatalogChange.PutFunction ignored -> {}
      case CatalogChange.DropFunction ignored -> {}
      case CatalogChange.PutTrigger ignored -> {}
      case CatalogChange.DropTrigger ignored -> {}
      case CatalogChange.DropType ignored -> {}
      case CatalogChange.DropGraph ignored -> {}
      case CatalogChange.PutRole _, CatalogChange.PutDefaultPrivileges _ -> {}
      case CatalogChange.DropRole _, CatalogChange.SetRoles _, CatalogChange.AddMissingRoles _ -> {}
      case CatalogChange.PutToken _, CatalogChange.DropToken _ -> {}
      case CatalogChange.GrantPrivilege grant -> checkKnown(grant.grant().object());
      case CatalogChange.RevokePrivilege revoke -> checkKnown(revoke.grant().object());
      case CatalogChange.SetOwner ignored -> {}
      case CatalogChange.SetRowSecurity ignored -> {}
      case CatalogChange.PutPolicy ignored -> {}
      case CatalogChange.DropPolicy ignored -> {}
      case CatalogChange.PutTierPolicy ignored -> {}
      case CatalogChange.DropTierPolicy ignored -> {}
      case CatalogChange.CreateTier ignored -> {}
      case CatalogChange.AlterTier ignored -> {}
      case CatalogChange.DropTier ignored -> {}
      case CatalogChange.PutComment ignored -> {}
      case CatalogChange.CreateCollation ignored -> {}
      case CatalogChange.DropCollation ignored -> {}
      case CatalogChange.PutExtension _, CatalogChange.DropExtension _ -> {}
      case CatalogChange.Replicate _ -> {
        if (!system.sequencer().log().isReadWith(REPLICATION_REVISION)) {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "logical replication cannot be set up until all nodes are known to be upgraded");
        }
      }
      case CatalogChange.PutServer ignored -> {}
      case CatalogChange.DropServer ignored -> {}
      case CatalogChange.SetShardMap _,
          CatalogChange.SetShardSetting _,
          CatalogChange.SetDistribution _ -> {}
    }
  }

  /** A node of 0.5.0 would leave the cluster when it reads a privilege on the database. */
  private void checkKnown(SecuredObject object) {
    if (object.kind() == SecuredObject.Kind.DATABASE
        && !system.sequencer().log().isReadWith(DATABASE_PRIVILEGES_REVISION)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "CONNECT and TEMPORARY cannot be granted or revoked until all nodes are known to be upgraded");
    }
  }

  /** A leader of 0.5.0 would delete buckets that are still needed. */
  private void checkRetention(TableDefinition table) {
    if (table.continuous() != null
        && table.retention() != null
        && !system.sequencer().log().isReadWith(AGGREGATE_RETENTION_REVISION)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a continuous aggregate cannot have a DELETE rule until all nodes are known to be upgraded");
    }
  }

  private static void checkKeyColumns(TableDefinition table) {
    table.keys().forEach(key -> checkKeyColumns(table, key.columns()));
    table.foreignKeys().forEach(key -> checkKeyColumns(table, key.columns()));
  }

  private static void checkKeyColumns(TableDefinition table, List<Integer> ordinals) {
    for (int ordinal : ordinals) {
      ColumnDefinition column = table.columns().get(ordinal);
      switch (column.type().layout()) {
        case LONG, DOUBLE, BYTES, ARRAY -> {}
        case VECTOR ->
            throw new DatabaseException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "column "
                    + column.name()
                    + " of type "
                    + column.type()
                    + " cannot be part of a key or an index");
      }
    }
  }
}
