package io.phenixdb.planner.statement.ddl.schema;

import static io.phenixdb.planner.syntax.SelectBuilder.select;

import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.alter.AddConstraint;
import io.phenixdb.parser.ddl.alter.SetColumnNotNull;
import io.phenixdb.parser.time.PartitionClause;
import io.phenixdb.parser.time.PartitionStatement;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.alter.AlterTablePlanner;
import io.phenixdb.planner.statement.ddl.alter.DropSet;
import io.phenixdb.planner.statement.ddl.routine.TriggerPlanner;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.PartitionKeys;
import io.phenixdb.planner.statement.ddl.table.PartitionViews;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Plans CREATE TABLE ... PARTITION OF, ATTACH PARTITION and DETACH PARTITION. Used once. */
public final class PartitionPlanner {
  private final DdlScope scope;
  private final PartitionStatement statement;
  private final PartitionedRelation parent;
  private final TableDefinition table;
  private final Partitioning level;

  /** Plans a statement; 42809 when its table has no PARTITION BY. */
  public PartitionPlanner(DdlScope scope, PartitionStatement statement) {
    this.scope = scope;
    this.statement = statement;
    this.parent = PartitionedRelation.of(statement.table, scope);
    this.table = parent.table();
    Partitioning partitioning = parent.partitioning();
    if (partitioning == null) {
      throw StatementErrors.at(
          statement.table,
          SqlState.WRONG_OBJECT_TYPE,
          "table " + parent.name() + " is not partitioned",
          "create it with PARTITION BY RANGE (column)");
    }
    this.level = partitioning;
  }

  /** The statement's command. */
  public Command plan() {
    return switch (statement.action) {
      case CREATE, CREATE_IF_ABSENT -> create();
      case ATTACH -> attach();
      case DETACH -> detach();
    };
  }

  private Command create() {
    QualifiedName name =
        statement.creation.temporary()
            ? scope.names().createdTemporary(statement.name)
            : scope.names().created(statement.name);
    if (statement.action == PartitionStatement.Action.CREATE_IF_ABSENT && scope.isRelation(name)) {
      return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
    }
    scope.requireFree(statement.name, name);
    requireSameLifetime(name);
    Command created = created(name);
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    stages.add(_ -> created);
    for (SqlNode constraint : statement.creation.constraints()) {
      stages.add(
          AlterTablePlanner.stage(
              Trees.name(name),
              constraint instanceof SqlIdentifier column
                  ? new SetColumnNotNull(column.getParserPosition(), column, true)
                  : new AddConstraint(
                      constraint.getParserPosition(), (TableConstraint) constraint)));
    }
    return scope.inStages(statement.title(), stages);
  }

  private Command created(QualifiedName name) {
    PartitionBounds bounds = bounds();
    PartitionClause clause = statement.creation.partitioning();
    Partitioning own = clause == null ? null : PartitionKeys.plan(clause, table, scope);
    requireRoom(own);
    List<Integer> order = parent.view() == null ? List.of() : parent.path().getLast().columnOrder();
    return bounds.then(
        statement.title(),
        computed -> inDefault(condition(computed)),
        "the default partition has rows within the bound",
        computed -> {
          Partition partition = computed.with(own).withColumnOrder(order);
          List<CatalogChange> changes =
              List.of(new CatalogChange.AlterTable(with(partition)), view(partition, name));
          return List.of(DdlScope.changed(statement.title(), changes));
        });
  }

  private void requireSameLifetime(QualifiedName name) {
    String temporary = scope.context().temporarySchema();
    if (name.schema().equals(temporary) != table.name().schema().equals(temporary)) {
      throw StatementErrors.at(
          statement.name,
          SqlState.WRONG_OBJECT_TYPE,
          "a table and its partitions are all temporary or all permanent");
    }
  }

  /** A table with an interval may have rows within the bound that a new level has no place for. */
  private void requireRoom(@Nullable Partitioning own) {
    if (own != null && level.widthSql() != null) {
      throw StatementErrors.unsupported(
          statement, "the partitions of a table with an interval cannot be partitioned", null);
    }
  }

  private PartitionBounds bounds() {
    return new PartitionBounds(Objects.requireNonNull(statement.bound), parent, scope);
  }

  /** What is true for the rows of a new partition alone. */
  private SqlNode condition(Partition partition) {
    PartitionConditions own = new PartitionConditions(table, level);
    return Trees.and(
        parent.condition(scope.catalog()), own.bound(own.of(partition), scope.catalog()));
  }

  /** A query for the rows that a new partition would take from the default one, if there is one. */
  private List<SelectBuilder> inDefault(SqlNode condition) {
    return level.hasDefault() ? List.of(rows(table.name(), condition)) : List.of();
  }

  private static SelectBuilder rows(QualifiedName of, SqlNode condition) {
    return select(Trees.name(HiddenColumns.ROW_ID)).from(Trees.name(of)).where(condition);
  }

  private TableDefinition with(Partition partition) {
    return parent.with(level.plus(partition));
  }

  private CatalogChange view(Partition partition, QualifiedName name) {
    return new CatalogChange.CreateView(
        PartitionViews.of(with(partition), partition.viewId(), name), false);
  }

  /** The rows move into the table, and a view takes the place of the one that they were in. */
  private Command attach() {
    TableDefinition other = scope.names().filledByUsers(statement.name);
    CatalogNames.requireLocal(other, statement, "be a partition");
    requireSameLifetime(other.name());
    AttachedTable attached = new AttachedTable(scope, other, parent);
    attached.requireFit(statement.name);
    requireRoom(other.partitioning());
    PartitionBounds bounds = bounds();
    DropSet drops = new DropSet(scope, false);
    drops.addReplaced(other);
    // The views of its own partitions stay, and are pointed to the table.
    List<CatalogChange> dropped =
        drops.changes(statement).stream()
            .filter(change -> !(change instanceof CatalogChange.DropView))
            .toList();
    return bounds.then(
        statement.title(),
        computed ->
            attached.hasColumnsOfParent() ? strays(other, computed, Trees.truth(true)) : List.of(),
        "its rows are not all within the bound, or the default partition has such",
        computed -> {
          if (!attached.hasColumnsOfParent()) {
            throw attached.otherColumns(statement.name);
          }
          Partition partition = attached.as(computed);
          List<CatalogChange> views = new ArrayList<>(dropped);
          views.add(view(partition, other.name()));
          List<CatalogChange> kept =
              new ArrayList<>(attached.rightsAndComments(partition.viewId()));
          for (TriggerDefinition trigger : scope.catalog().triggersOf(other.id())) {
            long id =
                trigger.relationId() == other.id() ? partition.viewId() : trigger.relationId();
            kept.addAll(
                new TriggerPlanner(scope)
                    .put(statement, trigger.moved(table.id(), id), with(partition), false));
          }
          SqlNode committed = Trees.greater(Trees.name(HiddenColumns.ROW_ID), Trees.number(0));
          List<CatalogChange> altered = List.of(new CatalogChange.AlterTable(with(partition)));
          Substatement all = StatementTree.of(rows(other.name(), Trees.truth(true)).build());
          return List.of(
              new Command.CopyRows(
                  new Command.ChangeAndFill(altered, List.of(), views, Map.of()),
                  new Command.SomeRows(other, all),
                  table.name(),
                  strays(other, computed, committed).stream()
                      .map(query -> StatementTree.of(query.build()))
                      .toList()),
              new Command.ChangeCatalog(statement.title(), kept, null));
        });
  }

  /** Queries for a table's rows outside a bound, and for some default rows within it. */
  private List<SelectBuilder> strays(TableDefinition other, Partition bound, SqlNode some) {
    SqlNode outside = Trees.apply(SqlStdOperatorTable.IS_NOT_TRUE, condition(bound));
    List<SelectBuilder> queries = new ArrayList<>(inDefault(Trees.and(condition(bound), some)));
    queries.add(rows(other.name(), outside));
    return queries;
  }

  /** The rows move into a table that takes the place of the view. */
  private Command detach() {
    PartitionedRelation partition = PartitionedRelation.partition(statement.name, scope);
    if (partition == null || level.path(partition.id()).size() != 1) {
      throw StatementErrors.at(
          statement.name,
          SqlState.UNDEFINED_TABLE,
          "\"" + CatalogNames.text(statement.name) + "\" is no partition of " + parent.name());
    }
    DetachedTable detached = new DetachedTable(scope, partition);
    DropSet indexes = new DropSet(scope, false);
    indexes.addIndexes(partition);
    Command.SomeRows rows = Partitions.rows(statement, table, partition.id(), scope);
    Command.ChangeAndFill creation = new Command.ChangeAndFill(detached.creation(), List.of());
    List<Command> steps =
        List.of(
            new Command.CopyRows(creation, rows, partition.name(), List.of()),
            new Command.Truncate(List.of(), List.of(), List.of(rows)),
            DdlScope.changed(statement.title(), indexes.changes(statement)));
    return scope.inStages(
        statement.title(),
        List.of(
            _ -> new Command.InSteps(statement.title(), null, _ -> steps),
            now -> DdlScope.changed(statement.title(), detached.completion(now))));
  }
}
