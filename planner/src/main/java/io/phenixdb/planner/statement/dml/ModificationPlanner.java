package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.time.AdvanceConsumer;
import io.phenixdb.parser.time.DeleteHistory;
import io.phenixdb.parser.time.InsertHistory;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.changes.Consumers;
import io.phenixdb.planner.statement.query.StatementScope;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans statements that change rows. */
public final class ModificationPlanner {
  private ModificationPlanner() {}

  /**
   * The plan of INSERT, UPDATE, DELETE or MERGE, or of a WITH that has one of them; null for any
   * other statement.
   */
  public static PlannedStatement.@Nullable Modification plan(SqlNode node, StatementScope scope) {
    PlannedStatement.Modification planned = planByKind(node, scope);
    if (planned != null) {
      ForeignChanges.requireSupported(planned.plan(), node);
    }
    return planned;
  }

  /**
   * A query that locks rows runs as a modification does: in a transaction that may write, and again
   * if a row has changed. Any other query stays as it is.
   */
  public static PlannedStatement asStatement(PlannedStatement.Query query) {
    PhysicalPlan plan = query.plan();
    return Effects.locksRows(plan)
        ? new PlannedStatement.Modification(
            new ModifyPlan.WithModifications(
                List.of(), plan, plan.columns(), plan.notes(), Set.of()),
            query.columns(),
            query.parameters())
        : query;
  }

  private static PlannedStatement.@Nullable Modification planByKind(
      SqlNode node, StatementScope scope) {
    return switch (node) {
      case InsertStatement insert -> new InsertPlanner(insert, scope).plan();
      case UpdateStatement update when update.portion() != null ->
          new MergePlanner(scope).planPortion(PortionChanges.update(update, scope));
      case DeleteStatement delete when delete.portion() != null ->
          new MergePlanner(scope).planPortion(PortionChanges.delete(delete, scope));
      case UpdateStatement update -> new ChangePlanner(scope).update(update);
      case DeleteStatement delete -> new ChangePlanner(scope).delete(delete);
      case DeleteHistory delete -> HistoryDeletion.plan(delete, scope);
      case InsertHistory insert -> HistoryInsertion.plan(insert, scope);
      case AdvanceConsumer advance -> {
        Consumers consumers = Consumers.of(advance.table, scope.context());
        yield consumers.areKept()
            ? plan(consumers.advance(advance), scope)
            : null; // a command, which makes their table first
      }
      case MergeStatement merge -> new MergePlanner(scope).plan(merge);
      case WithStatement with -> new WithPlanner(scope).plan(with);
      default -> null;
    };
  }
}
