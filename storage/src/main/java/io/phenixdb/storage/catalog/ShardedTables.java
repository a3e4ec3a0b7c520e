package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Keeps the distributions of a catalog consistent with its tables. Stateless. */
final class ShardedTables {
  private ShardedTables() {}

  static void set(CatalogEditor catalog, TableDefinition table, Distribution distribution) {
    if (!catalog.sharding.hasShards()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "table %s cannot be distributed: the database has no shards; run ALTER DATABASE ADD SHARDS first"
              .formatted(table.name()));
    }
    if (table.isForeign()) {
      throw unsupported("foreign table " + table.name() + " cannot be distributed");
    }
    if (table.primaryKey() == null && !distribution.isPartitioned()) {
      throw unsupported(
          "replicated table " + table.name() + " needs a primary key that is not deferrable");
    }
    if (catalog.sharding.of(table.id()) instanceof Distribution before
        && before.isPartitioned() != distribution.isPartitioned()) {
      throw unsupported(
          "table %s cannot change between REPLICATED and a distribution key; copy it with CREATE TABLE AS"
              .formatted(table.name()));
    }
    catalog.sharding = catalog.sharding.with(distribution);
  }

  /**
   * Follows a change of a table. If a column of the distribution key is replaced, the column with
   * its name takes over. If there is none, the table gets the default key.
   */
  static void alter(CatalogEditor catalog, TableDefinition before, TableDefinition after) {
    Distribution old = catalog.sharding.of(before.id());
    if (old == null || old.columnIds().stream().allMatch(id -> keepsHash(before, after, id))) {
      return;
    }
    List<Integer> columnIds = new ArrayList<>();
    for (int ordinal : old.ordinals(before)) {
      ColumnDefinition column = before.columns().get(ordinal);
      int kept = after.ordinalOf(column.id());
      int successor = kept >= 0 ? kept : after.columnOrdinal(column.name());
      if (successor >= 0 && old.kind().accepts(after.columns().get(successor))) {
        columnIds.add(after.columns().get(successor).id());
      }
    }
    Distribution changed =
        columnIds.isEmpty()
            ? Distribution.byDefault(after)
            : Distribution.of(after.id(), old.kind(), columnIds);
    catalog.sharding = catalog.sharding.with(changed.movingFor("the distribution key was altered"));
  }

  private static boolean keepsHash(TableDefinition before, TableDefinition after, int columnId) {
    int ordinal = after.ordinalOf(columnId);
    if (ordinal < 0) {
      return false;
    }
    DataType was = before.columns().get(before.ordinalOf(columnId)).type();
    DataType is = after.columns().get(ordinal).type();
    return was.layout() == Layout.LONG
        || was.equals(is)
        || (was.kind() == TypeKind.VARCHAR
            && is.kind() == TypeKind.VARCHAR
            && was.extension() == is.extension());
  }

  /** Raises 0A000 for what a distributed table cannot be part of. */
  static void requireSupported(CatalogEditor catalog, TableDefinition table) {
    if (table.versioning() instanceof SystemVersioning time
        && catalog.sharding.of(table.id()) instanceof Distribution distribution
        && !Collections.disjoint(
            distribution.columnIds(), List.of(time.startColumnId(), time.endColumnId()))) {
      throw unsupported(
          "the system time of table " + table.name() + " cannot be in its distribution key");
    }
  }

  private static DatabaseException unsupported(String message) {
    return new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, message);
  }
}
