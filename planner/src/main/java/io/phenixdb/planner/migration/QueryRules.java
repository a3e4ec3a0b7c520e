package io.phenixdb.planner.migration;

import io.phenixdb.parser.expression.DistinctOn;
import io.phenixdb.parser.expression.RowsFrom;
import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnnestOperator;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Restores the rows of set-returning functions, outer joins and grouping sets. Stateless. */
final class QueryRules {
  private static final Set<SqlKind> SETS =
      Set.of(SqlKind.GROUPING_SETS, SqlKind.ROLLUP, SqlKind.CUBE, SqlKind.ROW);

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

  /** WITH ORDINALITY numbered the rows of UNNEST and of built-in sets with an INTEGER. */
  static void ordinality(Site site) {
    List<String> names = site.trace.names.columnsOf(site.node);
    if (numberedSet(site) instanceof String function
        && !names.isEmpty()
        && !(site.parent != null && site.parent.isA(Set.of(SqlKind.AS, SqlKind.LATERAL)))) {
      String alias =
          site.node.getKind() == SqlKind.AS
              ? ((SqlIdentifier) site.operands.get(1)).getSimple()
              : function;
      site.edit(
          site.node,
          each ->
              Trees.as(
                  Trees.apply(
                      SqlStdOperatorTable.LATERAL,
                      converting(
                          SqlUtil.stripAs(each),
                          names,
                          names.size() - 1,
                          number -> Trees.cast(number, DataType.INTEGER))),
                  alias));
    }
  }

  /** The name of the function if the node is such an item of FROM; else null. */
  private static @Nullable String numberedSet(Site site) {
    if (!(withoutLateral(SqlUtil.stripAs(site.node)) instanceof SqlCall item
        && item.getOperator() instanceof SqlUnnestOperator operator
        && operator.withOrdinality)) {
      return null;
    }
    SqlNode first = withoutLateral(item.operand(0));
    if (first.getKind() != SqlKind.COLLECTION_TABLE) {
      return first instanceof SqlCall call && call.getOperator() == RowsFrom.INSTANCE
          ? null
          : "unnest";
    }
    SqlCall call = ((SqlCall) first).operand(0);
    return SetFunctions.has(Site.nameOf(call))
            && !site.trace.names.calls.containsKey(call.getOperator())
        ? call.getOperator().getName()
        : null;
  }

  private static SqlNode withoutLateral(SqlNode item) {
    return item.getKind() == SqlKind.LATERAL ? Site.children(item).getFirst() : item;
  }

  /** A query of all columns of a relation, of which one is converted. */
  static SqlNode converting(
      SqlNode relation, List<String> names, int column, UnaryOperator<SqlNode> conversion) {
    List<String> inner = Trees.numbered("c", names.size());
    List<SqlNode> items = new ArrayList<>(Trees.columns("r", inner));
    items.set(column, conversion.apply(items.get(column)));
    return SelectBuilder.select(Trees.aliased(items, names))
        .from(Trees.as(relation, "r", inner))
        .build();
  }

  /** The row of an outer-joined subquery was NULL if all its columns were. */
  static void absentRows(Site site) {
    if (site.node instanceof SqlIdentifier name
        && (name.isSimple() || name.isStar())
        && site.type().row() != null
        && site.trace.value(name) instanceof RexNode row
        && row.isA(SqlKind.CASE)
        && !(site.parent instanceof SqlCall field && field.getKind() == SqlKind.DOT)) {
      site.edit(
          name,
          each ->
              Trees.when(Trees.not(Trees.apply(SqlStdOperatorTable.IS_NULL, each)), each, null));
    }
  }

  /** In grouping sets, equal items of the select list were one key. */
  static void equalKeys(Site site) {
    if (site.node instanceof SqlSelect select && select.getGroup() instanceof SqlNodeList keys) {
      List<SqlNode> items = select.getSelectList();
      List<String> values = items.stream().map(each -> SqlUtil.stripAs(each).toString()).toList();
      List<String> names = items.stream().map(each -> String.valueOf(ItemNames.of(each))).toList();
      for (SqlNode key : keys.stream().flatMap(QueryRules::keysOfSet).toList()) {
        int item =
            key instanceof SqlNumericLiteral position
                ? position.intValue(false) - 1
                : names.indexOf(key.toString());
        if (item >= 0 && item < values.size() && values.indexOf(values.get(item)) < item) {
          site.edit(key, _ -> Trees.number(values.indexOf(values.get(item)) + 1));
        }
      }
    }
  }

  private static Stream<SqlNode> keysOfSet(SqlNode set) {
    return set instanceof SqlNodeList || set.isA(SETS)
        ? Site.children(set).stream().flatMap(QueryRules::keysOfSet)
        : Stream.of(set);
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
