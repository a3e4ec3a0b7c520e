package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.system.directory.NamedObject;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Lists the constraints of a table or a domain. Used once. */
final class ConstraintReader {
  private final Catalog catalog;
  private final CatalogObjects objects;
  private final List<TableConstraint> constraints = new ArrayList<>();
  private final Map<String, Integer> copies = new HashMap<>();

  // For a partition: the constraints of the relation above it, and the source of its own OIDs.
  private List<TableConstraint> above = List.of();
  private @Nullable ToLongFunction<String> partitionOids;

  ConstraintReader(CatalogObjects objects) {
    this.catalog = objects.catalog();
    this.objects = objects;
  }

  List<TableConstraint> read(long ownerId) {
    if (objects.table(ownerId) instanceof TableDefinition table) {
      PartitionTable partition = objects.partition(ownerId);
      if (partition != null) {
        above = objects.constraintsOf(partition.parentId());
        partitionOids = NamedIds.inheritedBy(partition.id());
      }
      objects.indexesOf(ownerId).stream()
          .filter(index -> index.kind() != TableIndex.PLAIN)
          .sorted(Comparator.comparing(index -> index.constraint() != null))
          .forEach(index -> ofIndex(table, index));
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        TableIndex index =
            index(
                Objects.requireNonNull(catalog.table(key.referencedTableId())),
                key.referencedColumns());
        add(table, key.name(), TableConstraint.FOREIGN_KEY, key.columns(), index, key, null);
      }
      if (partition == null) {
        ToLongFunction<String> oids = NamedIds.inheritedBy(ownerId);
        List.copyOf(constraints).forEach(each -> addForPartitions(each, each.name(), oids));
      }
      table
          .checks()
          .forEach(check ->
              add(table, check.name(), TableConstraint.CHECK, List.of(), null, null, check));
      objects.triggersOf(ownerId).stream()
          .filter(each -> each.definition().isConstraint())
          .forEach(each -> ofTrigger(table, each));
    }
    if (catalog.type(ownerId) instanceof TypeDefinition domain) {
      domain.checks().forEach(check -> check(domain, check));
    }
    return constraints;
  }

  /** A foreign key has a numbered copy for each partition of the relation that it refers to. */
  private void addForPartitions(TableConstraint parent, String stem, ToLongFunction<String> oids) {
    if (!(parent.referenced() instanceof TableDefinition whole)
        || !(parent.foreign() instanceof ForeignKeyDefinition key)
        || !(PartitionTable.level(whole) instanceof Partitioning level)) {
      return;
    }
    for (Partitioning.Partition each : level.partitions()) {
      TableDefinition part = Objects.requireNonNull(objects.table(each.viewId()));
      List<Integer> targets =
          key.referencedColumns().stream()
              .map(at -> part.ordinalOf(whole.columns().get(at).id()))
              .toList();
      String name = stem + "_" + copies.merge(stem, 1, Integer::sum);
      constraints.add(
          new TableConstraint(
              oids.applyAsLong(name),
              name,
              parent.schema(),
              parent.kind(),
              parent.table(),
              0,
              parent.columns(),
              index(part, targets),
              key.withColumns(key.columns(), targets),
              part,
              null,
              null,
              parent.oid()));
      addForPartitions(constraints.getLast(), stem, oids);
    }
  }

  /** A constraint trigger has one OID in both catalogs. */
  private void ofTrigger(TableDefinition table, TableTrigger trigger) {
    TriggerDefinition own = trigger.definition();
    constraints.add(
        new TableConstraint(
            trigger.oid(),
            own.name(),
            table.name().schema(),
            TableConstraint.TRIGGER,
            table,
            0,
            List.of(),
            null,
            null,
            null,
            null,
            own,
            0));
  }

  private void ofIndex(TableDefinition table, TableIndex index) {
    List<Integer> columns = index.keys().stream().map(key -> table.ordinalOf(key.id())).toList();
    add(table, index.name().name(), index.kind(), columns, index, null, null);
  }

  private void add(
      TableDefinition table,
      String name,
      char kind,
      List<Integer> columns,
      @Nullable TableIndex index,
      @Nullable ForeignKeyDefinition foreign,
      @Nullable CheckDefinition check) {
    NamedObject.Kind named =
        foreign != null
            ? NamedObject.Kind.FOREIGN_KEY
            : check != null ? NamedObject.Kind.CHECK : NamedObject.Kind.KEY;
    long parentOid =
        above.stream()
            .filter(each -> each.kind() == kind)
            .filter(each ->
                foreign == null && index != null
                    ? each.index() != null && each.index().oid() == index.parentOid()
                    : each.name().equals(name))
            .mapToLong(TableConstraint::oid)
            .findFirst()
            .orElse(0);
    constraints.add(
        new TableConstraint(
            partitionOids == null
                ? objects.directory().oid(named, table.id(), name)
                : partitionOids.applyAsLong(name),
            name,
            table.name().schema(),
            kind,
            table,
            0,
            columns,
            index,
            foreign,
            foreign == null ? null : catalog.table(foreign.referencedTableId()),
            check,
            null,
            parentOid));
  }

  private void check(TypeDefinition domain, CheckDefinition check) {
    constraints.add(
        new TableConstraint(
            objects.directory().oid(NamedObject.Kind.CHECK, domain.id(), check.name()),
            check.name(),
            domain.name().schema(),
            TableConstraint.CHECK,
            null,
            ObjectIds.of(domain.id()),
            List.of(),
            null,
            null,
            null,
            check,
            null,
            0));
  }

  /** The unique index over some columns of a table, in whatever order. */
  private @Nullable TableIndex index(TableDefinition table, List<Integer> columns) {
    var wanted = new HashSet<>(columns.stream().map(table.columns()::get).toList());
    for (TableIndex index : objects.indexesOf(table.id())) {
      if (index.unique()
          && index.constraint() == null
          && new HashSet<>(index.keys()).equals(wanted)) {
        return index;
      }
    }
    return null;
  }
}
