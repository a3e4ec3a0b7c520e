package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.RefreshMaterializedView;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.continuous.AggregateQueries;
import io.phenixdb.planner.binder.continuous.FinalRows;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Command.RefreshContinuous.Revision;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans the statements that change final buckets of a continuous aggregate. */
public record AggregateRevisions(DdlScope scope) {

  /** Plans a DELETE; null unless its target is a view that may have final buckets. */
  public @Nullable Command delete(DeleteStatement statement) {
    if (scope.catalog().continuousAggregates().isEmpty()
        || !(statement.getTargetTable() instanceof SqlIdentifier name)
        || !(scope.names().findTable(name) instanceof TableDefinition view)
        || !AggregateRetention.mayHaveFinalBuckets(view, scope.catalog())) {
      return null;
    }
    if (statement.using() != null || statement.returning() != null || statement.portion() != null) {
      throw StatementErrors.unsupported(
          statement,
          "a DELETE from a continuous aggregate has no USING, FOR PORTION OF or RETURNING",
          "name other tables in a subquery");
    }
    SqlIdentifier alias = statement.getAlias();
    FinalRows rows =
        rows(
            view,
            alias == null ? view.name().name() : alias.getSimple(),
            Objects.requireNonNullElse(statement.getCondition(), Trees.truth(true)));
    return command(view, rows.toDelete(), null);
  }

  /** Plans REFRESH MATERIALIZED VIEW with a condition. */
  Command refresh(RefreshMaterializedView statement, TableDefinition view, SqlNode condition) {
    if (view.continuous() == null) {
      throw StatementErrors.at(
          statement.name,
          SqlState.WRONG_OBJECT_TYPE,
          view.name() + " is no continuous aggregate, so it is refreshed as a whole",
          "leave out WHERE");
    }
    FinalRows rows = rows(view, view.name().name(), condition);
    rows.requireKeysOnly();
    return command(view, rows.toRecompute(), rows.recomputed());
  }

  private FinalRows rows(TableDefinition view, String alias, SqlNode condition) {
    scope.requireOwner(view);
    return new FinalRows(view, alias, condition, scope.context(), scope.queries());
  }

  private Command command(TableDefinition view, SqlNode old, @Nullable SqlNode replacement) {
    var _ = scope.queries().columns(CopyingShuttle.copy(old));
    Revision revision =
        new Revision(
            part(old),
            replacement == null ? null : part(replacement),
            scope.queries().parameters());
    return new AggregateQueries(view, scope.context(), scope.queries())
        .refresh(Command.RefreshContinuous.Extent.STALE)
        .with(revision);
  }

  private Substatement part(SqlNode query) {
    return new StatementTree(
        _ -> CopyingShuttle.copy(query), scope.context().resolution().variables());
  }
}
