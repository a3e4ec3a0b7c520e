package io.phenixdb.planner.ddl.alter;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.parser.ddl.alter.RenameColumn;
import io.phenixdb.parser.ddl.alter.RenameTable;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.access.AccessCheck;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.ddl.follow.ColumnChange;
import io.phenixdb.planner.ddl.follow.ColumnRenaming;
import io.phenixdb.planner.ddl.follow.DependentTexts;
import io.phenixdb.planner.ddl.follow.StoredText;
import io.phenixdb.planner.ddl.follow.StoredTexts;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.table.ColumnChanges;
import io.phenixdb.planner.ddl.table.ColumnPlanner;
import io.phenixdb.planner.ddl.table.TableDraft;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.planner.resolve.NameQualifier;
import io.phenixdb.planner.resolve.TableRenaming;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans RENAME COLUMN, RENAME TO and SET SCHEMA. The stored texts that have the old name get the
 * new one.
 */
final class RenamePlanner {
  private final DdlScope scope;

  RenamePlanner(DdlScope scope) {
    this.scope = scope;
  }

  void column(Alteration alteration, RenameColumn rename) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), rename.column());
    String oldName = draft.columns.get(ordinal).name();
    String newName = CatalogNames.last(rename.newName());
    ColumnPlanner.requireNewName(draft, rename.newName(), newName);
    alteration.followColumn(oldName, newName);
    DdlScope now = scope.ofDefinition(alteration.catalog(), scope.context().schema());
    ColumnRenaming renaming = new ColumnRenaming(now, rename, draft.definition(), oldName, newName);
    alteration.follow(StoredTexts.rewritten(now.catalog(), renaming::in, scope::newId));
    draft.columns.set(ordinal, ColumnChanges.named(draft.columns.get(ordinal), newName));
    Set<Long> functions = new HashSet<>();
    for (TriggerDefinition trigger : alteration.catalog().triggersOf(draft.id)) {
      functions.add(trigger.functionId());
      if (trigger.columns().contains(oldName)) {
        List<String> columns =
            trigger.columns().stream().map(name -> name.equals(oldName) ? newName : name).toList();
        alteration.follow(
            List.of(new CatalogChange.PutTrigger(trigger.with(columns, trigger.condition()))));
      }
    }
    alteration.warn(
        new DependentTexts(scope)
            .functionWarning(
                oldName,
                function ->
                    functions.contains(function.id())
                        || DependentTexts.mentions(function.body(), draft.name.name())));
  }

  /** RENAME COLUMN of a view. */
  Command column(AlterTable statement, ViewDefinition view, RenameColumn rename) {
    String oldName = CatalogNames.last(rename.column());
    String newName = CatalogNames.last(rename.newName());
    if (!view.columnNames().contains(oldName)) {
      throw StatementErrors.at(
          rename.column(), SqlState.UNDEFINED_COLUMN, "column \"" + oldName + "\" does not exist");
    }
    if (view.columnNames().contains(newName)) {
      throw StatementErrors.at(
          rename.newName(), SqlState.DUPLICATE_COLUMN, "column \"" + newName + "\" already exists");
    }
    List<CatalogChange> changes =
        new ArrayList<>(ColumnChange.of(view, oldName, newName).inViews(scope.catalog(), scope));
    changes.add(
        new CatalogChange.CreateView(
            view.withColumnNames(
                view.columnNames().stream()
                    .map(name -> name.equals(oldName) ? newName : name)
                    .toList()),
            true));
    DependentTexts dependents = new DependentTexts(scope);
    dependents.requireValid(
        rename,
        "rename column " + oldName,
        changes,
        text -> DependentTexts.mentions(text.sql(), view.name().name()));
    return new Command.ChangeCatalog(
        statement.title(),
        changes,
        dependents.functionWarning(
            oldName, function -> DependentTexts.mentions(function.body(), view.name().name())));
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
      name = new QualifiedName(old.schema(), CatalogNames.last(rename.newName()));
    } else {
      SqlIdentifier schema = ((NamedAction) action).name();
      name = new QualifiedName(scope.context().schemaNamed(CatalogNames.last(schema)), old.name());
      scope.names().requireOwnSchema(schema, name.schema());
      if (Stream.of(old, name)
          .anyMatch(each -> each.schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX))) {
        throw StatementErrors.unsupported(
            action, "objects cannot move into or out of a temporary schema", null);
      }
      new AccessCheck(scope.context()).requireCreate(name.schema());
    }
    scope.requireFree(action, name);
    return name;
  }

  /** RENAME TO or SET SCHEMA of a sequence. */
  Command sequence(AlterTable statement, SequenceDefinition sequence, SqlNode action) {
    List<CatalogChange> changes =
        List.of(new CatalogChange.AlterSequence(sequence.named(newName(sequence.name(), action))));
    new DependentTexts(scope)
        .requireValid(
            action,
            "rename " + sequence.name(),
            changes,
            text -> DependentTexts.mentions(text.sql(), sequence.name().name()));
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
    for (SequenceDefinition sequence : scope.catalog().sequences().values()) {
      if (sequence.ownerTableId() == table.id()) {
        alteration.after.add(
            new CatalogChange.AlterSequence(
                sequence.named(new QualifiedName(schema, sequence.name().name()))));
      }
    }
  }

  void table(Alteration alteration, SqlNode action) {
    TableDraft draft = alteration.draft;
    QualifiedName name = newName(draft.name, action);
    if (!name.schema().equals(draft.name.schema())) {
      moveParts(alteration, action, name.schema());
    }
    alteration.follow(renamed(alteration.catalog(), draft.name, name));
    alteration.warn(new DependentTexts(scope).functionWarning(draft.name.name(), function -> true));
    draft.name = name;
  }

  /** RENAME TO of a partition or a view. */
  Command view(AlterTable statement, ViewDefinition view, SqlNode rename) {
    QualifiedName name = newName(view.name(), rename);
    if (!name.schema().equals(view.name().schema())
        && scope.catalog().partitioned(view.id()) != null) {
      throw StatementErrors.unsupported(rename, "a partition cannot move to another schema", null);
    }
    List<CatalogChange> changes = new ArrayList<>(renamed(scope.catalog(), view.name(), name));
    changes.add(new CatalogChange.CreateView(view.with(name, view.sql()), true));
    DependentTexts dependents = new DependentTexts(scope);
    dependents.requireValid(
        rename,
        "rename " + view.name(),
        changes,
        text -> DependentTexts.mentions(text.sql(), view.name().name()));
    return new Command.ChangeCatalog(
        statement.title(),
        changes,
        dependents.functionWarning(view.name().name(), function -> true));
  }

  private List<CatalogChange> renamed(
      Catalog catalog, QualifiedName oldName, QualifiedName newName) {
    TableRenaming renaming = new TableRenaming(oldName, newName);
    return StoredTexts.rewritten(
        catalog,
        text -> {
          if (!text.sql().contains(Identifiers.text(oldName.name()))) {
            return text.sql();
          }
          SqlNode qualified =
              new NameQualifier(text.scopeIn(catalog, scope).context()).qualify(text.parse());
          String before = CanonicalText.of(qualified);
          boolean ofRow =
              text.kind() != StoredText.Kind.QUERY
                  && text.kind() != StoredText.Kind.TRIGGER
                  && text.table() != null
                  && text.table().name().equals(oldName);
          String after =
              CanonicalText.of(
                  ofRow ? renaming.inConditionOfTable(qualified) : renaming.in(qualified));
          return after.equals(before) ? text.sql() : after;
        },
        scope::newId);
  }
}
