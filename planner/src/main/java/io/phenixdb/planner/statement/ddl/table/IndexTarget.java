package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a new vector or full-text index is over: those of a table or of a partition, and of
 * these the ones that satisfy a WHERE clause.
 *
 * @param condition what is true for them; null for all rows of the table
 */
record IndexTarget(DdlScope scope, PartitionedRelation relation, @Nullable SqlNode condition) {
  static IndexTarget of(DdlScope scope, SqlIdentifier name, @Nullable SqlNode where) {
    PartitionedRelation relation = PartitionedRelation.of(name, scope);
    if (relation.view() == null) {
      return new IndexTarget(scope, relation, where);
    }
    IndexPlanner.requireIndexable(name, relation, where);
    return new IndexTarget(
        scope, relation, new PartitionConditions(relation.table()).syntax(relation.id()));
  }

  TableDefinition table() {
    return relation.table();
  }

  /** The name of the index: the written one, or one after the table or the partition. */
  QualifiedName name(@Nullable SqlIdentifier written, List<String> words) {
    return new IndexPlanner(scope)
        .name(written, new QualifiedName(table().name().schema(), relation.name().name()), words);
  }

  /** The command that skips an index whose name is taken, or 42P07; null if the name is free. */
  @Nullable Command ifExists(Statement statement, QualifiedName name, boolean ifNotExists) {
    if (!scope.isIndex(name)) {
      return null;
    }
    String message = "relation \"" + name.name() + "\" already exists";
    if (!ifNotExists) {
      throw StatementErrors.at(statement, SqlState.DUPLICATE_TABLE, message);
    }
    return DdlScope.skipped(statement.title(), message);
  }

  /** The predicate of the index, for which the draft may gain hidden columns. */
  @Nullable IndexPredicate predicate(TableDraft draft) {
    return condition == null ? null : new IndexPredicatePlanner(scope, draft).plan(condition);
  }

  /** Creates the index with those columns. */
  Command command(Statement statement, TableDraft draft, CatalogChange creation) {
    return new IndexPlanner(scope)
        .command(statement, Trees.name(table().name()), draft, creation, null);
  }
}
