package io.phenixdb.planner.migration;

import io.phenixdb.parser.expression.DistinctOn;
import io.phenixdb.parser.expression.RowsFrom;
import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnnestOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Restores the rows of set-returning functions, and the paths of recursive queries. Stateless. */
final class QueryRules {
  private QueryRules() {}

  static void rewrite(Site site) {
    if (!site.has(Semantics.STANDARD)) {
      return;
    }
    if (site.name.equals("UNNEST")
        && site.operands.stream().anyMatch(each -> site.type(each).dimensions() > 1)) {
      site.edit(site.node, QueryRules::byFirstDimension);
    } else if (site.name.equals("PATH_ELEMENT")) {
      // The paths of SEARCH and CYCLE had values or arrays in place of rows.
      site.edit(
          site.node,
          each ->
              site.operands.size() == 1
                  ? Site.children(each).getFirst()
                  : SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(
                      SqlParserPos.ZERO, Site.children(each)));
    } else if (site.node instanceof SqlSelect select
        && !(site.parent instanceof SqlOrderBy)
        && !DistinctOn.keys(select.getQualify()).isEmpty()
        && Calls.anyIn(select.getSelectList(), call -> SetFunctions.has(Site.nameOf(call)))) {
      // With ORDER BY, the function runs after DISTINCT ON, as it always did.
      site.edit(
          select,
          each ->
              new SqlOrderBy(
                  SqlParserPos.ZERO,
                  each,
                  Trees.list(DistinctOn.keys(((SqlSelect) each).getQualify())),
                  null,
                  null));
    }
  }

  private static SqlNode byFirstDimension(SqlNode unnest) {
    List<SqlNode> calls =
        Site.children(unnest).stream()
            .<SqlNode>map(array -> Trees.call("standard_unnest", array))
            .toList();
    if (unnest.getKind() != SqlKind.UNNEST) {
      return calls.getFirst();
    }
    SqlNode rows =
        RowsFrom.of(
            SqlParserPos.ZERO,
            calls.stream()
                .<SqlNode>map(call -> Trees.apply(SqlStdOperatorTable.COLLECTION_TABLE, call))
                .toList());
    return ((SqlCall) unnest).getOperator() instanceof SqlUnnestOperator operator
            && operator.withOrdinality
        ? Trees.apply(operator, rows)
        : rows;
  }
}
