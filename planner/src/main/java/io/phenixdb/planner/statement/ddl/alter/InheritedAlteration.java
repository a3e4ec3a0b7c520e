package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.SetLineage;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.alter.AddColumn;
import io.phenixdb.parser.ddl.alter.AddConstraint;
import io.phenixdb.parser.ddl.alter.AddTierPolicy;
import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.parser.ddl.alter.DropConstraint;
import io.phenixdb.parser.ddl.alter.DropTierPolicy;
import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.parser.ddl.alter.RenameColumn;
import io.phenixdb.parser.ddl.alter.RenameConstraint;
import io.phenixdb.parser.ddl.alter.SetColumnDefault;
import io.phenixdb.parser.ddl.alter.SetColumnNotNull;
import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.parser.ddl.alter.SetTiering;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ConstraintPlanner;
import io.phenixdb.planner.statement.ddl.table.LineagePlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.ddl.table.TieringPlanner;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Plans one action of ALTER TABLE for a child, parent or typed table. Inherited properties cannot
 * change in the child alone. A change of a parent propagates to its children, in a stage for each
 * table. Used once.
 */
public final class InheritedAlteration {
  private static final String TAG = "ALTER TABLE";

  private final DdlScope scope;
  private final Inheritance inheritance;
  private final TableDefinition table;
  private final SqlNode action;
  private final boolean only;
  private final List<Function<DdlScope, Command>> stages = new ArrayList<>();

  /**
   * Plans an action.
   *
   * @param only whether the statement leaves out the tables that inherit
   */
  public InheritedAlteration(DdlScope scope, TableDefinition table, SqlNode action, boolean only) {
    this.scope = scope;
    this.inheritance = new Inheritance(scope.catalog());
    this.table = table;
    this.action = action;
    this.only = only;
  }

  /** The command for an action that a statement asks for. */
  Command plan() {
    if (Lineage.of(table).typeId() != 0
        && (action instanceof AddColumn || changedColumn() != null)) {
      throw StatementErrors.at(
          action,
          SqlState.WRONG_OBJECT_TYPE,
          "the columns of the typed table " + table.name() + " follow its type",
          "write ALTER TYPE ... CASCADE");
    }
    if (changedColumn() instanceof String column
        && !inheritance.givingColumn(table, column).isEmpty()) {
      throw invalid("column \"" + column + "\" is inherited: change it in the parent table");
    }
    if (changedCheck() instanceof String check
        && !inheritance.givingCheck(table, check).isEmpty()) {
      throw invalid("constraint \"" + check + "\" is inherited: change it in the parent table");
    }
    return passedOn();
  }

  /** The command for an action that comes from a parent or from the table's type. */
  public Command passedOn() {
    switch (action) {
      case AddColumn add -> addColumn(add);
      case AddConstraint add when add.constraint.constraintKind() == TableConstraint.Kind.CHECK ->
          addCheck(add.constraint);
      case AddConstraint add
          when add.constraint.constraintKind() == TableConstraint.Kind.PRIMARY_KEY && !only -> {
        own(table);
        add.constraint.columns.forEach(column ->
            stages.add(
                AlterTablePlanner.stage(
                    Trees.name(table.name()),
                    new SetColumnNotNull(
                        column.getParserPosition(), (SqlIdentifier) column, true))));
      }
      case DropColumn drop -> dropColumn(CatalogNames.last(drop.column));
      case DropConstraint drop -> dropCheck(CatalogNames.last(drop.constraint));
      case RenameColumn rename ->
          renameColumn(CatalogNames.last(rename.column), CatalogNames.last(rename.newName));
      case SetColumnType set ->
          family(each -> inheritance.givingColumn(each, CatalogNames.last(set.column)))
              .forEach(this::own);
      case RenameConstraint rename when isInheritable(rename.constraint) ->
          renameCheck(CatalogNames.last(rename.constraint), CatalogNames.last(rename.newName));
      case NamedAction named
          when named.action() == NamedAction.Kind.VALIDATE
              ? isInheritable(named.name)
              : dropsExpression(named) ->
          family(_ -> List.of()).forEach(this::own);
      case SetLineage set when set.action() == SetLineage.Kind.INHERIT -> {
        own(table);
        inheritance
            .family(table)
            .forEach(each -> stages.add(now -> withTierRules(now, each, set.name())));
      }
      case AddTierPolicy add -> tierPolicy(add.name, false);
      case DropTierPolicy drop -> tierPolicy(drop.name, true);
      case SetColumnDefault _, SetColumnNotNull _, SetTiering _ ->
          (only ? List.of(table) : inheritance.family(table)).forEach(this::own);
      default -> own(table);
    }
    return scope.inStages(TAG, stages);
  }

  private static boolean dropsExpression(NamedAction action) {
    return action.action() == NamedAction.Kind.DROP_EXPRESSION
        || action.action() == NamedAction.Kind.DROP_EXPRESSION_IF_EXISTS;
  }

  private boolean isInheritable(SqlIdentifier check) {
    return table.check(CatalogNames.last(check)) instanceof CheckDefinition own && !own.noInherit();
  }

  private @Nullable String changedColumn() {
    return switch (action) {
      case DropColumn drop -> CatalogNames.last(drop.column);
      case RenameColumn rename -> CatalogNames.last(rename.column);
      case SetColumnType set -> CatalogNames.last(set.column);
      case NamedAction named when dropsExpression(named) && Lineage.of(table).typeId() == 0 ->
          CatalogNames.last(named.name);
      default -> null;
    };
  }

  private @Nullable String changedCheck() {
    return switch (action) {
      case DropConstraint drop -> CatalogNames.last(drop.constraint);
      case RenameConstraint rename -> CatalogNames.last(rename.constraint);
      default -> null;
    };
  }

  private DatabaseException invalid(String message) {
    return StatementErrors.at(action, SqlState.INVALID_TABLE_DEFINITION, message);
  }

  private void requireHeirsIncluded() {
    if (only && !inheritance.children(table).isEmpty()) {
      throw invalid("the tables that inherit " + table.name() + " must change too: leave ONLY out");
    }
  }

  /**
   * The table and its heirs, which must all change.
   *
   * @param sources the parents from which a table has what changes; none may be outside
   */
  private List<TableDefinition> family(Function<TableDefinition, List<TableDefinition>> sources) {
    requireHeirsIncluded();
    List<TableDefinition> family = inheritance.family(table);
    for (TableDefinition heir : family.subList(1, family.size())) {
      if (!family.containsAll(sources.apply(heir))) {
        throw invalid("table " + heir.name() + " inherits that from another table too");
      }
    }
    return family;
  }

  private void own(TableDefinition each) {
    stages.add(now -> new AlterTablePlanner(now).alone(current(now, each), action));
  }

  private static TableDefinition current(DdlScope now, TableDefinition each) {
    return Objects.requireNonNull(now.catalog().table(each.id()));
  }

  private void mark(TableDefinition each, UnaryOperator<Lineage> change) {
    stages.add(now -> marked(now, each, change));
  }

  private static Command marked(DdlScope now, TableDefinition each, UnaryOperator<Lineage> change) {
    TableDraft draft = new TableDraft(current(now, each));
    draft.lineage = change.apply(draft.lineage);
    return DdlScope.changed(
        TAG,
        draft.lineage.equals(Lineage.of(current(now, each)))
            ? List.of()
            : List.of(new CatalogChange.AlterTable(draft.definition())));
  }

  /** Adds a stage for each child, which gets the child and this table as they are by then. */
  private void children(ChildStage stage) {
    inheritance
        .children(table)
        .forEach(
            child -> stages.add(now -> stage.plan(now, current(now, child), current(now, table))));
  }

  private interface ChildStage {
    Command plan(DdlScope now, TableDefinition child, TableDefinition parent);
  }

  /** An action on a child and its heirs, then a change of the child's lineage. */
  private static Command passOn(
      DdlScope now, TableDefinition child, SqlNode action, UnaryOperator<Lineage> change) {
    return now.inStages(
        TAG,
        List.of(
            _ -> new InheritedAlteration(now, child, action, false).passedOn(),
            later -> marked(later, child, change)));
  }

  private void addColumn(AddColumn add) {
    requireHeirsIncluded();
    var declared = add.column;
    String name = CatalogNames.last(declared.name);
    own(table);
    if (table.columnOrdinal(name) >= 0) {
      return;
    }
    if (declared.properties.identity() != null && !inheritance.children(table).isEmpty()) {
      throw invalid("an identity or serial column cannot be added to a table that others inherit");
    }
    AddColumn bare = new AddColumn(add.getParserPosition(), declared.withoutConstraints(), false);
    children((now, child, parent) -> {
      if (child.columnOrdinal(name) < 0) {
        return passOn(now, child, bare, lineage -> lineage.withColumn(name, true));
      }
      LineagePlanner.requireSameType(
          action,
          child.columns().get(child.columnOrdinal(name)),
          parent.columns().get(parent.columnOrdinal(name)));
      return DdlScope.changed(TAG, List.of());
    });
    passOnChecks();
  }

  private static Command withTierRules(DdlScope now, TableDefinition heir, SqlIdentifier parent) {
    TableDraft draft = new TableDraft(current(now, heir));
    List<CatalogChange> changes =
        new ArrayList<>(
            TieringPlanner.inherit(draft, List.of(now.names().table(parent)), now.catalog()));
    if (!Objects.equals(draft.tiering, heir.tiering())) {
      changes.add(new CatalogChange.AlterTable(draft.definition()));
    }
    return DdlScope.changed(TAG, changes);
  }

  /** Passes the action on to the descendants that have a policy, or to those that lack it. */
  private void tierPolicy(SqlIdentifier written, boolean present) {
    own(table);
    if (only) {
      return;
    }
    String name = CatalogNames.last(written);
    for (TableDefinition heir : inheritance.descendants(table)) {
      if ((TierPolicyPlanner.find(scope.catalog(), heir, name) != null) != present) {
        continue;
      }
      if (present) {
        own(heir);
      } else {
        stages.add(now -> {
          TierPolicy added =
              Objects.requireNonNull(TierPolicyPlanner.find(now.catalog(), table, name));
          return DdlScope.changed(
              TAG, List.of(new CatalogChange.PutTierPolicy(added.ofTable(heir.id()))));
        });
      }
    }
  }

  private void addCheck(TableConstraint constraint) {
    if (constraint.name instanceof SqlIdentifier written
        && Lineage.of(table).inheritedChecks().contains(CatalogNames.last(written))) {
      // The same check as an inherited one becomes the table's own.
      TableDraft draft = new TableDraft(table);
      draft.checks.clear();
      new ConstraintPlanner(scope).add(draft, constraint, null);
      var unused = LineagePlanner.has(scope, constraint, table, draft.checks.getLast());
      mark(table, lineage -> lineage.withCheck(CatalogNames.last(written), false));
      return;
    }
    own(table);
    if (!constraint.timing.noInherit()) {
      requireHeirsIncluded();
      passOnChecks();
    }
  }

  /** Gives each child the checks that this table has got. */
  private void passOnChecks() {
    children((now, child, parent) ->
        now.inStages(
            TAG,
            parent.checks().stream()
                .filter(
                    check -> !check.noInherit() && !LineagePlanner.has(scope, action, child, check))
                .<Function<DdlScope, Command>>map(check ->
                    later ->
                        passOn(
                            later,
                            current(later, child),
                            added(check),
                            lineage -> lineage.withCheck(check.name(), true)))
                .toList()));
  }

  private AddConstraint added(CheckDefinition check) {
    SqlParserPos position = action.getParserPosition();
    return new AddConstraint(
        position,
        TableConstraint.check(position, Trees.name(check.name()), StoredSql.expression(check.sql()))
            .with(new TableConstraint.Timing(false, false, check.notValid(), false)));
  }

  private void dropColumn(String name) {
    own(table);
    mark(table, lineage -> lineage.withColumn(name, false));
    children((now, child, _) -> {
      boolean orphan =
          Lineage.of(child).inheritedColumns().contains(name)
              && new Inheritance(now.catalog()).givingColumn(child, name).isEmpty();
      return orphan && !only
          ? passOn(now, child, action, lineage -> lineage)
          : marked(now, child, lineage -> only ? lineage.withColumn(name, false) : lineage);
    });
  }

  private void dropCheck(String name) {
    own(table);
    mark(table, lineage -> lineage.withCheck(name, false));
    children((now, child, _) -> {
      boolean orphan =
          Lineage.of(child).inheritedChecks().contains(name)
              && new Inheritance(now.catalog()).givingCheck(child, name).isEmpty();
      return orphan && !only
          ? passOn(now, child, action, lineage -> lineage)
          : marked(now, child, lineage -> only ? lineage.withCheck(name, false) : lineage);
    });
  }

  private void renameColumn(String old, String name) {
    for (TableDefinition each : family(heir -> inheritance.givingColumn(heir, old))) {
      own(each);
      mark(
          each,
          lineage ->
              lineage
                  .withColumn(name, lineage.inheritedColumns().contains(old))
                  .withColumn(old, false));
    }
  }

  private void renameCheck(String old, String name) {
    for (TableDefinition each : family(heir -> inheritance.givingCheck(heir, old))) {
      own(each);
      mark(
          each,
          lineage ->
              lineage
                  .withCheck(name, lineage.inheritedChecks().contains(old))
                  .withCheck(old, false));
    }
  }
}
