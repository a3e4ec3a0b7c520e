package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The rows of {@code pg_depend} that tie a part to its table and an object to its schema. Consoles
 * draw them, and dumps need none of them. Used once.
 */
record OwnerDependencies(CatalogObjects objects, CatalogRows rows) {
  private static final String CLASS = "pg_class";

  void addAll() {
    for (Relation relation : rows.wanted().relations()) {
      if (relation.secured() != null && relation.kind() != Relation.COMPOSITE) {
        inSchema(CLASS, relation.oid(), relation.name());
      }
      for (Attribute column : relation.columns()) {
        if (column.expression() != null) {
          rows.addDependency(
              "pg_attrdef",
              RelationRows.defaultOid(relation, column),
              CLASS,
              relation.oid(),
              column.number(),
              column.generated().isEmpty() ? 'a' : 'i');
        }
      }
    }
    rows.wanted().types().forEach((oid, type) -> inSchema("pg_type", oid, type.name()));
    rows.wanted().functions().forEach((oid, function) -> inSchema("pg_proc", oid, function.name()));
    for (TableIndex index : rows.wanted().indexes()) {
      if (index.kind() == TableIndex.PLAIN) {
        onColumns(
            CLASS,
            index.oid(),
            index.table(),
            index.columns().stream().map(ColumnDefinition::name),
            'a');
      }
    }
    rows.wanted().constraints().forEach(this::add);
    for (TableTrigger trigger : rows.wanted().triggers()) {
      rows.addDependency(
          "pg_trigger",
          trigger.oid(),
          CLASS,
          ObjectIds.of(trigger.definition().relationId()),
          0,
          'a');
    }
    for (TableTrigger trigger : rows.wanted().internalTriggers().toList()) {
      long key = Objects.requireNonNull(trigger.enforced()).oid();
      rows.addDependency("pg_trigger", trigger.oid(), "pg_constraint", key, 0, 'i');
    }
    for (RowPolicy policy : rows.wanted().policies()) {
      rows.addDependency(
          "pg_policy",
          objects.policyOid(policy.tableId(), policy.name()),
          CLASS,
          ObjectIds.of(policy.tableId()),
          0,
          'a');
    }
  }

  private void add(TableConstraint constraint) {
    if (!(constraint.table() instanceof TableDefinition table)) {
      rows.addDependency(
          "pg_constraint", constraint.oid(), "pg_type", constraint.domainOid(), 0, 'a');
      return;
    }
    Stream<String> columns =
        constraint.condition() instanceof String sql
            ? MentionedColumns.of(sql, table).stream()
            : names(table, constraint.columns());
    onColumns("pg_constraint", constraint.oid(), table, columns, 'a');
    if (constraint.foreign() instanceof ForeignKeyDefinition key
        && constraint.referenced() instanceof TableDefinition referenced) {
      onColumns(
          "pg_constraint",
          constraint.oid(),
          referenced,
          names(referenced, key.referencedColumns()),
          'n');
    }
  }

  private static Stream<String> names(TableDefinition table, List<Integer> ordinals) {
    return ordinals.stream().filter(at -> at >= 0).map(at -> table.columns().get(at).name());
  }

  /** An object that is over no plain column depends on the whole table. */
  private void onColumns(
      String catalog, long oid, TableDefinition table, Stream<String> columns, char kind) {
    Relation relation = Objects.requireNonNull(objects.relation(ObjectIds.of(table.id())));
    List<Integer> numbers =
        columns.map(relation::numberOf).filter(at -> at > 0).distinct().toList();
    (numbers.isEmpty() ? List.of(0) : numbers)
        .forEach(number -> rows.addDependency(catalog, oid, CLASS, relation.oid(), number, kind));
  }

  private void inSchema(String catalog, long oid, QualifiedName name) {
    rows.addDependency(catalog, oid, "pg_namespace", objects.schemaOid(name.schema()), 0, 'n');
  }
}
