package io.phenixdb.planner.binder.query;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.binder.expression.DeclaredDomains;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.logical.rel.ExpressionRows;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/** Binds VALUES. Confined to one statement. */
final class ValuesBinder {
  private final ExpressionBinder binder;
  private final Algebra algebra;

  ValuesBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.algebra = binder.algebra();
  }

  /**
   * The rows.
   *
   * @param open whether the string literals and parameters of a single row may stay untyped
   */
  BoundQuery bind(SqlCall values, Scope outer, boolean open) {
    Scope scope = outer.child(Namespace.EMPTY, Clause.VALUES);
    List<List<RexNode>> rows = new ArrayList<>();
    for (SqlNode row : values.getOperandList()) {
      rows.add(
          new ArrayList<>(
              row.getKind() == SqlKind.ROW
                  ? binder.fields((SqlCall) row, scope)
                  : List.of(binder.bind(row, scope))));
      if (rows.getLast().size() != rows.getFirst().size()) {
        throw StatementErrors.at(
            row, SqlState.SYNTAX_ERROR, "VALUES lists must all be the same length");
      }
    }
    List<BoundQuery.Output> outputs = new ArrayList<>();
    List<RexNode> first = rows.getFirst();
    if (first.isEmpty()) {
      throw StatementErrors.unsupported(values, "a row of VALUES needs a column", "add a value");
    }
    for (int i = 0; i < first.size(); i++) {
      boolean untyped = open && rows.size() == 1 && Untyped.of(first.get(i)) != null;
      outputs.add(
          new BoundQuery.Output(
              "column" + (i + 1),
              null,
              untyped ? first.set(i, binder.make().nullOf(DataType.VARCHAR)) : null,
              !areCasts(values, i),
              domain(values, i, first.size(), scope)));
    }
    new CommonTypes(binder.coercion()).unifyColumns(rows, "VALUES", values);
    return new BoundQuery(
        rel(rows, outputs.stream().map(BoundQuery.Output::name).toList()), outputs);
  }

  private RelNode rel(List<List<RexNode>> rows, List<String> names) {
    List<RexNode> all = rows.stream().flatMap(List::stream).toList();
    List<RelDataType> types =
        IntStream.range(0, names.size())
            .mapToObj(i ->
                binder
                    .make()
                    .type(
                        rows.getFirst().get(i).getType(),
                        rows.stream().anyMatch(row -> row.get(i).getType().isNullable())))
            .toList();
    RelDataType rowType = binder.make().types().createStructType(types, names);
    if (all.stream().allMatch(RexLiteral.class::isInstance)) {
      return LogicalValues.create(
          algebra.cluster(),
          rowType,
          rows.stream()
              .map(row ->
                  row.stream().map(RexLiteral.class::cast).collect(ImmutableList.toImmutableList()))
              .collect(ImmutableList.toImmutableList()));
    }
    if (rows.size() > 1
        && algebra.columnsOf(all).isEmpty()
        && RexUtil.SubQueryFinder.find(all) == null) {
      return new ExpressionRows(algebra.cluster(), rowType, rows);
    }
    List<RelNode> each =
        rows.stream().map(row -> algebra.project(algebra.oneRow(), row, names)).toList();
    return each.size() == 1 ? each.getFirst() : LogicalUnion.create(each, true);
  }

  /** The domain that a column has in all rows, or 0. A row with a star has none. */
  private long domain(SqlCall values, int column, int width, Scope scope) {
    return binder.relations().context().catalog().hasTypes()
        ? new DeclaredDomains(binder, scope)
            .shared(
                values.getOperandList().stream()
                    .map(node ->
                        node instanceof SqlCall row
                                && row.getKind() == SqlKind.ROW
                                && row.operandCount() == width
                            ? row.<SqlNode>operand(column)
                            : node))
        : 0;
  }

  private static boolean areCasts(SqlCall values, int column) {
    return values.getOperandList().stream()
        .allMatch(node ->
            node instanceof SqlCall row
                && column < row.operandCount()
                && row.operand(column).getKind() == SqlKind.CAST);
  }
}
