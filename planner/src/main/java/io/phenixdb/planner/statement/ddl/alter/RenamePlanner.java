package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.parser.ddl.alter.RenameColumn;
import io.phenixdb.parser.ddl.alter.RenameTable;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;

/** Plans RENAME COLUMN, RENAME TO and SET SCHEMA. Stored texts follow when the command is bound. */
record RenamePlanner(DdlScope scope) {

  void column(Alteration alteration, RenameColumn rename) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), rename.column);
    String oldName = draft.columns.get(ordinal).name();
    String newName = CatalogNames.last(rename.newName);
    ColumnPlanner.requireNewName(draft, rename.newName, newName);

    draft.columns.set(ordinal, draft.columns.get(ordinal).withName(newName));
    Set<Long> functions = new HashSet<>();
    for (TriggerDefinition trigger : scope.catalog().triggersOf(draft.id)) {
      functions.add(trigger.functionId());
      if (trigger.columns().contains(oldName)) {
        List<String> columns =
            trigger.columns().stream().map(name -> name.equals(oldName) ? newName : name).toList();
        alteration.after.add(
            new CatalogChange.PutTrigger(trigger.with(columns, trigger.condition())));
      }
    }
    alteration.warn(
        FunctionBodies.warning(
            scope.catalog(),
            oldName,
            function ->
                functions.contains(function.id())
                    || FunctionBodies.mentions(function.body(), draft.name.name())));
  }

  /** RENAME COLUMN of a view. */
  Command column(AlterTable statement, ViewDefinition view, RenameColumn rename) {
    String oldName = CatalogNames.last(rename.column);
    String newName = CatalogNames.last(rename.newName);
    if (!view.columnNames().contains(oldName)) {
      throw StatementErrors.at(
          rename.column, SqlState.UNDEFINED_COLUMN, "column \"" + oldName + "\" does not exist");
    }
    if (view.columnNames().contains(newName)) {
      throw StatementErrors.at(
          rename.newName, SqlState.DUPLICATE_COLUMN, "column \"" + newName + "\" already exists");
    }
    List<CatalogChange> changes =
        List.of(
            new CatalogChange.CreateView(
                view.withColumnNames(
                    view.columnNames().stream()
                        .map(name -> name.equals(oldName) ? newName : name)
                        .toList()),
                true));

    return new Command.ChangeCatalog(
        statement.title(),
        changes,
        FunctionBodies.warning(
            scope.catalog(),
            oldName,
            function -> FunctionBodies.mentions(function.body(), view.name().name())));
  }

  /** Whether an action is RENAME TO or SET SCHEMA. */
  static boolean renames(SqlNode action) {
    return action instanceof RenameTable
        || (action instanceof NamedAction named && named.action() == NamedAction.Kind.SET_SCHEMA);
  }

  /** The name that RENAME TO or SET SCHEMA gives a relation; it is free. */
  private QualifiedName newName(QualifiedName old, SqlNode action) {
    QualifiedName name;
    if (action instanceof RenameTable rename) {
      name = new QualifiedName(old.schema(), CatalogNames.last(rename.newName));
    } else {
      name = scope.movedTo(((NamedAction) action).name, old);
    }
    if (action instanceof RenameTable || !name.equals(old)) {
      scope.requireUnused(action, name);
    }
    return name;
  }

  /** RENAME TO or SET SCHEMA of a sequence. */
  Command sequence(AlterTable statement, SequenceDefinition sequence, SqlNode action) {
    if (sequence.ownerTableId() != 0 && !(action instanceof RenameTable)) {
      throw StatementErrors.unsupported(
          action, "an owned sequence cannot move to another schema", "move its table");
    }
    List<CatalogChange> changes =
        List.of(new CatalogChange.AlterSequence(sequence.named(newName(sequence.name(), action))));
    return DdlScope.changed(statement.title(), changes);
  }

  /** The indexes and sequences of a table follow it to another schema. */
  private void moveParts(Alteration alteration, SqlNode action, String schema) {
    TableDefinition table = alteration.table;
    if (table.partitioning() != null || table.continuous() != null) {
      throw StatementErrors.unsupported(
          action,
          "a partitioned table or a continuous aggregate cannot move to another schema",
          null);
    }
    new IndexRenewal(scope).rename(alteration, index -> new QualifiedName(schema, index.name()));
    for (SequenceDefinition sequence : scope.catalog().sequencesOf(table.id())) {

      alteration.after.add(
          new CatalogChange.AlterSequence(
              sequence.named(new QualifiedName(schema, sequence.name().name()))));
    }
  }

  void table(Alteration alteration, SqlNode action) {
    TableDraft draft = alteration.draft;
    QualifiedName name = newName(draft.name, action);
    if (!name.schema().equals(draft.name.schema())) {
      moveParts(alteration, action, name.schema());
    }

    alteration.warn(
        FunctionBodies.warning(scope.catalog(), draft.name.name(), _ -> !name.equals(draft.name)));
    draft.name = name;
  }

  /** RENAME TO of a partition or a view. */
  Command view(AlterTable statement, ViewDefinition view, SqlNode rename) {
    QualifiedName name = newName(view.name(), rename);
    if (!name.schema().equals(view.name().schema())
        && scope.catalog().partitioned(view.id()) != null) {
      throw StatementErrors.unsupported(rename, "a partition cannot move to another schema", null);
    }
    List<CatalogChange> changes =
        List.of(new CatalogChange.CreateView(view.with(name, view.sql()), true));

    return new Command.ChangeCatalog(
        statement.title(),
        changes,
        FunctionBodies.warning(
            scope.catalog(), view.name().name(), _ -> !name.equals(view.name())));
  }
}
