package io.phenixdb.planner.binder.continuous;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.atMost;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.less;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.not;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.planner.binder.continuous.AggregateQueries.Part;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.rewrite.tiering.TierAge;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * The queries of a statement that deletes or recomputes the rows of a continuous aggregate that
 * meet a condition. They run after a refresh, when all rows are stored. Confined to one thread.
 */
public final class FinalRows {
  private final TableDefinition view;
  private final AggregateQuery query;
  private final String alias;
  private final SqlNode condition;

  /** The rows of a view that meet a condition, which names the view by an alias. */
  public FinalRows(
      TableDefinition view,
      String alias,
      SqlNode condition,
      PlanningContext context,
      QueryPlanning planning) {
    this.view = view;
    this.query = AggregateQuery.of(view, context, planning);
    this.alias = alias;
    this.condition = condition;
  }

  /** Raises 0A000 unless the condition selects the same groups before and after their refresh. */
  public void requireKeysOnly() {
    for (SqlIdentifier name : Calls.outsideQueries(condition, SqlIdentifier.class)) {
      int ordinal = view.columnOrdinal(name.names.getLast());
      if (ordinal >= 0
          && ordinal != query.bucketOrdinal()
          && !query.keyOrdinals().contains(ordinal)) {
        throw StatementErrors.unsupported(
            name,
            "the condition of a refresh cannot read " + name + ", which the refresh may change",
            "name only the columns that the view groups by");
      }
    }
  }

  /** A query for the id of each row, and its bucket as a text if that is not final. */
  public SqlNode toDelete() {
    return stored(condition, isFinal());
  }

  /** A query for the id of each final row, and its bucket as a text if the input may lack rows. */
  public SqlNode toRecompute() {
    return stored(and(condition, isFinal()), isComplete());
  }

  /** A query for the rows that replace those of {@link #toRecompute}, with all columns. */
  public SqlNode recomputed() {
    List<String> columns = view.columns().stream().map(column -> column.name()).toList();
    return select(Trees.columns(alias, columns))
        .from(Part.WHOLE.identifier(view), alias)
        .where(and(condition, isFinal(), isComplete()))
        .build();
  }

  private SqlNode stored(SqlNode wanted, SqlNode allowed) {
    SqlNode refused =
        when(
            apply(SqlStdOperatorTable.IS_NOT_TRUE, allowed),
            call("coalesce", cast(bucket(), DataType.VARCHAR), text("NULL")),
            null);
    return select(name(alias, HiddenColumns.ROW_ID), refused)
        .from(Part.STORED.identifier(view), alias)
        .where(wanted)
        .build();
  }

  private SqlNode bucket() {
    return name(alias, view.columns().get(query.bucketOrdinal()).name());
  }

  private SqlNode isFinal() {
    return less(
        bucket(),
        select(call("max", name("final_before"))).from(Part.STALE.identifier(view)).build());
  }

  /** Whether the input reaches back to a bucket, and none of its rows there can have expired. */
  private SqlNode isComplete() {
    TableDefinition input = query.timed().table();
    SqlNode first =
        select(query.ownBucketOf(call("min", name("input", query.time().name()))))
            .from(name(input.name()), "input")
            .build();
    SqlNode reached = atMost(first, bucket());
    if (!(input.retention() instanceof TieringDefinition.Step rule)) {
      return reached;
    }
    SqlNode expired =
        new TierAge(rule.afterMonths(), rule.afterMicros())
            .timeIn(query.time().type(), TieringDefinition.LAST_ZONE);
    return and(reached, not(atMost(bucket(), expired)));
  }
}
