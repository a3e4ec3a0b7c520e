package io.phenixdb.planner.ddl.alter;

import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.planner.ddl.follow.ColumnChange;
import io.phenixdb.planner.ddl.follow.DependentTexts;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.scope.Dependencies;
import io.phenixdb.planner.ddl.table.IndexedColumns;
import io.phenixdb.planner.ddl.table.TableDraft;
import io.phenixdb.planner.ddl.table.ValidTimePlanner;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.storage.access.RowPolicy;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ColumnPositions;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Plans ALTER TABLE DROP COLUMN: the column's own keys, checks and indexes go with it; what other
 * objects need of it goes with CASCADE only. The ordinals behind the column move up by one in the
 * table's own definition and its indexes; the catalog moves those of other objects.
 */
public final class DropColumnPlanner {
  private final DdlScope scope;
  private final Dependencies dependencies;

  /** Plans with the catalog and the names of a statement. */
  public DropColumnPlanner(DdlScope scope) {
    this.scope = scope;
    this.dependencies = new Dependencies(scope);
  }

  /** Adds the loss of a column, and of what it takes along, to an alteration. */
  public void drop(Alteration alteration, DropColumn drop) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.findColumn(draft.definition(), drop.column());
    if (ordinal < 0 && drop.ifExists()) {
      alteration.notice("column \"" + CatalogNames.last(drop.column()) + "\" does not exist");
      return;
    }
    ordinal = CatalogNames.column(draft.definition(), drop.column());

    if (alteration.table.columns().size() != draft.columns.size()) {
      throw StatementErrors.unsupported(
          drop, "DROP COLUMN must be the only action", "write a statement of its own");
    }
    ColumnDefinition column = draft.columns.get(ordinal);
    HistoryPlanner.requireFree(draft, drop.column(), column);
    ValidTimePlanner.requireFree(draft, drop.column(), column);
    Set<Integer> kept = keptExpressions(draft, drop, column);
    OrdinalShift shift = new OrdinalShift(ordinal);
    ColumnChange change = alteration.followColumn(column.name(), null);
    freePolicies(alteration, drop, column.name());
    freeTriggers(alteration, drop, column.name());
    freeGraphs(alteration, drop, column.name(), shift);
    freeReferences(alteration, drop, ordinal);
    draft.uniqueKeys.removeIf(key -> key.columns().stream().anyMatch(kept::contains));
    kept.forEach(each -> IndexedColumns.free(scope, draft, each));
    moveOwn(alteration, drop, column, shift);
    moveIndexes(alteration, shift, kept);
    IndexedColumns.keepOne(scope, draft);
    renewGraphs(alteration);
    if (scope.catalog().sequence(column.sequenceId()) instanceof SequenceDefinition own
        && own.ownerTableId() == draft.id) {
      alteration.after.add(new CatalogChange.DropSequence(column.sequenceId()));
    }
    freeViews(alteration, drop, change);
  }

  /** The hidden columns that an index has for expressions over a column: they go with it. */
  private static Set<Integer> keptExpressions(
      TableDraft draft, DropColumn drop, ColumnDefinition column) {
    Set<Integer> kept = new LinkedHashSet<>();
    for (int i = 0; i < draft.columns.size(); i++) {
      ColumnDefinition other = draft.columns.get(i);
      String sql = other.generationSql();
      if (sql == null || !Dependencies.namesIn(sql).contains(column.name())) {
        continue;
      }
      if (!other.isHidden()) {
        throw StatementErrors.at(
            drop.column(),
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "column "
                + column.name()
                + " cannot be dropped: "
                + other.name()
                + " is generated from it",
            "drop that column first");
      }
      kept.add(i);
    }
    return kept;
  }

  /** A view needs the column if it fails without it, or if it has a star. */
  private void freeViews(Alteration alteration, DropColumn drop, ColumnChange change) {
    Set<ViewDefinition> readers = dependencies.viewsOn(change.relations());
    if (readers.isEmpty()) {
      return;
    }
    Set<ViewDefinition> views = dependencies.viewsOnColumn(alteration.table.name(), "");
    Set<Long> failing =
        new DependentTexts(scope).invalidated(alteration.changes(), change::concerns);
    readers.stream().filter(view -> failing.contains(view.id())).forEach(views::add);
    if (views.isEmpty()) {
      return;
    }
    requireCascade(drop, "view " + Dependencies.list(views));
    views.addAll(dependencies.viewsOn(views.stream().map(ViewDefinition::name).toList()));
    views.forEach(view -> alteration.after.add(dependencies.drop(view)));
  }

  private void freePolicies(Alteration alteration, DropColumn drop, String column) {
    PolicyTexts texts = new PolicyTexts(scope);
    for (RowPolicy policy : texts.naming(alteration.table.id(), column)) {
      requireCascade(drop, "policy " + policy.name());
      alteration.before.add(new CatalogChange.DropPolicy(policy.tableId(), policy.name()));
    }
    for (TierPolicy policy : new TierPolicyPlanner(scope).naming(alteration.table, column)) {
      requireCascade(drop, "tier policy " + policy.name());
      alteration.before.add(new CatalogChange.DropTierPolicy(policy.tableId(), policy.name()));
    }
    for (RowPolicy policy : texts.reading(List.of(alteration.table.name()))) {
      throw DropSet.needed(
          drop.column(), "a column of table " + alteration.table.name(), "policy " + policy.name());
    }
  }

  private void freeGraphs(
      Alteration alteration, DropColumn drop, String column, OrdinalShift shift) {
    for (PropertyGraphDefinition graph : dependencies.graphsOn(alteration.table.id())) {
      if (shift.isUsed(graph, alteration.table.id())
          || isNamedInProperty(graph, alteration.table.id(), column)) {
        requireCascade(drop, "property graph " + graph.name());
        alteration.before.add(new CatalogChange.DropGraph(graph.id()));
      }
    }
  }

  /** A graph whose columns move is another object: its adjacency reads rows by their ordinals. */
  private void renewGraphs(Alteration alteration) {
    ColumnPositions positions =
        new ColumnPositions(alteration.table, alteration.draft.definition());
    for (PropertyGraphDefinition graph : dependencies.graphsOn(alteration.table.id())) {
      boolean dropped = alteration.before.contains(new CatalogChange.DropGraph(graph.id()));
      PropertyGraphDefinition moved = dropped ? graph : positions.moved(graph);
      if (!moved.equals(graph)) {
        alteration.after.add(new CatalogChange.CreateGraph(moved.withId(scope.newId()), true));
      }
    }
  }

  private boolean isNamedInProperty(PropertyGraphDefinition graph, long tableId, String column) {
    return OrdinalShift.labels(graph, tableId).stream()
        .flatMap(label -> label.properties().stream())
        .anyMatch(property ->
            property.expressionSql() != null
                && Dependencies.namesIn(property.expressionSql()).contains(column));
  }

  private void freeTriggers(Alteration alteration, DropColumn drop, String column) {
    for (TriggerDefinition trigger : scope.catalog().triggersOf(alteration.table.id())) {
      String condition = trigger.condition();
      if (trigger.columns().contains(column)
          || (condition != null && Dependencies.namesIn(condition).contains(column))) {
        requireCascade(drop, "trigger " + trigger.name());
        alteration.before.add(new CatalogChange.DropTrigger(trigger.id()));
      }
    }
  }

  private void freeReferences(Alteration alteration, DropColumn drop, int ordinal) {
    for (TableDefinition other : dependencies.referring(alteration.table.id())) {
      TableDraft draft = new TableDraft(other);
      boolean loses =
          draft.foreignKeys.removeIf(key ->
              key.referencedTableId() == alteration.table.id()
                  && key.referencedColumns().contains(ordinal));
      if (loses) {
        requireCascade(drop, "a foreign key of table " + other.name());
        alteration.before.add(new CatalogChange.AlterTable(draft.definition()));
      }
    }
  }

  private void moveOwn(
      Alteration alteration, DropColumn drop, ColumnDefinition column, OrdinalShift shift) {
    TableDraft draft = alteration.draft;
    if (draft.primaryKey != null) {
      draft.primaryKey =
          shift.hits(draft.primaryKey.columns()) ? null : shift.moved(draft.primaryKey);
    }
    draft.uniqueKeys.removeIf(key -> shift.hits(key.columns()));
    draft.uniqueKeys.replaceAll(shift::moved);
    draft.checks.removeIf(check -> Dependencies.namesIn(check.sql()).contains(column.name()));
    if (draft.partitioning != null) {
      draft.partitioning =
          draft.partitioning.map(partition ->
              partition.withConstraints(
                  partition.checks().stream()
                      .filter(check -> !Dependencies.namesIn(check.sql()).contains(column.name()))
                      .toList(),
                  partition.notNull().stream().filter(id -> id != column.id()).toList()));
    }
    draft.foreignKeys.removeIf(key ->
        shift.hits(key.columns())
            || (key.referencedTableId() == draft.id && shift.hits(key.referencedColumns())));
    draft.foreignKeys.replaceAll(key ->
        shift.moved(
            key,
            shift.moved(key.columns()),
            key.referencedTableId() == draft.id
                ? shift.moved(key.referencedColumns())
                : key.referencedColumns()));
    TieringDefinition tiering = draft.tiering;
    if (tiering != null && shift.hits(List.of(tiering.column()))) {
      requireCascade(drop, "the TIERING clause of the table");
      draft.tiering = null;
    } else if (tiering != null) {
      draft.tiering = new TieringDefinition(shift.moved(tiering.column()), tiering.steps());
    }
    draft.columns.remove(shift.dropped());
  }

  private void moveIndexes(Alteration alteration, OrdinalShift shift, Set<Integer> kept) {
    for (IndexDefinition index : scope.catalog().indexesOf(alteration.table.id())) {
      boolean gone =
          shift.hits(index.allColumns()) || index.columns().stream().anyMatch(kept::contains);
      if (gone || shift.touches(index.allColumns())) {
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
      }
      if (gone) {
        alteration.draft.uniqueKeys.removeIf(key -> key.name().equals(index.name().name()));
      } else if (shift.touches(index.allColumns())) {
        alteration.after.add(
            new CatalogChange.CreateIndex(
                index.moved(scope.newId(), index.name(), index.tableId(), shift::moved)));
      }
    }
    for (VectorIndexDefinition index : scope.catalog().vectorIndexesOf(alteration.table.id())) {
      List<Integer> column = List.of(index.column());
      boolean gone = shift.hits(column) || kept.contains(index.column());
      boolean touched = gone || shift.touches(column) || shift.touches(index.includedColumns());
      if (touched) {
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
      }
      if (touched && !gone) {
        alteration.after.add(
            new CatalogChange.CreateVectorIndex(shift.moved(index, scope.newId())));
      }
    }
    moveTextIndexes(alteration, shift);
  }

  /** An index over several columns goes with any of them, as an ordinary one does. */
  private void moveTextIndexes(Alteration alteration, OrdinalShift shift) {
    for (TextIndexDefinition index : scope.catalog().textIndexesOf(alteration.table.id())) {
      if (shift.touches(index.columns())) {
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
      }
      if (shift.touches(index.columns()) && !shift.hits(index.columns())) {
        alteration.after.add(
            new CatalogChange.CreateTextIndex(
                new TextIndexDefinition(
                    scope.newId(),
                    index.name(),
                    index.tableId(),
                    shift.moved(index.columns()),
                    index.language())));
      }
    }
  }

  private static void requireCascade(DropColumn drop, String by) {
    if (!drop.cascade()) {
      throw DropSet.needed(
          drop.column(), "column \"" + CatalogNames.last(drop.column()) + "\"", by);
    }
  }
}
