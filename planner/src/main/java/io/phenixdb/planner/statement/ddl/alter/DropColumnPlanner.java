package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.IndexedColumns;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.ddl.table.ValidTimePlanner;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ColumnPositions;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Plans ALTER TABLE DROP COLUMN: the column's own keys, checks and indexes go with it; what other
 * objects need of it goes with CASCADE only. The ordinals of later columns decrease by one in the
 * table's definition and its indexes. The catalog renumbers those in other objects.
 */
public record DropColumnPlanner(DdlScope scope) {

  /** Adds the loss of a column, and of what it takes along, to an alteration. */
  public void drop(Alteration alteration, DropColumn drop) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.findColumn(draft.definition(), drop.column);
    if (ordinal < 0 && drop.ifExists) {
      alteration.notice("column \"" + CatalogNames.last(drop.column) + "\" does not exist");
      return;
    }
    ordinal = CatalogNames.column(draft.definition(), drop.column);

    if (alteration.table.columns().size() != draft.columns.size()) {
      throw StatementErrors.unsupported(
          drop, "DROP COLUMN must be the only action", "write a statement of its own");
    }
    ColumnDefinition column = draft.columns.get(ordinal);
    HistoryPlanner.requireFree(draft, drop.column, column);
    ValidTimePlanner.requireFree(draft, drop.column, column);
    Set<Integer> kept = keptExpressions(draft, drop, column);
    OrdinalShift shift = new OrdinalShift(ordinal);
    freeDependents(alteration, drop, column.name(), shift);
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
  }

  /** The hidden columns that an index has for expressions over a column: they go with it. */
  private Set<Integer> keptExpressions(TableDraft draft, DropColumn drop, ColumnDefinition column) {
    Set<Integer> kept = new LinkedHashSet<>();
    for (int i = 0; i < draft.columns.size(); i++) {
      ColumnDefinition other = draft.columns.get(i);
      String sql = other.generationSql();
      if (sql == null || !scope.definitions().reads(draft.id, sql, column.name())) {
        continue;
      }
      if (!other.isHidden()) {
        throw StatementErrors.at(
            drop.column,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "column %s cannot be dropped: %s is generated from it"
                .formatted(column.name(), other.name()),
            "drop that column first");
      }
      kept.add(i);
    }
    return kept;
  }

  private void freeDependents(
      Alteration alteration, DropColumn drop, String column, OrdinalShift shift) {
    long id = alteration.table.id();
    DropSet drops = new DropSet(scope, drop.cascade);
    Set<StoredText.Kind> own =
        Set.of(StoredText.Kind.CHECK, StoredText.Kind.INDEX, StoredText.Kind.PARTITION_KEY);
    drops.addDependents(
        new Reference(id, column),
        "column \"" + column + "\"",
        text -> text.ownerId() != id || !own.contains(text.kind()));
    if (scope.catalog().sequence(alteration.table.columns().get(shift.dropped()).sequenceId())
            instanceof SequenceDefinition serial
        && serial.ownerTableId() == id) {
      drops.addDependents(Reference.to(serial.id()), "sequence " + serial.name(), _ -> true);
    }
    for (PropertyGraphDefinition graph : scope.catalog().graphsOf(id)) {
      if (shift.isUsed(graph, id)) {
        requireCascade(drop, "property graph " + graph.name());
        drops.add(graph);
      }
    }
    for (TriggerDefinition trigger : scope.catalog().triggersOf(id)) {
      if (trigger.columns().contains(column)) {
        requireCascade(drop, "trigger " + trigger.name());
        drops.add(trigger);
      }
    }
    alteration.before.addAll(drops.changes(drop.column));
  }

  /** A graph whose columns move is another object: its adjacency reads rows by their ordinals. */
  private void renewGraphs(Alteration alteration) {
    ColumnPositions positions =
        new ColumnPositions(alteration.table, alteration.draft.definition());
    for (PropertyGraphDefinition graph : scope.catalog().graphsOf(alteration.table.id())) {
      boolean dropped = alteration.before.contains(new CatalogChange.DropGraph(graph.id()));
      PropertyGraphDefinition moved = dropped ? graph : positions.moved(graph);
      if (!moved.equals(graph)) {
        alteration.after.add(new CatalogChange.CreateGraph(moved.withId(scope.newId()), true));
      }
    }
  }

  private void freeReferences(Alteration alteration, DropColumn drop, int ordinal) {
    for (TableDefinition other : scope.referring(alteration.table.id())) {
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
    draft.checks.removeIf(check -> scope.definitions().reads(draft.id, check.sql(), column.name()));
    if (draft.partitioning != null) {
      draft.partitioning =
          draft.partitioning.mapSpecial(partition ->
              partition.withConstraints(
                  partition.checks().stream()
                      .filter(
                          check -> !scope.definitions().reads(draft.id, check.sql(), column.name()))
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
      draft.tiering = tiering.on(shift.moved(tiering.column()));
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
      List<Integer> read = index.readColumns();
      boolean gone = shift.hits(read) || read.stream().anyMatch(kept::contains);
      boolean touched = gone || shift.touches(read) || shift.touches(index.includedColumns());
      if (touched) {
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
      }
      if (touched && !gone) {
        alteration.after.add(
            new CatalogChange.CreateVectorIndex(shift.moved(index, scope.newId())));
      }
    }
    moveTextIndexes(alteration, shift, kept);
  }

  /** An index over several columns goes with any of them, as an ordinary one does. */
  private void moveTextIndexes(Alteration alteration, OrdinalShift shift, Set<Integer> kept) {
    for (TextIndexDefinition index : scope.catalog().textIndexesOf(alteration.table.id())) {
      List<Integer> read = index.readColumns();
      boolean gone = shift.hits(read) || read.stream().anyMatch(kept::contains);
      if (gone || shift.touches(read)) {
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
      }
      if (!gone && shift.touches(read)) {
        alteration.after.add(
            new CatalogChange.CreateTextIndex(
                new TextIndexDefinition(
                    scope.newId(),
                    index.name(),
                    index.tableId(),
                    shift.moved(index.columns()),
                    index.language(),
                    index.options(),
                    shift.moved(index.predicate()))));
      }
    }
  }

  private static void requireCascade(DropColumn drop, String by) {
    if (!drop.cascade) {
      throw DropSet.needed(drop.column, "column \"" + CatalogNames.last(drop.column) + "\"", by);
    }
  }
}
