package io.phenixdb.storage.catalog;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The inheritance between the tables of a catalog. */
public record Inheritance(Catalog catalog) {

  /** The tables that a table inherits directly. */
  public List<TableDefinition> parents(TableDefinition table) {
    return Lineage.of(table).parentIds().stream()
        .flatMap(id -> Stream.ofNullable(catalog.table(id)))
        .toList();
  }

  /** The tables that inherit a table directly, the oldest first. */
  public List<TableDefinition> children(TableDefinition table) {
    List<TableDefinition> children = new ArrayList<>(catalog.heirsOf(table.id()));
    children.sort(Comparator.comparingLong(TableDefinition::id));
    return children;
  }

  /** A table and all that inherit it, each once, level by level. */
  public List<TableDefinition> family(TableDefinition table) {
    List<TableDefinition> all = new ArrayList<>(List.of(table));
    for (int i = 0; i < all.size(); i++) {
      children(all.get(i)).stream()
          .filter(child -> all.stream().noneMatch(known -> known.id() == child.id()))
          .toList()
          .forEach(all::add);
    }
    return all;
  }

  /** The {@link #family} without the table itself. */
  public List<TableDefinition> descendants(TableDefinition table) {
    return family(table).stream().skip(1).toList();
  }

  /** The parents from which a table has a column. */
  public List<TableDefinition> givingColumn(TableDefinition table, String column) {
    return parents(table).stream().filter(parent -> parent.columnOrdinal(column) >= 0).toList();
  }

  /** The parents from which a table has a check. */
  public List<TableDefinition> givingCheck(TableDefinition table, String check) {
    return parents(table).stream()
        .filter(parent -> parent.check(check) instanceof CheckDefinition own && !own.noInherit())
        .toList();
  }

  /** Refuses (0A000) the features that do not work for the tables of an inheritance hierarchy. */
  static void requireSupported(CatalogEditor catalog, TableDefinition table) {
    long id = table.id();
    if (Lineage.of(table).parentIds().isEmpty()
        && catalog.tables.linked(Link.Kind.PARENT, id).isEmpty()) {
      return;
    }
    refuse(table.partitioning() != null, "have partitions");
    refuse(table.versioning() != null || table.validTime() != null, "have history or a period");
    refuse(table.query() != null, "be a materialized view");
    refuse(catalog.rowPolicies.security(id).enabled(), "have row level security");
    refuse(
        !catalog.tables.linked(Link.Kind.SOURCE, id).isEmpty(),
        "be read by a continuous aggregate");
    refuse(
        catalog.graphs.ofTable(id).stream()
            .anyMatch(graph ->
                !graph.unindexed()
                    || graph.elementTables().stream()
                        .anyMatch(each -> each.tableId() == id && each.keyColumns().isEmpty())),
        "be in a property graph that was created before the inheritance");
  }

  private static void refuse(boolean violated, String what) {
    if (violated) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "a table that inherits or is inherited cannot " + what);
    }
  }

  /**
   * What SQL writes before a table's name for the rows that it stores: {@code ONLY} and a blank if
   * others inherit it. Elsewhere that word would leave out the partitions.
   */
  public String only(TableDefinition table) {
    return children(table).isEmpty() ? "" : "ONLY ";
  }
}
