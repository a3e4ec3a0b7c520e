package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.planner.catalog.builtin.EdgeMeasure;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.operator.ProbabilityCall;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Makes the small pieces of syntax that rewriting needs; all at one position of the text. */
public record Names(SqlParserPos position) {

  /** An identifier. */
  public SqlIdentifier name(String... parts) {
    return new SqlIdentifier(List.of(parts), position);
  }

  /** A column of a FROM item. */
  public SqlIdentifier column(String alias, TableDefinition table, int ordinal) {
    return name(alias, table.columns().get(ordinal).name());
  }

  /** An equality. */
  public SqlNode equal(SqlNode left, SqlNode right) {
    return SqlStdOperatorTable.EQUALS.createCall(position, left, right);
  }

  /** The conjunction of one or more conditions. */
  public SqlNode and(List<SqlNode> conditions) {
    SqlNode result = conditions.getFirst();
    for (SqlNode condition : conditions.subList(1, conditions.size())) {
      result = SqlStdOperatorTable.AND.createCall(position, result, condition);
    }
    return result;
  }

  /** An item with an alias. */
  public SqlNode as(SqlNode node, String alias) {
    return SqlStdOperatorTable.AS.createCall(position, node, name(alias));
  }

  /** A value cast to a text. */
  public SqlNode text(SqlNode node) {
    return Trees.cast(node, DataType.VARCHAR);
  }

  /** How likely an edge of a graph's edge table is to lead on, among those that the user sees. */
  public SqlNode probability(
      PropertyGraphDefinition graph, int edgeTable, String alias, PlanningContext context) {
    SqlNode amongAll = measure(graph, edgeTable, alias, EdgeMeasure.PROBABILITY);
    VisibleShare share = new VisibleShare(graph, edgeTable, context);
    return share.mayHideEdges()
        ? new ProbabilityCall(graph, edgeTable, EdgeMeasure.SHARE)
            .createCall(position, name(alias, HiddenColumns.ROW_ID), share.total(alias))
        : amongAll;
  }

  /** A measure of an edge that needs no total. */
  public SqlNode measure(
      PropertyGraphDefinition graph, int edgeTable, String alias, EdgeMeasure measure) {
    if (graph.unindexed()) {
      throw StatementErrors.at(
          position,
          SqlState.FEATURE_NOT_SUPPORTED,
          "EDGE_" + measure + " needs the present state of an indexed graph",
          null);
    }
    return new ProbabilityCall(graph, edgeTable, measure)
        .createCall(
            position,
            name(alias, HiddenColumns.ROW_ID),
            Trees.cast(Trees.number(1), DataType.DOUBLE));
  }
}
