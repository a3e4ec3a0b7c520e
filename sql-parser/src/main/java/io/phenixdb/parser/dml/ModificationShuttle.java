package io.phenixdb.parser.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.time.PortionClause;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * A shuttle that also visits the clauses of INSERT, UPDATE and DELETE that are no operands of
 * Calcite's nodes: FROM, USING, FOR PORTION OF, ON CONFLICT and RETURNING. It returns the same node
 * if nothing in it changes.
 */
public class ModificationShuttle extends SqlShuttle {
  private int changedClauses;

  /** Returns a tree with the replacements of this shuttle. */
  public final SqlNode in(SqlNode tree) {
    return requireNonNull(tree.accept(this));
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    SqlNode visited = super.visit(call);
    int before = changedClauses;
    SqlNode rebuilt =
        switch (visited) {
          case InsertStatement insert -> withClauses(insert);
          case UpdateStatement update -> withClauses(update);
          case DeleteStatement delete -> withClauses(delete);
          case null, default -> visited;
        };
    return changedClauses == before ? visited : rebuilt;
  }

  private SqlNode withClauses(InsertStatement insert) {
    return new InsertStatement(
        insert.getParserPosition(),
        insert.getTargetTable(),
        insert.getTargetColumnList(),
        insert.getSource(),
        new InsertStatement.Clauses(
            insert.alias(),
            insert.isDefaultValues(),
            insert.overriding(),
            (ConflictClause) clause(insert.conflict()),
            (SqlNodeList) clause(insert.returning())));
  }

  private SqlNode withClauses(UpdateStatement update) {
    return new UpdateStatement(
        update.getParserPosition(),
        new UpdateStatement.UpdateTarget(
            update.getTargetTable(),
            update.getAlias(),
            clause(update.from()),
            (PortionClause) clause(update.portion())),
        update.getTargetColumnList(),
        update.getSourceExpressionList(),
        update.getCondition(),
        (SqlNodeList) clause(update.returning()));
  }

  private SqlNode withClauses(DeleteStatement delete) {
    return new DeleteStatement(
        delete.getParserPosition(),
        new DeleteStatement.DeleteTarget(
            delete.getTargetTable(),
            delete.getAlias(),
            clause(delete.using()),
            (PortionClause) clause(delete.portion())),
        delete.getCondition(),
        (SqlNodeList) clause(delete.returning()));
  }

  @SuppressWarnings("ReferenceEquality") // a shuttle returns the same node if nothing changes
  private @Nullable SqlNode clause(@Nullable SqlNode clause) {
    SqlNode visited = clause == null ? null : in(clause);
    if (visited != clause) {
      changedClauses++;
    }
    return visited;
  }
}
