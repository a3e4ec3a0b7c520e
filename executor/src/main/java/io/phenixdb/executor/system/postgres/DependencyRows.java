package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * Catalog rows for the dependencies among sequences, tables and views, by which dumps are ordered.
 */
final class DependencyRows {
  /** The kinds of dependencies: on a part of it, on something that it belongs to, on another. */
  private static final char INTERNAL = 'i';

  private static final char AUTOMATIC = 'a';
  private static final char NORMAL = 'n';

  private final CatalogObjects objects;
  private final SchemaNames schemas;

  DependencyRows(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.schemas = schemas;
  }

  /** What makes views what they are: PostgreSQL has a rule for each. */
  void rules(CatalogRows rows) {
    new DumpRules(objects, schemas).rules(rows);
    for (Relation view : rows.wanted().relations()) {
      if (isView(view)) {
        rows.add(
            "oid",
            ObjectIds.ruleOf(view.oid()),
            "rulename",
            "_RETURN",
            "ev_class",
            view.oid(),
            "ev_type",
            '1',
            "ev_enabled",
            'O',
            "is_instead",
            true,
            "ev_action",
            targetList(view));
      }
    }
  }

  private boolean isView(Relation relation) {
    return relation.sql() != null
        && relation.kind() != Relation.GRAPH
        && !new DumpRules(objects, schemas).showsAsTable(relation);
  }

  void dependencies(CatalogRows rows) {
    new DumpRules(objects, schemas).dependencies(rows);
    new DefinitionDependencies(objects, schemas, rows).addAll();
    if (!schemas.forDump()) {
      GraphPartRows.dependencies(rows);
      new OwnerDependencies(objects, rows).addAll();
    }
    rows.wanted().constraints().forEach(constraint -> ofConstraint(rows, constraint));
    if (rows.wanted().coverage() instanceof Coverage.All) {
      new ExtensionRows(objects, schemas).members(rows);
    }
    for (Relation relation : rows.wanted().relations()) {
      if (isView(relation)) {
        dependency(rows, "pg_rewrite", ObjectIds.ruleOf(relation.oid()), relation.oid(), INTERNAL);
      }
      TableDefinition table = relation.table();
      if (table != null) {
        if (objects.partition(table.id()) instanceof PartitionTable partition) {
          dependency(
              rows, "pg_class", relation.oid(), ObjectIds.of(partition.parentId()), AUTOMATIC);
          ofPartition(rows, table.id());
        } else {
          table.columns().forEach(column -> ownSequence(rows, relation, column));
        }
        relation.columns().forEach(column -> defaultValue(rows, relation, column));
      }
    }
  }

  /**
   * A key or an exclusion constraint owns its index, and a foreign key needs the one that it refers
   * to.
   */
  private static void ofConstraint(CatalogRows rows, TableConstraint constraint) {
    if (constraint.index() instanceof TableIndex index && constraint.foreign() == null) {
      rows.addDependency("pg_class", index.oid(), "pg_constraint", constraint.oid(), 0, INTERNAL);
    } else if (constraint.index() instanceof TableIndex referenced) {
      dependency(rows, "pg_constraint", constraint.oid(), referenced.oid(), NORMAL);
    }
  }

  /** What a partition inherits depends on its origin, so dumps create that first. */
  private void ofPartition(CatalogRows rows, long id) {
    objects
        .indexesOf(id)
        .forEach(index -> inherited(rows, "pg_class", index.oid(), index.parentOid()));
    objects.constraintsOf(id).stream()
        .filter(constraint -> constraint.check() == null)
        .forEach(key -> inherited(rows, "pg_constraint", key.oid(), key.parentOid()));
    objects
        .triggersOf(id)
        .forEach(trigger -> inherited(rows, "pg_trigger", trigger.oid(), trigger.parentOid()));
  }

  private static void inherited(CatalogRows rows, String table, long oid, long parentOid) {
    if (parentOid != 0) {
      rows.addDependency(table, oid, table, parentOid, 0, 'P');
    }
  }

  /** The sequence that a column takes its values from, and that goes with it. */
  private static void ownSequence(CatalogRows rows, Relation table, ColumnDefinition column) {
    if (column.identity().isDeclared()) {
      rows.addDependency(
          "pg_class",
          ObjectIds.of(column.sequenceId()),
          "pg_class",
          table.oid(),
          table.numberOf(column.name()),
          INTERNAL);
    }
  }

  /** The sequences that a default draws from, and which of them belong to its column. */
  private void defaultValue(CatalogRows rows, Relation table, Attribute attribute) {
    Catalog catalog = objects.catalog();
    TableDefinition stored = Objects.requireNonNull(table.table());
    int ordinal = stored.columnOrdinal(attribute.name());
    if (ordinal < 0 || attribute.expression() == null) {
      return;
    }
    ColumnDefinition column = stored.columns().get(ordinal);
    if (column.sequenceId() != 0) {
      dependency(
          rows,
          "pg_attrdef",
          RelationRows.defaultOid(table, attribute),
          ObjectIds.of(column.sequenceId()),
          NORMAL);
    }
    for (SequenceDefinition owned : catalog.sequencesOf(stored.id())) {
      if (owned.id() == column.sequenceId()
          || (column.defaultSql() instanceof String sql
              && catalog.binding(stored.id(), sql) instanceof Binding binding
              && binding.uses(Reference.of(owned)))) {
        rows.addDependency(
            "pg_class",
            ObjectIds.of(owned.id()),
            "pg_class",
            table.oid(),
            attribute.number(),
            AUTOMATIC);
      }
    }
  }

  private static void dependency(
      CatalogRows rows, String table, long oid, long relation, char kind) {
    rows.addDependency(table, oid, "pg_class", relation, 0, kind);
  }

  /**
   * The part of PostgreSQL's node tree from which PostgREST learns where a view's columns come
   * from.
   */
  private String targetList(Relation relation) {
    StringJoiner entries = new StringJoiner(" ", "({QUERY :commandType 1 :targetList (", ")})");
    int number = 0;
    for (ResultColumn column :
        objects.catalog().view(relation.name()) instanceof ViewDefinition view
            ? objects.columnsOf(view)
            : List.<ResultColumn>of()) {
      Relation origin = objects.relation(new QualifiedName(column.schema(), column.table()));
      int position =
          origin == null
              ? 0
              : 1
                  + origin.columns().stream()
                      .map(Attribute::name)
                      .toList()
                      .indexOf(column.column());
      entries.add(
          "{TARGETENTRY :resno "
              + ++number
              + " :resorigtbl "
              + (origin == null ? 0 : origin.oid())
              + " :resorigcol "
              + position
              + "}");
    }
    return entries.toString();
  }
}
