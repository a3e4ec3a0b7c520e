package io.phenixdb.storage.catalog;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The inheritance between the tables of a catalog. Each question is linear in the tables. */
public record Inheritance(Catalog catalog) {

  /** The tables that a table inherits directly. */
  public List<TableDefinition> parents(TableDefinition table) {
    return Lineage.of(table).parentIds().stream()
        .flatMap(id -> Stream.ofNullable(catalog.table(id)))
        .toList();
  }

  /** The tables that inherit a table directly, the oldest first. */
  public List<TableDefinition> children(TableDefinition table) {
    List<TableDefinition> children = new ArrayList<>();
    for (TableDefinition other : catalog.tables().values()) {
      if (other.lineage() != null && other.lineage().parentIds().contains(table.id())) {
        children.add(other);
      }
    }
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
  static void requireSupported(CatalogEditor catalog) {
    Set<Long> members = new HashSet<>();
    for (TableDefinition table : catalog.tables.values()) {
      if (table.lineage() != null && !table.lineage().parentIds().isEmpty()) {
        members.add(table.id());
        members.addAll(table.lineage().parentIds());
      }
    }
    if (members.isEmpty()) {
      return;
    }
    for (TableDefinition table : catalog.tables.values()) {
      boolean member = members.contains(table.id());
      refuse(member && table.partitioning() != null, "have partitions");
      refuse(
          member && (table.versioning() != null || table.validTime() != null),
          "have history or a period");
      refuse(member && table.query() != null, "be a materialized view");
      refuse(
          member && catalog.rowPolicies.security(table.id()).enabled(), "have row level security");
      refuse(
          table.continuous() != null
              && table.continuous().sources().stream()
                  .anyMatch(source -> members.contains(source.tableId())),
          "be read by a continuous aggregate");
    }
    for (PropertyGraphDefinition graph : catalog.graphs.values()) {
      refuse(
          graph.vertexTables().stream().anyMatch(each -> members.contains(each.tableId()))
              || graph.edgeTables().stream().anyMatch(each -> members.contains(each.tableId())),
          "be in a property graph");
    }
  }

  private static void refuse(boolean violated, String what) {
    if (violated) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "a table that inherits or is inherited cannot " + what);
    }
  }
}
