package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.column.type.Layout;
import java.util.List;
import java.util.stream.Stream;

/** What continuous aggregates read, also through each other. Stateless. */
public final class AggregateInputs {
  private AggregateInputs() {}

  /**
   * The columns that a view needs of a row which arrives in a final bucket. They belong to the
   * table whose time makes the buckets. The list is empty if the view cannot take such rows.
   */
  public static List<ColumnDefinition> lateColumns(TableDefinition view, Catalog catalog) {
    ContinuousAggregate continuous = requireNonNull(view.continuous());
    long sourceId = continuous.timed().tableId();
    if (continuous.merging() == null
        || continuous.additive().isEmpty()
        || continuous.sources().stream().skip(1).anyMatch(other -> other.tableId() == sourceId)
        || !(catalog.table(sourceId) instanceof TableDefinition source)) {
      return List.of();
    }
    List<Reference> read = references(view, catalog).toList();
    List<ColumnDefinition> columns =
        source.columns().stream()
            .filter(column -> read.contains(new Reference(sourceId, column.name())))
            .toList();
    // The rows are read back as arrays, whose elements cannot be these.
    return columns.stream()
            .map(column -> column.type().layout())
            .anyMatch(layout -> layout == Layout.ARRAY || layout == Layout.VECTOR)
        ? List.of()
        : columns;
  }

  /** The continuous aggregates that read a view. */
  public static List<TableDefinition> readers(TableDefinition view, Catalog catalog) {
    return catalog.continuousAggregates().stream()
        .filter(other -> references(other, catalog).anyMatch(read -> read.objectId() == view.id()))
        .toList();
  }

  private static Stream<Reference> references(TableDefinition view, Catalog catalog) {
    List<Reference> own =
        Stream.ofNullable(catalog.binding(view.id(), requireNonNull(view.query())))
            .flatMap(binding -> binding.references().stream())
            .toList();
    Stream<Reference> below =
        own.stream()
            .map(Reference::objectId)
            .distinct()
            .flatMap(id -> Stream.ofNullable(catalog.table(id)))
            .filter(input -> input.continuous() != null)
            .flatMap(input -> references(input, catalog));
    return Stream.concat(own.stream(), below);
  }
}
