package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlNode;

/**
 * Adapts the definition of a table that is attached as a partition. It keeps its order of columns,
 * its checks and its partitions. Immutable.
 *
 * @param table the one that is attached
 * @param parent the partitioned table or partition
 */
record AttachedTable(DdlScope scope, TableDefinition table, PartitionedRelation parent) {

  /** The partition that it becomes, with a bound. */
  Partition as(Partition bound) {
    Partition own =
        bound
            .with(table.partitioning())
            .withConstraints(
                table.checks().stream()
                    .filter(check ->
                        parent.checks().stream()
                            .noneMatch(other -> other.name().equals(check.name())))
                    .toList(),
                table.visibleColumns().stream()
                    .filter(column ->
                        !column.nullable()
                            && parent.isNullable(
                                parent
                                    .table()
                                    .columns()
                                    .get(parent.table().columnOrdinal(column.name()))))
                    .map(ColumnDefinition::id)
                    .toList());
    Partitioning alone = new Partitioning(List.of(), true, null, List.of(own), false, List.of());
    return alone.map(this::ordered).moved(table, parent.table()).partitions().getFirst();
  }

  /** The changes that give the view of the partition its owner, its grants and its comments. */
  List<CatalogChange> rightsAndComments(long viewId) {
    SecuredObject view = SecuredObject.of(SecuredObject.Kind.VIEW, viewId);
    List<CatalogChange> changes =
        scope.copiedRights(SecuredObject.of(SecuredObject.Kind.TABLE, table.id()), view);
    if (table.comment() instanceof String text) {
      changes.add(new CatalogChange.PutComment(Comment.on(view, text)));
    }
    for (ColumnDefinition column : table.visibleColumns()) {
      if (column.comment() instanceof String text) {
        changes.add(
            new CatalogChange.PutComment(
                new Comment(Comment.Kind.VIEW_COLUMN, viewId, column.name(), text)));
      }
    }
    return changes;
  }

  private Partition ordered(Partition partition) {
    List<ColumnDefinition> columns = table.visibleColumns(partition.viewId());
    boolean same = names(columns).equals(names(parent.table().visibleColumns()));
    return partition.withColumnOrder(
        same ? List.of() : columns.stream().map(ColumnDefinition::id).toList());
  }

  private static List<String> names(List<ColumnDefinition> columns) {
    return columns.stream().map(ColumnDefinition::name).toList();
  }

  private static Map<String, DataType> shape(TableDefinition of) {
    return of.visibleColumns().stream()
        .collect(Collectors.toMap(ColumnDefinition::name, ColumnDefinition::type));
  }

  boolean hasColumnsOfParent() {
    return shape(table).equals(shape(parent.table()));
  }

  RuntimeException otherColumns(SqlNode place) {
    return StatementErrors.at(
        place, SqlState.DATATYPE_MISMATCH, "a partition has the columns of " + parent.name());
  }

  /**
   * Refuses a table with further columns (42804), and one whose data or behaviour would be lost
   * (55000, or 0A000 for a constraint).
   */
  void requireFit(SqlNode place) {
    if (table.id() == parent.table().id()) {
      throw StatementErrors.at(
          place, SqlState.DUPLICATE_TABLE, "a table cannot be a partition of itself");
    }
    if (!shape(parent.table()).keySet().containsAll(shape(table).keySet())) {
      throw otherColumns(place);
    }
    Catalog catalog = scope.catalog();
    if (table.lineage() != null || !new Inheritance(catalog).children(table).isEmpty()) {
      throw StatementErrors.at(
          place,
          SqlState.WRONG_OBJECT_TYPE,
          "a partition cannot be typed, inherit or be inherited");
    }
    for (ColumnDefinition column : table.visibleColumns()) {
      ColumnDefinition inherited =
          parent.table().columns().get(parent.table().columnOrdinal(column.name()));
      refuse(
          place,
          column.generationSql() instanceof String own && !own.equals(inherited.generationSql()),
          "the expression of its column " + column.name(),
          "DROP EXPRESSION");
    }
    refuse(place, table.versioning() != null, "its history", "DROP SYSTEM VERSIONING");
    refuse(
        place,
        catalog.triggersOf(table.id()).stream()
            .anyMatch(trigger -> trigger.events().contains(TriggerDefinition.Event.TRUNCATE)),
        "its TRUNCATE triggers",
        "DROP TRIGGER");
    refuse(
        place,
        catalog.rowPolicies().security(table.id()).enabled()
            || !catalog.rowPolicies().of(table.id()).isEmpty(),
        "its row level security",
        "DROP POLICY and DISABLE ROW LEVEL SECURITY");
    refuse(
        place,
        table.tiering() != null
            || catalog.tierPolicies().stream().anyMatch(policy -> policy.tableId() == table.id()),
        "its tiering rules",
        "SET TIERING NONE and DROP TIER POLICY");
    requireConstraints(place);
    parent.checks().forEach(check -> requireCheck(place, check));
  }

  private void requireCheck(SqlNode place, CheckDefinition inherited) {
    CheckDefinition own = table.check(inherited.name());
    if (own == null || !scope.queries().areEquivalent(own.sql(), inherited.sql(), table)) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "table %s lacks the constraint \"%s\" of %s"
              .formatted(table.name(), inherited.name(), parent.name()),
          "add a check of that name with the condition " + inherited.sql());
    }
    if (own.noInherit() || (own.notValid() && !inherited.notValid())) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_OBJECT_DEFINITION,
          "constraint \"%s\" of table %s is NO INHERIT or NOT VALID"
              .formatted(own.name(), table.name()));
    }
  }

  private void refuse(SqlNode place, boolean has, String what, String remedy) {
    if (has) {
      throw StatementErrors.at(
          place,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "table " + table.name() + " would lose " + what + " as a partition of " + parent.name(),
          "to give that up, use " + remedy + " first");
    }
  }

  /** Refuses a table with a constraint that the parent, which stores its rows, does not enforce. */
  private void requireConstraints(SqlNode place) {
    Map<String, List<Object>> kept = constraints(parent.table());
    constraints(table)
        .forEach((name, demands) -> {
          if (!kept.containsValue(demands)) {
            throw StatementErrors.unsupported(
                place,
                "table %s would lose its constraint %s as a partition of %s"
                    .formatted(table.name(), name, parent.name()),
                "give the partitioned table the same constraint, or drop it first");
          }
        });
  }

  /** What each key, exclusion constraint and foreign key demands, by its name. */
  private Map<String, List<Object>> constraints(TableDefinition of) {
    Map<String, List<Object>> all = new LinkedHashMap<>();
    for (KeyDefinition key : of.uniqueKeys()) {
      all.put(key.name(), List.of(Set.copyOf(titles(of, key.columns())), key.nullsNotDistinct()));
    }
    for (IndexDefinition index : scope.catalog().indexesOf(of.id())) {
      if (index.constraint() instanceof IndexConstraint constraint) {
        all.put(index.name().name(), List.of(titles(of, index.columns()), constraint));
      }
    }
    for (ForeignKeyDefinition key : of.foreignKeys()) {
      all.put(
          key.name(),
          List.of(
              titles(of, key.columns()),
              key.referencedTableId(),
              key.referencedColumns(),
              key.onDelete(),
              key.onUpdate()));
    }
    return all;
  }

  private static List<String> titles(TableDefinition of, List<Integer> ordinals) {
    return ordinals.stream().map(ordinal -> PartialIndexKeys.title(of, ordinal)).toList();
  }
}
