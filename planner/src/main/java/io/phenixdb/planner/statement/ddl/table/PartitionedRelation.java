package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * A table, or one of its partitions, as a statement names it. Immutable.
 *
 * @param view that of the partition; null for the table itself
 */
public record PartitionedRelation(TableDefinition table, @Nullable ViewDefinition view) {

  /** The partition of a name, or null. */
  public static @Nullable PartitionedRelation partition(SqlIdentifier name, DdlScope scope) {
    ViewDefinition view =
        scope.names().findTable(name) == null
            ? scope.names().find(name, scope.catalog()::view)
            : null;
    TableDefinition table = view == null ? null : scope.catalog().partitioned(view.id());
    return table == null ? null : new PartitionedRelation(table, view);
  }

  /** The table or partition of a name; 42P01 for anything else. */
  public static PartitionedRelation of(SqlIdentifier name, DdlScope scope) {
    PartitionedRelation partition = partition(name, scope);
    return partition == null ? new PartitionedRelation(scope.names().table(name), null) : partition;
  }

  /** The id of the table or of the partition's view. */
  public long id() {
    return view == null ? table.id() : view.id();
  }

  /** The name of the table or of the partition. */
  public QualifiedName name() {
    return view == null ? table.name() : view.name();
  }

  /** The partitions from the top down to this one; empty for the table. */
  public List<Partition> path() {
    return table.partitioning() == null ? List.of() : table.partitioning().path(id());
  }

  /** Its own partitions, or null. */
  public @Nullable Partitioning partitioning() {
    return view == null ? table.partitioning() : path().getLast().partitioning();
  }

  /** The columns that it shows, in order. */
  public List<ColumnDefinition> columns() {
    return table.visibleColumns(id());
  }

  /** The checks that hold for its rows. */
  public List<CheckDefinition> checks() {
    return Stream.concat(
            table.checks().stream(), path().stream().flatMap(each -> each.checks().stream()))
        .map(check -> check.inPartition(id()))
        .toList();
  }

  /** Whether a column takes NULL in its rows. */
  public boolean isNullable(ColumnDefinition column) {
    return column.nullable()
        && path().stream().noneMatch(each -> each.notNull().contains(column.id()));
  }

  /** What is true for its rows alone. */
  public SqlNode condition(Catalog catalog) {
    return view == null
        ? Trees.truth(true)
        : new PartitionConditions(table).rowsOf(view.id(), catalog);
  }

  /** The table after this has got other partitions. */
  public TableDefinition with(Partitioning partitioning) {
    return view == null ? withAll(table, partitioning) : with(path().getLast().with(partitioning));
  }

  /** The table with another state of one of its partitions. */
  public TableDefinition with(Partition changed) {
    return withAll(
        table, Objects.requireNonNull(table.partitioning()).replace(changed.viewId(), changed));
  }

  /** A table with another tree of partitions. */
  public static TableDefinition withAll(TableDefinition table, Partitioning partitioning) {
    TableDraft draft = new TableDraft(table);
    draft.partitioning = partitioning;
    return draft.definition();
  }

  /** Whether an index of the table was created for this partition or for one above it. */
  boolean inherits(IndexDefinition index) {
    return path().stream()
        .anyMatch(each -> new PartitionConditions(table).isOf(index, each.viewId()));
  }

  /** Whether an index of the table was created for any of its partitions. */
  public boolean isOfAnyPartition(IndexDefinition index) {
    return table.partitioning() != null
        && table
            .partitioning()
            .all()
            .anyMatch(each -> new PartitionConditions(table).isOf(index, each.viewId()));
  }
}
