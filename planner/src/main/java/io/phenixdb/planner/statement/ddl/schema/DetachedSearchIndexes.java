package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The vector and full-text indexes that a detached partition keeps: its own under their names,
 * those of its partitions, and a copy of each one above it. Immutable.
 */
final class DetachedSearchIndexes {
  private final PartitionedRelation partition;
  private final List<Kept> indexes = new ArrayList<>();

  /**
   * An index of the old table.
   *
   * @param predicate what remains of its predicate
   * @param moves whether the old table loses it
   */
  private record Kept(
      SearchIndexDefinition index, @Nullable IndexPredicate predicate, boolean moves) {
    List<Integer> columns() {
      List<Integer> columns = new ArrayList<>(index.readColumns());
      columns
          .subList(
              columns.size() - IndexPredicate.columns(index.predicate()).size(), columns.size())
          .clear();
      columns.addAll(IndexPredicate.columns(predicate));
      return columns;
    }
  }

  DetachedSearchIndexes(PartitionedRelation partition, Catalog catalog) {
    this.partition = partition;
    PartitionConditions conditions = new PartitionConditions(partition.table());
    Partitioning all = Objects.requireNonNull(partition.table().partitioning());
    List<? extends SearchIndexDefinition> existing =
        SearchIndexDefinition.allOf(partition.table().id(), catalog).toList();
    Map<String, Long> owners = new HashMap<>();
    if (!existing.isEmpty()) {
      all.all()
          .forEach(each -> owners.putIfAbsent(conditions.canonical(each.viewId()), each.viewId()));
    }
    for (SearchIndexDefinition index : existing) {
      long owner = owners.getOrDefault(conditions.conditionOf(index), partition.table().id());
      if (owner == partition.table().id()) {
        indexes.add(new Kept(index, index.predicate(), false));
      } else if (partition.path().stream().anyMatch(each -> each.viewId() == owner)) {
        indexes.add(new Kept(index, null, owner == partition.id()));
      } else if (all.path(owner).stream().anyMatch(each -> each.viewId() == partition.id())) {
        indexes.add(new Kept(index, index.predicate(), true));
      }
    }
  }

  /** Gives the new table the hidden columns that the indexes read. */
  void addColumns(TableDraft draft) {
    for (Kept kept : indexes) {
      for (int ordinal : kept.columns()) {
        ColumnDefinition column = partition.table().columns().get(ordinal);
        if (draft.columns.stream().noneMatch(each -> each.name().equals(column.name()))) {
          draft.columns.add(
              new ColumnDefinition(draft.columns.size(), column.name(), column.type(), true)
                  .generatedAs(column.generationSql())
                  .withCollation(column.collation()));
        }
      }
    }
  }

  /** Creates the indexes on the new table, once the old one has lost those that move. */
  List<CatalogChange> creation(TableDefinition table, DdlScope scope) {
    IntUnaryOperator moved =
        ordinal -> table.columnOrdinal(partition.table().columns().get(ordinal).name());
    Set<String> names = new HashSet<>();
    List<CatalogChange> changes = new ArrayList<>();
    for (Kept kept :
        indexes.stream().sorted(Comparator.comparing(each -> !each.moves())).toList()) {
      String schema = table.name().schema();
      ColumnDefinition first = partition.table().columns().get(kept.columns().getFirst());
      String wanted =
          kept.moves()
              ? kept.index().name().name()
              : Naming.joined(
                  table.name().name(), List.of(first.isHidden() ? "expr" : first.name()), "idx");
      QualifiedName name =
          new QualifiedName(
              schema,
              Naming.free(
                  wanted,
                  each -> scope.isIndex(new QualifiedName(schema, each)) || !names.add(each)));
      IndexPredicate predicate = kept.predicate() == null ? null : kept.predicate().moved(moved);
      changes.add(
          switch (kept.index()) {
            case VectorIndexDefinition index ->
                new CatalogChange.CreateVectorIndex(
                    new VectorIndexDefinition(
                        scope.newId(),
                        name,
                        table.id(),
                        moved.applyAsInt(index.column()),
                        index.includedColumns().stream().map(moved::applyAsInt).toList(),
                        index.method(),
                        index.distance(),
                        index.targetAccuracyPercent(),
                        index.options(),
                        predicate));
            case TextIndexDefinition index ->
                new CatalogChange.CreateTextIndex(
                    new TextIndexDefinition(
                        scope.newId(),
                        name,
                        table.id(),
                        index.columns().stream().map(moved::applyAsInt).toList(),
                        index.language(),
                        index.options(),
                        predicate));
          });
    }
    return changes;
  }
}
