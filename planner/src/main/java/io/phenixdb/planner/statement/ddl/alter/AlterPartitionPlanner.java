package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.CreateIndex;
import io.phenixdb.parser.ddl.IndexColumn;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.alter.AddConstraint;
import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.ddl.alter.DropConstraint;
import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.parser.ddl.alter.SetColumnNotNull;
import io.phenixdb.parser.ddl.alter.SetReplicaIdentity;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ConstraintPlanner;
import io.phenixdb.planner.statement.ddl.table.IndexPlanner;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Plans ALTER TABLE of a partition: the constraints that hold for its rows alone. Used once. */
final class AlterPartitionPlanner {
  private final DdlScope scope;
  private final PartitionedRelation relation;
  private final Partition partition;
  private final AlterTable statement;
  private final Alteration alteration;

  AlterPartitionPlanner(DdlScope scope, PartitionedRelation relation, AlterTable statement) {
    this.scope = scope;
    this.relation = relation;
    this.partition = relation.path().getLast();
    this.statement = statement;
    this.alteration = new Alteration(scope, relation.table());
  }

  /** The command for a statement with one action. */
  Command plan() {
    return switch (statement.actions.getFirst()) {
      case AddConstraint add -> add(add.constraint);
      case DropConstraint drop -> drop(drop);
      case SetReplicaIdentity _ ->
          DdlScope.ignored(statement.title(), "a partition has the replica identity of its table");
      case SetColumnNotNull set -> setNotNull(set);
      case NamedAction named
          when named.action() == NamedAction.Kind.ENABLE_TRIGGER
              || named.action() == NamedAction.Kind.DISABLE_TRIGGER -> {
        new TriggerStates(scope, alteration, named).plan(partition.viewId());
        yield alteration.command(statement.title());
      }
      default -> throw unsupported();
    };
  }

  private DatabaseException unsupported() {
    return StatementErrors.unsupported(
        statement.table,
        "a partition has no columns, defaults or foreign keys of its own",
        "alter " + relation.table().name());
  }

  private Command with(List<CheckDefinition> checks, List<Integer> notNull) {
    alteration.draft.partitioning =
        relation.with(partition.withConstraints(checks, notNull)).partitioning();
    return alteration.command(statement.title());
  }

  private Command add(TableConstraint constraint) {
    TableDraft own = new TableDraft(relation.table().id(), relation.name());
    own.columns.addAll(relation.table().columns());
    own.checks.addAll(relation.checks());
    new ConstraintPlanner(scope).add(own, constraint, null);
    if (!own.newIndexes.isEmpty() && own.newIndexes.stream().allMatch(this::isInherited)) {
      return DdlScope.ignored(statement.title(), "the partition has such a constraint");
    }
    return switch (constraint.constraintKind()) {
      case CHECK -> addCheck(constraint, own.checks.getLast());
      case PRIMARY_KEY, UNIQUE -> addKey(constraint, own);
      default -> throw unsupported();
    };
  }

  /** Whether the table has a deferrable key or an exclusion constraint already. */
  private boolean isInherited(IndexDefinition index) {
    return scope.catalog().indexesOf(relation.table().id()).stream()
        .anyMatch(other ->
            other.columns().equals(index.columns())
                && Objects.equals(other.constraint(), index.constraint()));
  }

  private Command addCheck(TableConstraint constraint, CheckDefinition check) {
    boolean notValid = constraint.timing.notValid();
    if (!notValid) {
      alteration.verify(constraint, check, relation.view());
    }
    return with(
        Stream.concat(
                partition.checks().stream(),
                Stream.of(notValid ? check.validFrom(scope.newId()) : check))
            .toList(),
        partition.notNull());
  }

  /** A unique index of the partition, unless the table has the same key. */
  private Command addKey(TableConstraint constraint, TableDraft own) {
    if (constraint.timing.deferrable()) {
      throw StatementErrors.unsupported(
          constraint, "a key of a partition cannot be deferrable", null);
    }
    KeyDefinition key = own.definition().keys().getFirst();
    SqlParserPos position = constraint.getParserPosition();
    List<Function<DdlScope, Command>> stages = new ArrayList<>();
    List<SqlNode> columns = new ArrayList<>();
    for (SqlNode column : constraint.columns) {
      columns.add(new IndexColumn(position, column, null, false, false));
      if (constraint.constraintKind() == TableConstraint.Kind.PRIMARY_KEY) {
        stages.add(
            AlterTablePlanner.stage(
                statement.table, new SetColumnNotNull(position, (SqlIdentifier) column, true)));
      }
    }
    if (relation.table().keys().stream()
        .noneMatch(other -> other.columns().equals(key.columns()))) {
      CreateIndex index =
          new CreateIndex(
              position,
              new CreateIndex.Clauses(
                  new SqlIdentifier(key.name(), position),
                  statement.table,
                  true,
                  false,
                  null,
                  new SqlNodeList(columns, position),
                  null,
                  null,
                  null,
                  false));
      stages.add(now ->
          InheritedIndexes.plan(
              now, index, statement.table, index.clauses.name(), new IndexPlanner(now)::plan));
    }
    return scope.inStages(statement.title(), stages);
  }

  private Command drop(DropConstraint drop) {
    String name = CatalogNames.last(drop.constraint);
    List<CheckDefinition> rest =
        partition.checks().stream().filter(check -> !check.name().equals(name)).toList();
    if (rest.size() < partition.checks().size()) {
      return with(rest, partition.notNull());
    }
    IndexDefinition index =
        scope.catalog().index(new QualifiedName(relation.table().name().schema(), name));
    if (index != null
        && index.unique()
        && index.tableId() == relation.table().id()
        && new PartitionConditions(relation.table()).isOf(index, partition.viewId())) {
      DropSet drops = new DropSet(scope, drop.cascade);
      drops.add(index);
      return DdlScope.changed(statement.title(), drops.changes(drop));
    }
    if (alteration.draft.isConstraint(name)
        || relation.checks().stream().anyMatch(check -> check.name().equals(name))) {
      throw StatementErrors.at(
          drop,
          SqlState.INVALID_TABLE_DEFINITION,
          "constraint \"" + name + "\" is inherited and cannot be dropped from the partition");
    }
    String missing =
        "constraint \"" + name + "\" of partition " + relation.name() + " does not exist";
    if (!drop.ifExists) {
      throw StatementErrors.at(drop, SqlState.UNDEFINED_OBJECT, missing);
    }
    return DdlScope.skipped(statement.title(), missing);
  }

  private Command setNotNull(SetColumnNotNull set) {
    int ordinal = CatalogNames.column(relation.table(), set.column);
    ColumnDefinition column = relation.table().columns().get(ordinal);
    Set<Integer> notNull = new TreeSet<>(partition.notNull());
    if (!set.notNull && !notNull.remove(column.id()) && !relation.isNullable(column)) {
      throw StatementErrors.at(
          set,
          SqlState.INVALID_TABLE_DEFINITION,
          "column \"" + column.name() + "\" is NOT NULL in the parent table");
    }
    if (set.notNull && relation.isNullable(column)) {
      notNull.add(column.id());
      alteration.touch(
          set,
          List.of(ordinal),
          now ->
              Trees.and(
                  relation.condition(now),
                  Trees.apply(SqlStdOperatorTable.IS_NULL, Trees.name(column.name()))));
    }
    return with(partition.checks(), List.copyOf(notNull));
  }
}
