package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.ddl.SetLineage;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.TieringClause;
import io.phenixdb.parser.ddl.alter.AddColumn;
import io.phenixdb.parser.ddl.alter.AddConstraint;
import io.phenixdb.parser.ddl.alter.AddPeriod;
import io.phenixdb.parser.ddl.alter.AddTierPolicy;
import io.phenixdb.parser.ddl.alter.AlterIdentity;
import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.ddl.alter.AlterVersioning;
import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.parser.ddl.alter.DropConstraint;
import io.phenixdb.parser.ddl.alter.DropTierPolicy;
import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.parser.ddl.alter.RenameColumn;
import io.phenixdb.parser.ddl.alter.RenameConstraint;
import io.phenixdb.parser.ddl.alter.RenameTable;
import io.phenixdb.parser.ddl.alter.SetColumnDefault;
import io.phenixdb.parser.ddl.alter.SetColumnNotNull;
import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.parser.ddl.alter.SetDistribution;
import io.phenixdb.parser.ddl.alter.SetReplicaIdentity;
import io.phenixdb.parser.ddl.alter.SetRowSecurity;
import io.phenixdb.parser.ddl.alter.SetTier;
import io.phenixdb.parser.ddl.alter.SetTiering;
import io.phenixdb.parser.ddl.alter.SetViewOptions;
import io.phenixdb.parser.foreign.SetForeignOptions;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.time.PeriodDefinition;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.continuous.AggregateQueries;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.statement.ddl.replication.ReplicaIdentities;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.ConstraintPlanner;
import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.statement.ddl.table.DistributionPlanner;
import io.phenixdb.planner.statement.ddl.table.GenerationPlanner;
import io.phenixdb.planner.statement.ddl.table.LineagePlanner;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.ddl.table.TenantOption;
import io.phenixdb.planner.statement.ddl.table.TieringPlanner;
import io.phenixdb.planner.statement.ddl.table.ValidTimePlanner;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Plans ALTER TABLE. Actions take effect in their order; all changes are made together.
 *
 * <p>Storage validates keys and NOT NULL. Any other new condition on existing rows is verified by
 * an UPDATE of the rows that it concerns, which runs after the change in the same transaction and
 * raises what any update would.
 */
public record AlterTablePlanner(DdlScope scope) {

  /** Plans ALTER TABLE. */
  public Command plan(AlterTable statement) {
    TableDefinition table = scope.names().findTable(statement.table);
    if (statement.object == SchemaObject.FOREIGN_TABLE && (table != null || !statement.ifExists)) {
      var _ = scope.names().foreignTable(statement.table);
    }
    ViewDefinition view =
        table == null ? scope.names().find(statement.table, scope.catalog()::view) : null;
    if (view != null) {
      return ofView(statement, view);
    }
    if (table == null && ofOtherRelation(statement) instanceof Command other) {
      return other;
    }
    if (table == null && statement.ifExists) {
      return DdlScope.skipped(
          statement.title(), "table \"" + CatalogNames.text(statement.table) + "\" does not exist");
    }
    TableDefinition found = scope.names().table(statement.table);
    scope.requireOwner(found);
    checkOnly(statement, found);
    for (SqlNode action : statement.actions) {
      if (action instanceof SetTier setTier) {
        if (statement.actions.size() > 1) {
          throw StatementErrors.unsupported(
              action, "SET TIER must be the only action", "write a statement of its own");
        }
        CatalogNames.requireLocal(found, action, "have tiers");
        return setTier(found, setTier, statement.table instanceof OnlyName);
      }
    }
    if (found.lineage() != null
        || (found.query() == null
            && statement.actions.stream().anyMatch(SetLineage.class::isInstance))
        || !new Inheritance(scope.catalog()).children(found).isEmpty()) {
      return statement.actions.size() > 1
          ? oneByOne(statement)
          : new InheritedAlteration(
                  scope, found, statement.actions.getFirst(), statement.table instanceof OnlyName)
              .plan();
    }
    if (statement.actions.size() > 1
        && statement.actions.stream().noneMatch(AlterTablePlanner::needsOthers)
        && !statement.actions.stream().allMatch(AddColumn.class::isInstance)) {
      return oneByOne(statement);
    }
    if (found.continuous() != null && statement.actions.getFirst() instanceof AddColumn add) {
      return statement.actions.size() > 1
          ? oneByOne(statement)
          : new AggregateColumnPlanner(scope, found).plan(statement.title(), add);
    }
    if (found.query() == null
        || !statement.actions.stream()
            .allMatch(action ->
                action instanceof SetRowSecurity
                    || action instanceof SetReplicaIdentity
                    || action instanceof SetViewOptions
                    || (action instanceof SetTiering && found.continuous() != null)
                    || (RenamePlanner.renames(action) && found.continuous() == null))) {
      var unused = scope.names().filledByUsers(statement.table);
    }
    return alone(found, statement);
  }

  /**
   * Refuses ONLY where the partitions would change too. pg_dump writes it for keys and defaults.
   */
  private void checkOnly(AlterTable statement, TableDefinition table) {
    if (!(statement.table instanceof OnlyName)
        || table.partitioning() == null
        || table.partitioning().partitions().isEmpty()) {
      return;
    }
    for (SqlNode action : statement.actions) {
      boolean inherited =
          switch (action) {
            case AddColumn _, DropColumn _, RenameColumn _, SetColumnType _ -> true;
            case SetColumnNotNull set ->
                set.notNull
                    == table.columns().get(CatalogNames.column(table, set.column)).nullable();
            case AddConstraint add ->
                add.constraint.constraintKind() == TableConstraint.Kind.CHECK
                    || add.constraint.reference != null;
            case DropConstraint drop ->
                table.checks().stream()
                    .anyMatch(check -> check.name().equals(CatalogNames.last(drop.constraint)));
            case NamedAction named when named.action().name().matches("(EN|DIS)ABLE_.*") ->
                scope.catalog().triggersOf(table.id()).stream()
                    .anyMatch(TriggerDefinition::eachRow);
            default -> false;
          };
      if (inherited) {
        throw StatementErrors.at(
            action,
            // PostgreSQL can switch a trigger without those of the partitions.
            action instanceof NamedAction
                ? SqlState.FEATURE_NOT_SUPPORTED
                : SqlState.INVALID_TABLE_DEFINITION,
            "this changes the partitions of " + table.name() + " too",
            "remove ONLY");
      }
    }
  }

  /** An action on one table, whatever it inherits and whatever inherits it. */
  Command alone(TableDefinition table, SqlNode action) {
    return alone(
        table,
        new AlterTable(
            action.getParserPosition(), Trees.name(table.name()), false, SqlNodeList.of(action)));
  }

  private Command alone(TableDefinition table, AlterTable statement) {
    if (statement.actions.getFirst() instanceof DropColumn drop && drop.cascade) {
      for (ColumnDefinition generated : table.visibleColumns()) {
        if (SystemVersioning.words(table, generated) == null
            && scope
                .definitions()
                .reads(table.id(), generated.generationSql(), CatalogNames.last(drop.column))) {
          return scope.inStages(
              statement.title(),
              List.of(
                  DropSet.columnDrop(table.id(), generated.name()),
                  now ->
                      new AlterTablePlanner(now)
                          .alone(
                              Objects.requireNonNull(now.catalog().table(table.id())), statement)));
        }
      }
    }
    RowTypeUsers users = new RowTypeUsers(scope, table);
    users.requireNoCycle(statement);
    return users.exist()
        ? users.around(statement, now -> new AlterTablePlanner(now).applied(table, statement))
        : applied(table, statement);
  }

  private Command applied(TableDefinition table, AlterTable statement) {
    Alteration alteration = new Alteration(scope, table);
    for (SqlNode action : statement.actions) {
      apply(alteration, action);
    }
    TenantOption.requireType(alteration.draft, statement);
    alteration.after.addAll(new RowTypeUsers(scope, alteration.draft.definition()).changes());
    alteration.onlyRenames =
        statement.actions.stream()
            .allMatch(action -> action instanceof RenameColumn || RenamePlanner.renames(action));
    if (!alteration.onlyRenames) {
      new GenerationPlanner(scope).check(statement, alteration.draft.definition());
    }
    return alteration.command(statement.title());
  }

  /** Whether an action may be valid only together with the others of its statement. */
  private static boolean needsOthers(SqlNode action) {
    return action instanceof AddPeriod
        || action instanceof AlterVersioning
        || action instanceof SetTiering
        || RenamePlanner.renames(action);
  }

  /** Each action as a statement of its own. Constraints are dropped first, as in PostgreSQL. */
  private Command oneByOne(AlterTable statement) {
    if (readsRetypedColumn(statement)) {
      if (scope.names().findTable(statement.table) instanceof TableDefinition table
          && table.lineage() == null
          && new Inheritance(scope.catalog()).children(table).isEmpty()) {
        return withTypesTogether(statement);
      }
      throw StatementErrors.unsupported(
          statement,
          "with inheritance, USING cannot read a column whose type an earlier action changes",
          "write a statement for each column");
    }
    return scope.inStages(
        statement.title(),
        statement.actions.stream()
            .sorted(Comparator.comparing(action -> !(action instanceof DropConstraint)))
            .map(action -> stage(statement.table, action))
            .toList());
  }

  /** Whether a USING reads another column whose type an earlier action changes. */
  private static boolean readsRetypedColumn(AlterTable statement) {
    Set<String> retyped = new HashSet<>();
    for (SqlNode action : statement.actions) {
      if (action instanceof SetColumnType set) {
        String own = CatalogNames.last(set.column);
        if (set.using instanceof SqlNode using
            && Calls.names(using).stream()
                .map(CatalogNames::last)
                .anyMatch(name -> !name.equals(own) && retyped.contains(name))) {
          return true;
        }
        retyped.add(own);
      }
    }
    return false;
  }

  /**
   * Changes all types in one stage, so that each USING reads the original row. As in PostgreSQL,
   * constraints and defaults are dropped before that.
   */
  private Command withTypesTogether(AlterTable statement) {
    SqlIdentifier name = statement.table;
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    List<Function<DdlScope, Command>> later = new ArrayList<>();
    List<SqlNode> types = new ArrayList<>();
    for (SqlNode action : statement.actions) {
      switch (action) {
        case SetColumnType _ -> types.add(action);
        case DropConstraint _ -> stages.add(stage(name, action));
        case SetColumnDefault set when set.value == null -> stages.add(stage(name, action));
        default -> later.add(stage(name, action));
      }
    }
    AlterTable together =
        new AlterTable(statement.getParserPosition(), name, false, Trees.list(types));
    stages.add(now -> new AlterTablePlanner(now).alone(now.names().filledByUsers(name), together));
    stages.addAll(later);
    return scope.inStages(statement.title(), stages);
  }

  /** One action on a table as a stage of a definition. */
  public static Function<DdlScope, Command> stage(SqlIdentifier table, SqlNode action) {
    return now ->
        new AlterTablePlanner(now)
            .plan(new AlterTable(action.getParserPosition(), table, false, SqlNodeList.of(action)));
  }

  /** The renaming of a sequence or an index; null for anything else. */
  private @Nullable Command ofOtherRelation(AlterTable statement) {
    SqlNode action = statement.actions.getFirst();
    if (statement.actions.size() > 1 || !RenamePlanner.renames(action)) {
      return null;
    }
    if (scope.names().find(statement.table, scope.catalog()::sequence)
        instanceof SequenceDefinition sequence) {
      return new RenamePlanner(scope).sequence(statement, sequence, action);
    }
    IndexRenewal indexes = new IndexRenewal(scope);
    if (!(indexes.tableOf(statement.table) instanceof TableDefinition table)
        || !(action instanceof RenameTable rename)) {
      return null;
    }
    String old = CatalogNames.last(statement.table);
    QualifiedName name =
        new QualifiedName(table.name().schema(), CatalogNames.last(rename.newName));
    scope.requireUnused(rename, name);
    Alteration alteration = new Alteration(scope, table);
    if (table.keys().stream().anyMatch(key -> key.name().equals(old))) {
      new ConstraintAlterations(scope, alteration)
          .rename(
              new RenameConstraint(rename.getParserPosition(), statement.table, rename.newName));
    } else {
      indexes.rename(alteration, index -> index.name().equals(old) ? name : index);
    }
    return alteration.command(statement.title());
  }

  private void apply(Alteration alteration, NamedAction action) {
    switch (action.action()) {
      case SET_SCHEMA -> new RenamePlanner(scope).table(alteration, action);
      case DROP_EXPRESSION, DROP_EXPRESSION_IF_EXISTS -> dropExpression(alteration, action);
      case VALIDATE -> new ConstraintStates(alteration, action).validate();
      case NOT_DEFERRABLE -> new ConstraintStates(alteration, action).time(false, false);
      case DEFERRABLE -> new ConstraintStates(alteration, action).time(true, false);
      case DEFERRED -> new ConstraintStates(alteration, action).time(true, true);
      case ENABLE_TRIGGER, ENABLE_ALWAYS, ENABLE_REPLICA, DISABLE_TRIGGER ->
          new TriggerStates(scope, alteration, action).plan(alteration.table.id());
    }
  }

  private static void dropExpression(Alteration alteration, NamedAction action) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), action.name);
    ColumnDefinition column = draft.columns.get(ordinal);
    HistoryPlanner.requireFree(draft, action.name, column);
    if (!column.isGenerated() && action.action() == NamedAction.Kind.DROP_EXPRESSION) {
      throw StatementErrors.at(
          action,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "column \"" + column.name() + "\" is not generated");
    }
    draft.columns.set(ordinal, column.generatedAs(null));
  }

  private Command ofView(AlterTable statement, ViewDefinition view) {
    if (statement.actions.size() == 1 && RenamePlanner.renames(statement.actions.getFirst())) {
      return new RenamePlanner(scope).view(statement, view, statement.actions.getFirst());
    }
    if (PartitionedRelation.partition(statement.table, scope)
        instanceof PartitionedRelation partition) {
      return statement.actions.size() > 1
          ? oneByOne(statement)
          : new AlterPartitionPlanner(scope, partition, statement).plan();
    }
    if (statement.actions.size() > 1) {
      return oneByOne(statement);
    }
    return switch (statement.actions.getFirst()) {
      case SetViewOptions options -> ViewOptions.alter(statement, view, options);
      case RenameColumn rename -> new RenamePlanner(scope).column(statement, view, rename);
      default ->
          throw StatementErrors.at(
              statement.table,
              SqlState.WRONG_OBJECT_TYPE,
              view.name() + " is a view: only its names and its options can be altered");
    };
  }

  private void apply(Alteration alteration, SqlNode action) {
    switch (action) {
      case AddColumn add -> addColumn(alteration, add);
      case DropColumn drop -> new DropColumnPlanner(scope).drop(alteration, drop);
      case RenameColumn rename -> new RenamePlanner(scope).column(alteration, rename);
      case RenameTable rename -> new RenamePlanner(scope).table(alteration, rename);
      case RenameConstraint rename -> new ConstraintAlterations(scope, alteration).rename(rename);
      case NamedAction named -> apply(alteration, named);
      case AddConstraint add -> new ConstraintAlterations(scope, alteration).add(add.constraint);
      case DropConstraint drop -> new DropConstraintPlanner(scope).drop(alteration, drop);
      case SetColumnDefault set -> setDefault(alteration, set);
      case SetColumnNotNull set -> setNotNull(alteration, set);
      case SetForeignOptions set -> ForeignAlterations.setOptions(alteration, set);
      case SetColumnType set when alteration.table.isForeign() ->
          ForeignAlterations.setType(scope, alteration, set);
      case SetColumnType set -> new ColumnTypePlanner(scope).change(alteration, set);
      case SetLineage set -> new LineagePlanner(scope, alteration.draft).alter(set);
      case SetViewOptions set -> TenantOption.apply(alteration.draft, set.options, set.reset);
      case SetTiering set -> setTiering(alteration.draft, set);
      case SetDistribution set ->
          alteration.after.add(
              DistributionPlanner.ofExisting(alteration.draft.definition(), set.clause));
      case AddPeriod add -> addPeriod(alteration, add.period);
      case AlterVersioning alter -> new HistoryPlanner(scope).alter(alteration, alter);
      case AlterIdentity alter -> new IdentityPlanner(scope).alter(alteration, alter);
      case SetRowSecurity set -> setRowSecurity(alteration, set);
      case SetReplicaIdentity set ->
          alteration.after.add(
              ReplicaIdentities.set(alteration.draft.definition(), set, scope.catalog()));
      case AddTierPolicy add -> new TierPolicyPlanner(scope).add(alteration, add);
      case DropTierPolicy drop -> new TierPolicyPlanner(scope).drop(alteration, drop);
      default ->
          throw StatementErrors.unsupported(
              action, "this action of ALTER TABLE is not supported", null);
    }
  }

  private void addColumn(Alteration alteration, AddColumn add) {
    TableDraft draft = alteration.draft;
    if (add.ifNotExists && CatalogNames.findColumn(draft.definition(), add.column.name) >= 0) {
      alteration.notice("column \"" + CatalogNames.last(add.column.name) + "\" exists");
      return;
    }
    if (add.column.rowTime() != null) {
      throw StatementErrors.unsupported(
          add,
          "columns for the times of rows are declared by CREATE TABLE alone",
          "write ADD SYSTEM VERSIONING, which has hidden ones: row_start and row_end");
    }

    // Ids of added columns lie above those of CREATE TABLE and are never given twice.
    int columnId = ColumnPlanner.newId(scope);
    new ColumnPlanner(scope).append(draft, add.column, columnId, alteration.before);
    ColumnDefinition column = draft.columns.getLast();
    ConstraintPlanner constraints = new ConstraintPlanner(scope);
    List<TableConstraint> added = add.column.constraints();
    constraints.addKeys(draft, added);
    constraints.addConditions(draft, added, column.name());
    boolean checked =
        added.stream().anyMatch(c -> c.constraintKind() == TableConstraint.Kind.CHECK);
    SqlNode value = add.column.properties.defaultValue();
    TypeDefinition domain = scope.catalog().type(column.domainId());

    boolean restricted = !added.isEmpty() || domain != null || column.type().row() != null;
    if (value != null && !restricted && ConstantDefaults.isConstant(value, column.type())) {
      alteration.fillAll(add, column, Trees.cast(value, column.type().withCollation(null)));
    } else if (column.identity() != IdentityKind.NONE
        || column.isGenerated()
        || column.defaultSql() != null
        || domain != null) {
      alteration.fill(add, column.name(), Trees.defaultValue(), null);
    } else if (checked) {
      alteration.fill(add, column.name(), Trees.name(column.name()), null);
    }
  }

  private void setTiering(TableDraft draft, SetTiering set) {
    TieringClause clause = set.clause;
    draft.tiering = clause == null ? null : TieringPlanner.plan(draft, clause, scope);
    AggregateRetention.requireKept(draft.definition(), scope.catalog());
    ContinuousAggregatePlanner.checkTiering(draft.definition(), set, scope);
  }

  private static void addPeriod(Alteration alteration, PeriodDefinition period) {
    ValidTimePlanner.add(alteration.draft, period);
    alteration.touch(
        period, List.of(CatalogNames.column(alteration.draft.definition(), period.start)), null);
  }

  private void setNotNull(Alteration alteration, SetColumnNotNull set) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), set.column);
    ColumnDefinition column = draft.columns.get(ordinal);
    if (!set.notNull) {
      boolean inKey = draft.primaryKey != null && draft.primaryKey.columns().contains(ordinal);
      inKey |=
          scope.catalog().indexesOf(draft.id).stream()
              .anyMatch(index -> index.isPrimaryKey() && index.columns().contains(ordinal));
      if (inKey || column.identity().isDeclared()) {
        throw StatementErrors.at(
            set.column,
            column.identity().isDeclared()
                ? SqlState.SYNTAX_ERROR
                : SqlState.INVALID_TABLE_DEFINITION,
            "column \"" + column.name() + "\" is part of the primary key or an identity");
      }
    }
    draft.columns.set(ordinal, column.withNullable(!set.notNull));
  }

  private void setDefault(Alteration alteration, SetColumnDefault set) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), set.column);
    ColumnDefinition column = draft.columns.get(ordinal);
    if (column.identity().isDeclared() || column.isGenerated()) {
      throw StatementErrors.at(
          set.column,
          SqlState.SYNTAX_ERROR,
          "column \"" + column.name() + "\" is an identity or generated: it cannot have a default");
    }
    String text = new ColumnPlanner(scope).defaultText(set.value, column.type());

    SequenceDefinition sequence =
        new IdentityPlanner(scope).ownSequence(alteration, column, set.value);
    draft.columns.set(
        ordinal,
        sequence == null
            ? column.withDefault(text).withIdentity(IdentityKind.NONE, 0)
            : column.withDefault(null).withIdentity(IdentityKind.SERIAL, sequence.id()));
  }

  private void setRowSecurity(Alteration alteration, SetRowSecurity set) {
    RowSecurity known = scope.catalog().rowPolicies().security(alteration.table.id());
    for (CatalogChange change : alteration.after) {
      known = change instanceof CatalogChange.SetRowSecurity other ? other.security() : known;
    }
    alteration.after.add(
        new CatalogChange.SetRowSecurity(
            new RowSecurity(
                alteration.table.id(),
                set.force ? known.enabled() : set.on,
                set.force ? set.on : known.forced())));
  }

  private Command setTier(TableDefinition table, SetTier node, boolean only) {
    TierPlace target = TieringPlanner.place(node.tier, scope.catalog());
    List<TableDefinition> tables =
        only ? List.of(table) : new Inheritance(scope.catalog()).family(table);
    return new Command.SetTier(
        table,
        target,
        tables.stream().map(each -> rowsToMove(each, table.name().name(), node, target)).toList());
  }

  private Command.SetTier.Rows rowsToMove(
      TableDefinition table, String name, SetTier node, TierPlace target) {
    SqlParserPos position = node.getParserPosition();
    SqlIdentifier full =
        table.continuous() == null
            ? new SqlIdentifier(List.of(table.name().schema(), table.name().name()), position)
            : AggregateQueries.Part.STORED.identifier(table);
    SqlNodeList tiers = new SqlNodeList(position);
    for (Tier other : Tier.values()) {
      // Rows of COLD may lie in a tier of one's own.
      if (other != target.tier() || (other == Tier.COLD && !scope.catalog().tiers().isEmpty())) {
        tiers.add(new SqlIdentifier(other.name(), position));
      }
    }
    TieredTable others = new TieredTable(position, OnlyName.withPartitions(full), tiers);
    SqlIdentifier alias = new SqlIdentifier(name, position);
    SqlNode rowId =
        SqlStdOperatorTable.AS.createCall(
            position,
            new SqlIdentifier(List.of(name, "$row_id"), position),
            new SqlIdentifier("row_id", position));
    SqlSelect rows =
        Selects.of(
            position,
            new SqlNodeList(List.of(rowId), position),
            SqlStdOperatorTable.AS.createCall(position, others, alias),
            node.where);
    PlannedStatement.Query query = scope.queries().query(rows);
    return new Command.SetTier.Rows(table, query);
  }
}
