package io.phenixdb.planner.ddl.alter;

import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.scope.Dependencies;
import io.phenixdb.planner.ddl.table.ColumnChanges;
import io.phenixdb.planner.ddl.table.CompanionKeys;
import io.phenixdb.planner.ddl.table.IndexedColumns;
import io.phenixdb.planner.ddl.table.PartitionedRelation;
import io.phenixdb.planner.ddl.table.TableDraft;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.time.PartitionConditions;
import io.phenixdb.storage.access.RowPolicy;
import io.phenixdb.storage.catalog.AggregateDefinition;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * What one DROP statement takes away, closed under what needs it, as changes in an order that the
 * catalog accepts: views, graphs, indexes, foreign keys, tables, sequences, functions, schemas.
 * Confined to one planning.
 */
public final class DropSet {
  private final DdlScope scope;
  private final boolean cascade;
  private final Dependencies dependencies;
  private final Set<ViewDefinition> views = new LinkedHashSet<>();
  private final Set<PropertyGraphDefinition> graphs = new LinkedHashSet<>();
  private final Map<Long, TableDefinition> tables = new LinkedHashMap<>();
  private final Map<Long, TableDraft> altered = new LinkedHashMap<>();
  private final Set<Long> indexIds = new LinkedHashSet<>();

  /** The ordinals of the columns of dropped indexes, by the ids of their tables. */
  private final Map<Long, Set<Integer>> indexed = new LinkedHashMap<>();

  private final Set<Long> sequenceIds = new LinkedHashSet<>();
  private final Set<Long> typeIds = new LinkedHashSet<>();
  private final Set<Long> functionIds = new LinkedHashSet<>();
  private final Set<String> schemas = new LinkedHashSet<>();
  private final Set<String> emptied = new LinkedHashSet<>();

  /** An empty set. With {@code cascade} it takes along what needs its members. */
  public DropSet(DdlScope scope, boolean cascade) {
    this.scope = scope;
    this.cascade = cascade;
    this.dependencies = new Dependencies(scope);
  }

  /** Takes a table away, and all that belongs to it. */
  public void add(TableDefinition table) {
    tables.put(table.id(), table);
    if (table.partitioning() instanceof Partitioning partitioning) {
      scope.catalog().views().values().stream()
          .filter(view -> partitioning.ofView(view.id()) != null)
          .forEach(views::add);
    }
  }

  /** Takes a view away. */
  public void add(ViewDefinition view) {
    views.add(view);
    if (scope.catalog().partitioned(view.id()) instanceof TableDefinition table
        && new PartitionedRelation(table, view).partitioning() instanceof Partitioning own) {
      scope.catalog().views().values().stream()
          .filter(other -> own.ofView(other.id()) != null)
          .forEach(views::add);
    }
  }

  /** Takes the indexes of a partition, and of those below it, away. */
  public void addIndexes(PartitionedRelation partition) {
    PartitionConditions conditions = new PartitionConditions(partition.table());
    Partitioning own = partition.partitioning();
    for (IndexDefinition index : scope.catalog().indexesOf(partition.table().id())) {
      if (conditions.isOf(index, partition.id())
          || (own != null && own.all().anyMatch(each -> conditions.isOf(index, each.viewId())))) {
        add(index);
      }
    }
  }

  /** Takes a graph away; its tables stay. */
  public void add(PropertyGraphDefinition graph) {
    graphs.add(graph);
  }

  /** Takes a function away. */
  public void add(FunctionDefinition function) {
    functionIds.add(function.id());
  }

  /** Takes a vector index away. */
  public void add(VectorIndexDefinition index) {
    indexed.computeIfAbsent(index.tableId(), _ -> new HashSet<>()).add(index.column());
    indexIds.add(index.id());
  }

  /** Takes a full-text index away. */
  public void add(TextIndexDefinition index) {
    indexIds.add(index.id());
  }

  /**
   * Takes a sequence away, unless an identity column needs it (2BP01). A SERIAL loses its default.
   */
  public void add(SqlNode place, SequenceDefinition sequence) {
    for (TableDefinition table : scope.catalog().tables().values()) {
      for (int i = 0; i < table.columns().size(); i++) {
        ColumnDefinition column = table.columns().get(i);
        if (column.sequenceId() != sequence.id()) {
          continue;
        }
        if (column.identity().isDeclared()) {
          throw StatementErrors.at(
              place,
              SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
              "sequence \""
                  + sequence.name().name()
                  + "\" feeds an identity column of table \""
                  + table.name().name()
                  + "\"",
              "drop the column");
        }
        if (!cascade) {
          throw needed(
              place, "sequence " + sequence.name(), "the default of column " + column.name());
        }
        draft(table).columns.set(i, ColumnChanges.identified(column, IdentityKind.NONE, 0));
      }
    }
    sequenceIds.add(sequence.id());
  }

  /** Drops an index; a unique one with its key. */
  public void add(IndexDefinition index) {
    indexIds.add(index.id());
    indexed.computeIfAbsent(index.tableId(), _ -> new HashSet<>()).addAll(index.columns());
    TableDefinition table = scope.catalog().table(index.tableId());
    if (index.unique() && table != null) {
      draft(table).uniqueKeys.removeIf(key -> key.name().equals(index.name().name()));
    }
  }

  /** Drops a schema; with CASCADE everything in it. */
  public void addSchema(String schema) {
    schemas.add(schema);
    addAllOf(schema);
  }

  /** Drops everything in a schema, which needs CASCADE as dropping the schema does. */
  public void addAllOf(String schema) {
    emptied.add(schema);
    Catalog catalog = scope.catalog();
    catalog.types().values().stream()
        .filter(type -> in(schema, type.name()))
        .forEach(type -> typeIds.add(type.id()));
    catalog.tables().values().stream().filter(t -> in(schema, t.name())).forEach(this::add);
    catalog.views().values().stream().filter(v -> in(schema, v.name())).forEach(this::add);
    catalog.graphs().values().stream().filter(g -> in(schema, g.name())).forEach(this::add);
    catalog.sequences().values().stream()
        .filter(s -> in(schema, s.name()) && catalog.table(s.ownerTableId()) == null)
        .forEach(s -> sequenceIds.add(s.id()));
    catalog.functions().stream()
        .filter(f -> in(schema, f.name()))
        .forEach(f -> functionIds.add(f.id()));
  }

  private List<QualifiedName> collations() {
    return scope.catalog().collations().keySet().stream()
        .filter(name -> emptied.contains(name.schema()))
        .toList();
  }

  private static boolean in(String schema, QualifiedName name) {
    return name.schema().equals(schema);
  }

  /** The changes; 2BP01 at {@code place} when something is needed and there is no CASCADE. */
  public List<CatalogChange> changes(SqlNode place) {
    if (!cascade && !emptied.isEmpty()) {
      requireEmptySchemas(place);
    }
    dropHeirs(place);
    dropGraphsOfTables(place);
    List<CatalogChange> calling = dropCallers(place);
    dropViews(place);
    dropForeignKeys(place);
    freeHiddenColumns();
    Set<CatalogChange> policies = new LinkedHashSet<>(policyDrops(place));
    policies.addAll(calling);
    List<CatalogChange> changes = new ArrayList<>(policies);
    views.forEach(view -> changes.add(new CatalogChange.DropView(view.id())));
    graphs.forEach(graph -> changes.add(new CatalogChange.DropGraph(graph.id())));
    indexIds.forEach(id -> changes.add(new CatalogChange.DropIndex(id)));
    altered.values().stream()
        .map(TableDraft::definition)
        .filter(table -> !table.equals(scope.catalog().table(table.id())))
        .forEach(table -> changes.add(new CatalogChange.AlterTable(table)));
    tables.keySet().forEach(id -> changes.add(new CatalogChange.DropTable(id)));
    sequenceIds.forEach(id -> changes.add(new CatalogChange.DropSequence(id)));
    // A type is younger than those that it was created with.
    typeIds.stream()
        .sorted(Comparator.reverseOrder())
        .forEach(id -> changes.add(new CatalogChange.DropType(id)));
    for (TriggerDefinition trigger : scope.catalog().triggers()) {
      if (functionIds.contains(trigger.functionId())
          && !tables.containsKey(trigger.tableId())
          && !changes.contains(new CatalogChange.DropView(trigger.tableId()))) {
        requireCascade(place, "trigger " + trigger.name());
        changes.add(new CatalogChange.DropTrigger(trigger.id()));
      }
    }
    functionIds.forEach(id -> changes.add(new CatalogChange.DropFunction(id)));
    collations().forEach(name -> changes.add(new CatalogChange.DropCollation(name)));
    schemas.forEach(schema -> changes.add(new CatalogChange.DropSchema(schema)));
    return changes;
  }

  /**
   * Takes along the views, checks and defaults that call a dropped function.
   *
   * @return the drops of the policies that call one
   */
  private List<CatalogChange> dropCallers(SqlNode place) {
    List<CatalogChange> drops = new ArrayList<>();
    if (functionIds.isEmpty()) {
      return drops;
    }
    for (FunctionDefinition function : scope.catalog().functions()) {
      if (function.traits().aggregate() instanceof AggregateDefinition aggregate
          && aggregate.steps().stream().anyMatch(step -> functionIds.contains(step.functionId()))
          && functionIds.add(function.id())) {
        requireCascade(place, "aggregate " + function.name());
      }
    }
    for (ViewDefinition view : dependencies.viewsCalling(functionIds)) {
      if (addView(view)) {
        requireCascade(place, "view " + view.name());
      }
    }
    for (TableDefinition table : scope.catalog().tables().values()) {
      if (tables.containsKey(table.id())) {
        continue;
      }
      Predicate<@Nullable String> calls = sql -> dependencies.calls(table, sql, functionIds);
      for (RowPolicy policy : scope.catalog().rowPolicies().of(table.id())) {
        if (calls.test(policy.using()) || calls.test(policy.check())) {
          requireCascade(place, "policy " + policy.name() + " of table " + table.name());
          drops.add(new CatalogChange.DropPolicy(table.id(), policy.name()));
        }
      }
      dropCallsOfColumns(place, table, calls);
    }
    return drops;
  }

  private void dropCallsOfColumns(
      SqlNode place, TableDefinition table, Predicate<@Nullable String> calls) {
    for (CheckDefinition check : table.checks()) {
      if (calls.test(check.sql())) {
        requireCascade(place, "constraint " + check.name() + " of table " + table.name());
        draft(table).checks.remove(check);
      }
    }
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDefinition column = table.columns().get(i);
      if (calls.test(column.generationSql())) {
        throw StatementErrors.at(
            place,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "the function computes "
                + (column.isHidden() ? "an index" : "column " + column.name())
                + " of table "
                + table.name(),
            "drop that first");
      }
      if (calls.test(column.defaultSql())) {
        requireCascade(
            place, "the default of column " + column.name() + " of table " + table.name());
        draft(table).columns.set(i, ColumnChanges.defaulted(column, null));
      }
    }
  }

  private void requireCascade(SqlNode place, String user) {
    if (!cascade) {
      throw needed(place, "the function", user);
    }
  }

  /** Takes a view or a materialized view away; false when it is taken already. */
  private boolean addView(ViewDefinition view) {
    TableDefinition materialized = scope.catalog().table(view.id());
    return materialized == null
        ? views.add(view)
        : tables.put(materialized.id(), materialized) == null;
  }

  /** What only dropped indexes kept is kept no longer. */
  private void freeHiddenColumns() {
    for (Map.Entry<Long, Set<Integer>> columns : indexed.entrySet()) {
      TableDefinition table = scope.catalog().table(columns.getKey());
      if (table == null || tables.containsKey(table.id())) {
        continue;
      }
      for (int ordinal : columns.getValue()) {
        boolean needed =
            scope.catalog().indexesOf(table.id()).stream()
                .anyMatch(
                    other -> !indexIds.contains(other.id()) && other.columns().contains(ordinal));
        needed |=
            scope.catalog().vectorIndexesOf(table.id()).stream()
                .anyMatch(other -> !indexIds.contains(other.id()) && other.column() == ordinal);
        needed |= draft(table).uniqueKeys.stream().anyMatch(key -> key.columns().contains(ordinal));
        if (!needed && draft(table).columns.get(ordinal).isHidden()) {
          IndexedColumns.free(scope, draft(table), ordinal);
        }
      }
      CompanionKeys.reconcile(scope, draft(table));
    }
  }

  /** The policies of other tables whose subqueries read what is dropped. */
  private List<CatalogChange> policyDrops(SqlNode place) {
    List<QualifiedName> relations = new ArrayList<>();
    tables.values().forEach(table -> relations.add(table.name()));
    views.forEach(view -> relations.add(view.name()));
    graphs.forEach(graph -> relations.add(graph.name()));
    List<CatalogChange> drops = new ArrayList<>();
    for (RowPolicy policy : new PolicyTexts(scope).reading(relations)) {
      if (!tables.containsKey(policy.tableId())) {
        if (!cascade) {
          throw needed(place, relations.getFirst().toString(), "policy " + policy.name());
        }
        drops.add(new CatalogChange.DropPolicy(policy.tableId(), policy.name()));
      }
    }
    return drops;
  }

  private void requireEmptySchemas(SqlNode place) {
    if (!tables.isEmpty()
        || !views.isEmpty()
        || !graphs.isEmpty()
        || !sequenceIds.isEmpty()
        || !functionIds.isEmpty()
        || !typeIds.isEmpty()
        || !collations().isEmpty()) {
      throw needed(place, "schema " + String.join(", ", emptied), "the objects in it");
    }
  }

  private void dropHeirs(SqlNode place) {
    for (TableDefinition table : List.copyOf(tables.values())) {
      for (TableDefinition heir : new Inheritance(scope.catalog()).family(table)) {
        if (tables.putIfAbsent(heir.id(), heir) == null && !cascade) {
          throw needed(place, "table " + table.name(), "table " + heir.name());
        }
      }
    }
  }

  private void dropGraphsOfTables(SqlNode place) {
    for (TableDefinition table : tables.values()) {
      for (PropertyGraphDefinition graph : dependencies.graphsOn(table.id())) {
        if (graphs.add(graph) && !cascade) {
          throw needed(place, "table " + table.name(), "property graph " + graph.name());
        }
      }
    }
  }

  private void dropViews(SqlNode place) {
    List<QualifiedName> relations = new ArrayList<>();
    tables.values().forEach(table -> relations.add(table.name()));
    views.forEach(view -> relations.add(view.name()));
    graphs.forEach(graph -> relations.add(graph.name()));
    if (relations.isEmpty()) {
      return;
    }
    for (ViewDefinition view : dependencies.viewsOn(relations)) {
      if (addView(view) && !cascade) {
        throw needed(place, relations.getFirst().toString(), "view " + view.name());
      }
    }
  }

  /** Foreign keys to dropped tables go first, so that the tables can go in any order. */
  private void dropForeignKeys(SqlNode place) {
    for (TableDefinition table : tables.values()) {
      for (TableDefinition other : dependencies.referring(table.id())) {
        if (!cascade && !tables.containsKey(other.id())) {
          throw needed(place, "table " + table.name(), "a foreign key of table " + other.name());
        }
        draft(other).foreignKeys.removeIf(key -> key.referencedTableId() == table.id());
      }
    }
    for (TableDraft draft : List.copyOf(altered.values())) {
      dropKeylessForeignKeys(place, draft);
    }
  }

  /** Foreign keys that refer to the key of a dropped unique index. */
  private void dropKeylessForeignKeys(SqlNode place, TableDraft draft) {
    TableDefinition before = scope.catalog().table(draft.id);
    if (before == null || before.uniqueKeys().size() == draft.uniqueKeys.size()) {
      return;
    }
    List<TableDefinition> referring = new ArrayList<>(dependencies.referring(draft.id));
    referring.add(before);
    for (TableDefinition other : referring) {
      for (var key : Dependencies.foreignKeys(other, draft.id).toList()) {
        if (!isKey(draft, Set.copyOf(key.referencedColumns()))) {
          if (!cascade) {
            throw needed(place, "the index", "foreign key " + key.name() + " of " + other.name());
          }
          draft(other).foreignKeys.remove(key);
        }
      }
    }
  }

  private static boolean isKey(TableDraft draft, Set<Integer> columns) {
    KeyDefinition primaryKey = draft.primaryKey;
    return (primaryKey != null && Set.copyOf(primaryKey.columns()).equals(columns))
        || draft.uniqueKeys.stream().anyMatch(key -> Set.copyOf(key.columns()).equals(columns));
  }

  private TableDraft draft(TableDefinition table) {
    return altered.computeIfAbsent(table.id(), id -> new TableDraft(table));
  }

  /** The refusal to drop what something else needs (2BP01). */
  public static RuntimeException needed(@Nullable SqlNode place, String what, String by) {
    return StatementErrors.at(
        place,
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        what + " cannot be dropped: " + by + " needs it",
        "drop that first, or write CASCADE");
  }
}
