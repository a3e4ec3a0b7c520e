package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the statements that create a partition. Immutable. */
public record PartitionText(PartitionedRelation partition, Catalog catalog) {

  private PartitionedRelation parent() {
    List<Partition> path = partition.path();
    long id = path.size() == 1 ? 0 : path.get(path.size() - 2).viewId();
    return new PartitionedRelation(partition.table(), catalog.view(id));
  }

  private String bound() {
    return new PartitionConditions(
            partition.table(), Objects.requireNonNull(parent().partitioning()))
        .text(partition.path().getLast());
  }

  private String partitioning() {
    return partition.partitioning() instanceof Partitioning own
        ? new PartitionConditions(partition.table(), own).clause()
        : "";
  }

  /** {@code CREATE TABLE ... PARTITION OF} with constraints. */
  String withConstraints() {
    List<String> constraints = new ArrayList<>();
    notNull().forEach(column -> constraints.add(column + " NOT NULL"));
    checks().forEach(constraints::add);
    return partitionOf(constraints.isEmpty() ? "" : " (" + String.join(", ", constraints) + ")");
  }

  private String partitionOf(String constraints) {
    return "CREATE TABLE %s PARTITION OF %s%s %s%s"
        .formatted(
            ObjectText.name(partition.name()),
            ObjectText.name(parent().name()),
            constraints,
            bound(),
            partitioning());
  }

  /**
   * The statements that create it without constraints. Only ATTACH gives it its own order of
   * columns.
   */
  public List<String> creation() {
    if (partition.columns().equals(parent().columns())) {
      return List.of(partitionOf(""));
    }
    String name = ObjectText.name(partition.name());
    return List.of(
        partition.columns().stream()
            .map(column -> Identifiers.text(column.name()) + " " + column.type())
            .collect(Collectors.joining(", ", "CREATE TABLE " + name + " (", ")" + partitioning())),
        "ALTER TABLE %s ATTACH PARTITION %s %s"
            .formatted(ObjectText.name(parent().name()), name, bound()));
  }

  /** The statements that add its constraints. */
  public List<String> constraints() {
    return Stream.concat(
            notNull().map(column -> "ALTER COLUMN " + column + " SET NOT NULL"),
            checks().map(check -> "ADD " + check))
        .map(action -> "ALTER TABLE " + ObjectText.name(partition.name()) + " " + action)
        .toList();
  }

  private Stream<String> notNull() {
    return partition.columns().stream()
        .filter(column -> partition.path().getLast().notNull().contains(column.id()))
        .map(column -> Identifiers.text(column.name()));
  }

  private Stream<String> checks() {
    return partition.path().getLast().checks().stream().map(DdlText::check);
  }
}
