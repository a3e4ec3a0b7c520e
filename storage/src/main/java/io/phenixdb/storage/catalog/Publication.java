package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;

/**
 * A set of tables whose changes logical replication sends. Immutable.
 *
 * @param tableIds empty if it is for all tables
 * @param actions the kinds of changes that it publishes
 * @param viaRoot the option {@code publish_via_partition_root}, as it was given
 */
public record Publication(
    long id,
    String name,
    boolean allTables,
    List<Long> tableIds,
    List<Action> actions,
    boolean viaRoot) {
  /** A kind of change. */
  public enum Action {
    INSERT,
    UPDATE,
    DELETE,
    TRUNCATE
  }

  public Publication {
    tableIds = List.copyOf(tableIds);
    actions = List.copyOf(actions);
  }

  /** Whether a table can be published: it is permanent, local, and no materialized view. */
  public static boolean canHave(TableDefinition table) {
    return table.query() == null
        && !table.isForeign()
        && !table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX);
  }

  /** Whether it publishes a table. */
  public boolean has(TableDefinition table) {
    return allTables ? canHave(table) : tableIds.contains(table.id());
  }

  /** The tables that it publishes. */
  public List<TableDefinition> tables(Catalog catalog) {
    return allTables
        ? catalog.tables().values().stream().filter(Publication::canHave).toList()
        : tableIds.stream().map(table -> requireNonNull(catalog.table(table))).toList();
  }

  /** The publication with other tables. */
  public Publication withTables(List<Long> others) {
    return new Publication(id, name, allTables, others, actions, viaRoot);
  }

  /** The publication as an object with an owner. */
  public SecuredObject secured() {
    return SecuredObject.of(SecuredObject.Kind.PUBLICATION, id);
  }
}
