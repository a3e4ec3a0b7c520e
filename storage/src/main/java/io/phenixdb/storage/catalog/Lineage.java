package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a table takes its columns from: the tables that it inherits, or its composite type.
 *
 * @param parentIds ids of the tables that it inherits, in order
 * @param inheritedColumns names of the columns that it has only because a parent has them
 * @param inheritedChecks the same for its checks
 * @param typeId id of the composite type that it is a table of, or 0
 */
public record Lineage(
    List<Long> parentIds,
    List<String> inheritedColumns,
    List<String> inheritedChecks,
    long typeId) {
  /** That of a table which declares everything itself. */
  public static final Lineage NONE = new Lineage(List.of(), List.of(), List.of(), 0);

  public Lineage {
    parentIds = List.copyOf(parentIds);
    inheritedColumns = List.copyOf(inheritedColumns);
    inheritedChecks = List.copyOf(inheritedChecks);
  }

  /** The lineage of any table. */
  public static Lineage of(TableDefinition table) {
    return table.lineage() == null ? NONE : table.lineage();
  }

  /** The same with other parents. */
  public Lineage withParents(List<Long> others) {
    return new Lineage(others, inheritedColumns, inheritedChecks, typeId);
  }

  /** The same with another type, or with none for 0. */
  public Lineage withType(long other) {
    return new Lineage(parentIds, inheritedColumns, inheritedChecks, other);
  }

  /** The same with a column as one that is only inherited, or as one of the table's own. */
  public Lineage withColumn(String name, boolean inherited) {
    return new Lineage(parentIds, with(inheritedColumns, name, inherited), inheritedChecks, typeId);
  }

  /** The same for a check. */
  public Lineage withCheck(String name, boolean inherited) {
    return new Lineage(parentIds, inheritedColumns, with(inheritedChecks, name, inherited), typeId);
  }

  private static List<String> with(List<String> names, String name, boolean present) {
    return Stream.concat(
            names.stream().filter(other -> !other.equals(name)),
            present ? Stream.of(name) : Stream.empty())
        .toList();
  }
}
