package io.phenixdb.planner.statement.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.time.AdvanceConsumer;
import io.phenixdb.parser.time.DeleteHistory;
import io.phenixdb.parser.time.InsertHistory;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.rewrite.changes.Consumers;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** Plans statements that change rows. */
public final class ModificationPlanner {
  private ModificationPlanner() {}

  /**
   * The plan of INSERT, UPDATE, DELETE, MERGE or SELECT ... FOR UPDATE, or of a WITH that has one
   * of them; null for any other statement.
   */
  @SuppressWarnings("ReferenceEquality") // the same node if there is nothing to remove
  public static PlannedStatement.@Nullable Modification plan(SqlNode node, StatementScope scope) {
    SqlNode unlocked =
        node instanceof WithStatement || WithStatement.isModification(node)
            ? LockingSubqueries.removedFrom(node)
            : node;
    return unlocked == node
        ? supported(planByKind(node, scope), node)
        : withLockingSubqueries(node, unlocked, scope);
  }

  /** The plan of a locking query whose rows the rest of the statement reads. */
  static PlannedStatement.Modification part(RowLock lock, StatementScope scope) {
    return requireNonNull(supported(new LockPlanner(scope, true).plan(lock), lock));
  }

  /** Raises 0A000 if the statement is invalid only because of its locking clauses. */
  private static PlannedStatement.@Nullable Modification withLockingSubqueries(
      SqlNode node, SqlNode unlocked, StatementScope scope) {
    SqlNodeList outer = scope.named();
    WithStatement with =
        node instanceof WithStatement written
            ? written
            : new WithStatement(node.getParserPosition(), SqlNodeList.EMPTY, node);
    try {
      return supported(planByKind(with, scope), node);
    } catch (DatabaseException error) {
      if (!LockingSubqueries.isRefusal(error)) {
        throw error;
      }
      scope.setNamed(outer);
      var unused = plan(unlocked, scope); // It raises the statement's own errors.
      throw error.state() == SqlState.INSUFFICIENT_PRIVILEGE
          ? error
          : LockingSubqueries.cannotLock(node, String.valueOf(error.getMessage()));
    }
  }

  private static PlannedStatement.@Nullable Modification supported(
      PlannedStatement.@Nullable Modification planned, SqlNode node) {
    if (planned != null) {
      ForeignChanges.requireSupported(planned.plan(), node);
    }
    return planned;
  }

  private static PlannedStatement.@Nullable Modification planByKind(
      SqlNode node, StatementScope scope) {
    return switch (node) {
      case InsertStatement insert -> new InsertPlanner(insert, scope).plan();
      case UpdateStatement update when update.portion() != null ->
          new MergePlanner(PortionChanges.update(update, scope), scope).plan();
      case DeleteStatement delete when delete.portion() != null ->
          new MergePlanner(PortionChanges.delete(delete, scope), scope).plan();
      case UpdateStatement update -> new ChangePlanner(scope).update(update);
      case DeleteStatement delete -> new ChangePlanner(scope).delete(delete);
      case DeleteHistory delete -> HistoryDeletion.plan(delete, scope);
      case InsertHistory insert -> HistoryInsertion.plan(insert, scope);
      case AdvanceConsumer advance -> {
        Consumers consumers = Consumers.of(advance.table(), scope.context());
        yield consumers.areKept()
            ? plan(consumers.advance(advance), scope)
            : null; // a command, which makes their table first
      }
      case MergeStatement merge -> MergePlanner.plan(merge, scope);
      case RowLock lock -> new LockPlanner(scope, false).plan(lock);
      case WithStatement with -> new WithPlanner(scope).plan(with);
      default -> null;
    };
  }
}
