package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assigns the indexes of a partitioned table to it and to its partitions. Stateless. */
final class PartitionIndexes {
  private PartitionIndexes() {}

  /** The stored indexes of a table, by the ids of the relations that they were created on. */
  static Map<Long, List<TableIndex>> byOwner(TableDefinition table, List<TableIndex> stored) {
    Map<String, Long> owners = new HashMap<>();
    List<String> conditions =
        stored.stream().flatMap(index -> Stream.ofNullable(index.condition())).toList();
    if (!conditions.isEmpty() && PartitionTable.level(table) instanceof Partitioning top) {
      PartitionConditions bounds = new PartitionConditions(table);
      top.all()
          .filter(each -> conditions.stream().anyMatch(sql -> PartitionTexts.mayBound(sql, each)))
          .forEach(each -> owners.put(bounds.canonical(each.viewId()), each.viewId()));
    }
    return stored.stream()
        .collect(
            Collectors.groupingBy(index ->
                owners.isEmpty() ? table.id() : owners.getOrDefault(condition(index), table.id())));
  }

  private static String condition(TableIndex index) {
    SearchIndexDefinition search = index.vector() != null ? index.vector() : index.text();
    return index.condition() == null
        ? ""
        : search == null
            ? index.condition()
            : String.valueOf(new PartitionConditions(index.table()).conditionOf(search));
  }

  /**
   * The indexes of a partition: one for each of the relation above it, and its own. As in
   * PostgreSQL, one of its own stands for an inherited one that is like it.
   */
  static List<TableIndex> of(
      PartitionTable partition,
      TableDefinition table,
      List<TableIndex> above,
      List<TableIndex> stored) {
    List<TableIndex> own = new ArrayList<>(stored);
    Set<String> names = new HashSet<>();
    Stream.concat(above.stream(), own.stream()).forEach(index -> names.add(index.name().name()));
    ToLongFunction<String> oids = NamedIds.inheritedBy(partition.id());
    List<TableIndex> all = new ArrayList<>();
    for (TableIndex parent : above) {
      if (own.stream().filter(index -> isLike(index, parent)).findFirst().orElse(null)
          instanceof TableIndex twin) {
        own.remove(twin);
        all.add(
            parent.on(
                table, twin.oid(), twin.name(), parent.condition(), parent.kind(), parent.oid()));
      } else {
        String name =
            InheritedIndexes.name(
                table.name().name(),
                InheritedIndexes.words(parent.columns(), parent.text()),
                suffix(parent.kind()),
                each -> !names.add(each));
        all.add(
            parent.on(
                table,
                oids.applyAsLong(name),
                new QualifiedName(table.name().schema(), name),
                parent.condition(),
                parent.kind(),
                parent.oid()));
      }
    }
    own.forEach(
        index -> all.add(index.on(table, index.oid(), index.name(), null, kind(index, table), 0)));
    return all;
  }

  private static boolean isLike(TableIndex own, TableIndex parent) {
    return parent.condition() == null
        && parent.constraint() == null
        && own.unique() == parent.unique()
        && own.nullsNotDistinct() == parent.nullsNotDistinct()
        && own.options().equals(parent.options())
        && own.parameters().equals(parent.parameters())
        && DefinitionTexts.method(own).equals(DefinitionTexts.method(parent))
        && (own.vector() == null
            || DefinitionTexts.operatorClass(own).equals(DefinitionTexts.operatorClass(parent)))
        && (own.text() == null
            || (parent.text() != null && own.text().language().equals(parent.text().language())))
        && titles(own).equals(titles(parent));
  }

  private static List<String> titles(TableIndex index) {
    return index.columns().stream().map(ColumnDefinition::title).toList();
  }

  private static String suffix(char kind) {
    return switch (kind) {
      case TableConstraint.PRIMARY_KEY -> "pkey";
      case TableConstraint.UNIQUE -> "key";
      case TableConstraint.EXCLUSION -> "excl";
      default -> "idx";
    };
  }

  /** A key of one partition is stored as a unique index, so only its name tells that it is one. */
  private static char kind(TableIndex index, TableDefinition table) {
    String name = index.name().name();
    if (!index.unique() || index.keys().stream().anyMatch(ColumnDefinition::isHidden)) {
      return TableIndex.PLAIN;
    }
    if (name.equals(table.name().name() + "_pkey")
        && index.keys().stream()
            .noneMatch(key -> table.columns().get(table.ordinalOf(key.id())).nullable())) {
      return TableConstraint.PRIMARY_KEY;
    }
    return name.endsWith("_key")
            && InheritedIndexes.isGenerated(
                name, table.name().name(), InheritedIndexes.words(index.keys(), null))
        ? TableConstraint.UNIQUE
        : TableIndex.PLAIN;
  }
}
