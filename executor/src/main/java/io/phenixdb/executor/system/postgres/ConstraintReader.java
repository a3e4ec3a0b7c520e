package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.system.directory.NamedObject;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists the constraints of a table or a domain. Used once. */
final class ConstraintReader {
  private final Catalog catalog;
  private final CatalogObjects objects;
  private final List<TableConstraint> constraints = new ArrayList<>();

  ConstraintReader(CatalogObjects objects) {
    this.catalog = objects.catalog();
    this.objects = objects;
  }

  List<TableConstraint> read(long ownerId) {
    if (catalog.table(ownerId) instanceof TableDefinition table) {
      table.declaredKeys().forEach(key -> key(table, key));
      objects.indexesOf(table.id()).forEach(this::ofIndex);
      table.foreignKeys().forEach(key -> foreignKey(table, key));
      table.checks().forEach(check -> check(table, check));
    }
    if (catalog.type(ownerId) instanceof TypeDefinition domain) {
      domain.checks().forEach(check -> check(domain, check));
    }
    return constraints;
  }

  /** A key that only a unique index defines is not a constraint. */
  private void key(TableDefinition table, KeyDefinition key) {
    boolean ofIndex =
        catalog.indexesOf(table.id()).stream()
            .anyMatch(index -> index.name().name().equals(key.name()));
    if (!ofIndex) {
      char kind =
          key.equals(table.primaryKey()) ? TableConstraint.PRIMARY_KEY : TableConstraint.UNIQUE;
      TableIndex index =
          objects.indexesOf(table.id()).stream()
              .filter(each -> each.name().name().equals(key.name()))
              .findFirst()
              .orElseThrow();
      add(table, key.name(), kind, key.columns(), index, null, null);
    }
  }

  private void ofIndex(TableIndex index) {
    if (index.constraint() != null) {
      char kind =
          switch (index.constraint().kind()) {
            case PRIMARY_KEY -> TableConstraint.PRIMARY_KEY;
            case UNIQUE -> TableConstraint.UNIQUE;
            case EXCLUDE -> TableConstraint.EXCLUSION;
          };
      List<Integer> columns = index.keys().stream().map(index.table().columns()::indexOf).toList();
      add(index.table(), index.name().name(), kind, columns, index, null, null);
    }
  }

  private void foreignKey(TableDefinition table, ForeignKeyDefinition key) {
    TableDefinition referenced = Objects.requireNonNull(catalog.table(key.referencedTableId()));
    TableIndex index = index(referenced, key.referencedColumns());
    add(table, key.name(), TableConstraint.FOREIGN_KEY, key.columns(), index, key, null);
  }

  private void check(TableDefinition table, CheckDefinition check) {
    add(table, check.name(), TableConstraint.CHECK, List.of(), null, null, check);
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
    constraints.add(
        new TableConstraint(
            objects.directory().oid(named, table.id(), name),
            name,
            table.name().schema(),
            kind,
            table,
            0,
            columns,
            index,
            foreign,
            foreign == null ? null : catalog.table(foreign.referencedTableId()),
            check));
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
            check));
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
