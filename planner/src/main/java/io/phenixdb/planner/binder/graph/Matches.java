package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;

/**
 * The matches of a pattern: one join for each way to bind its variables to tables and directions.
 */
record Matches(PatternContext context, GraphTable written) {

  static final int MAX_BINDINGS = 256;

  /** The matches, with a column for each of some values. */
  Relation with(List<PatternValue> values) {
    SearchedEdges searched = SearchedEdges.of(context);
    List<Binding> bindings =
        Binding.all(searched.context().pattern(), context.tables(), MAX_BINDINGS);
    if (bindings.size() > MAX_BINDINGS) {
      throw StatementErrors.at(
          written,
          SqlState.STATEMENT_TOO_COMPLEX,
          "the pattern fits more than " + MAX_BINDINGS + " combinations of tables and directions",
          "name labels and directions");
    }
    ExpressionBinder binder = context.binder();
    Algebra algebra = binder.algebra();
    List<RexInputRef> columns = values.stream().map(PatternValue::reference).toList();
    if (bindings.isEmpty()) {
      return columns.isEmpty()
          ? algebra.filter(algebra.oneRow(), binder.make().truth(false))
          : algebra.withoutRows(columns);
    }
    Relation rows = algebra.relation(joins(bindings, searched, values).rel());
    return columns.isEmpty() ? rows : context.asColumns(rows, columns);
  }

  private BoundQuery joins(
      List<Binding> bindings, SearchedEdges searched, List<PatternValue> values) {
    StepBinder steps = new StepBinder(searched.context());
    SqlNode query =
        Trees.unionAll(
            bindings.stream().map(binding -> join(binding, searched, steps, values)).toList());
    List<Column> outer =
        steps.given().stream().map(column -> new Column(JoinBlock.outer(column), column)).toList();
    return context
        .binder()
        .query(query, Scope.root().with(Namespace.of(new Source(JoinBlock.OUTER, outer))));
  }

  private SqlNode join(
      Binding binding, SearchedEdges searched, StepBinder steps, List<PatternValue> values) {
    List<SqlNode> items = new ArrayList<>();
    for (PatternValue value : values) {
      SqlNode item =
          searched.column(value) instanceof SqlNode column
              ? column
              : value.in(
                  value.element() instanceof ElementVariable element ? binding.table(element) : 0);
      items.add(SqlUtil.isNullLiteral(item, false) ? Trees.nullOf(value.type()) : item);
    }
    JoinBlock join = new JoinBlock(searched.context(), binding, steps, written.getParserPosition());
    return SelectBuilder.select(items.isEmpty() ? List.of(Trees.truth(true)) : items)
        .from(join.build())
        .where(join.conditions().isEmpty() ? null : Trees.and(join.conditions()))
        .build();
  }
}
