package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A partition as the table that clients take it for. Immutable.
 *
 * <p>A table with an INTERVAL has rows outside of its partitions, so it is a plain table to
 * clients, and its partitions are views.
 *
 * @param whole the table that stores its rows
 * @param path the partitions from the top down to this one
 */
record PartitionTable(TableDefinition whole, ViewDefinition view, List<Partition> path) {
  /** The partition with an id, or null. */
  static @Nullable PartitionTable of(Catalog catalog, long id) {
    return catalog.partitioned(id) instanceof TableDefinition whole
            && level(whole) instanceof Partitioning top
            && catalog.view(id) instanceof ViewDefinition view
        ? new PartitionTable(whole, view, top.path(id))
        : null;
  }

  /** The partitions of a table if clients take it for a partitioned one, else null. */
  static @Nullable Partitioning level(TableDefinition table) {
    return table.partitioning() instanceof Partitioning level && level.isComplete() ? level : null;
  }

  long id() {
    return view.id();
  }

  /** The id of the table or partition directly above it. */
  long parentId() {
    return path.size() == 1 ? whole.id() : path.get(path.size() - 2).viewId();
  }

  /** The level that it is a partition of. */
  Partitioning level() {
    return Objects.requireNonNull(
        path.size() == 1 ? whole.partitioning() : path.get(path.size() - 2).partitioning());
  }

  /** Its columns, foreign keys and checks. Its keys are known by their indexes. */
  TableDefinition definition(Catalog catalog) {
    PartitionedRelation relation = new PartitionedRelation(whole, view);
    Map<String, String> comments = new HashMap<>();
    catalog.commentsOf(id()).forEach(comment -> comments.put(comment.name(), comment.text()));
    TableDraft draft = new TableDraft(id(), view.name());
    for (ColumnDefinition column : relation.columns()) {
      draft.columns.add(
          column
              .withNullable(relation.isNullable(column))
              .withComment(comments.get(column.name())));
    }
    List<Integer> ids = draft.columns.stream().map(ColumnDefinition::id).toList();
    for (ForeignKeyDefinition key : whole.foreignKeys()) {
      draft.foreignKeys.add(
          key.withColumns(
              key.columns().stream().map(at -> ids.indexOf(whole.columns().get(at).id())).toList(),
              key.referencedColumns()));
    }
    draft.checks.addAll(relation.checks());
    draft.partitioning = path.getLast().partitioning();
    draft.comment = comments.get("");
    return draft.definition();
  }
}
