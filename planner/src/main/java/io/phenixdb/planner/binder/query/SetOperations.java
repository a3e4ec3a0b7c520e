package io.phenixdb.planner.binder.query;

import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSetOperator;

/** Binds UNION, INTERSECT and EXCEPT. Confined to one statement. */
final class SetOperations {
  private final QueryBinder queries;
  private final Algebra algebra;
  private final CommonTypes commonTypes;

  SetOperations(QueryBinder queries) {
    this.queries = queries;
    this.algebra = queries.expressions().algebra();
    this.commonTypes = new CommonTypes(queries.expressions().coercion());
  }

  BoundQuery bind(SqlCall call, Scope scope) {
    List<SqlNode> operands = new ArrayList<>();
    addOperands(call, call, operands);
    List<BoundQuery> inputs =
        operands.stream().map(operand -> queries.bind(operand, scope, true)).toList();
    List<RelNode> rels = unified(inputs, call);
    boolean all = ((SqlSetOperator) call.getOperator()).isAll();
    RelNode rel =
        switch (call.getKind()) {
          case UNION -> LogicalUnion.create(rels, all);
          case INTERSECT -> LogicalIntersect.create(rels, all);
          default -> LogicalMinus.create(rels, all);
        };
    return new BoundQuery(
        rel,
        IntStream.range(0, inputs.getFirst().columns().size())
            .mapToObj(i -> output(inputs, i))
            .toList());
  }

  /** A chain of one kind of UNION is one operation, so that all of its inputs decide the types. */
  private static void addOperands(SqlCall call, SqlCall whole, List<SqlNode> operands) {
    for (SqlNode operand : call.getOperandList()) {
      if (whole.getKind() == SqlKind.UNION
          && operand instanceof SqlCall inner
          && inner.getOperator().equals(whole.getOperator())) {
        addOperands(inner, whole, operands);
      } else {
        operands.add(operand);
      }
    }
  }

  /** The inputs with each column in the type that they have in common. */
  List<RelNode> unified(List<BoundQuery> inputs, SqlCall place) {
    int width = inputs.getFirst().columns().size();
    if (inputs.stream().anyMatch(input -> input.columns().size() != width)) {
      throw StatementErrors.at(
          place,
          SqlState.SYNTAX_ERROR,
          "each " + place.getKind() + " query must have the same number of columns");
    }
    if (width == 0) {
      return inputs.stream().map(BoundQuery::rel).toList();
    }
    List<Relation> rows = inputs.stream().map(input -> algebra.relation(input.rel())).toList();
    List<List<RexNode>> values =
        IntStream.range(0, inputs.size())
            .<List<RexNode>>mapToObj(
                i -> new ArrayList<>(queries.values(inputs.get(i), rows.get(i))))
            .toList();
    commonTypes.unifyColumns(values, place.getKind().name(), place);
    return IntStream.range(0, inputs.size())
        .mapToObj(i ->
            values.get(i).equals(rows.get(i).columns())
                ? rows.get(i).rel()
                : algebra.project(rows.get(i), values.get(i), inputs.get(i).names()))
        .toList();
  }

  private static BoundQuery.Output output(List<BoundQuery> inputs, int column) {
    BoundQuery first = inputs.getFirst();
    boolean computed =
        inputs.stream()
            .anyMatch(input ->
                input.columns().get(column).computed()
                    || input.type(column).getScale() != first.type(column).getScale());
    BoundQuery.Output output = first.columns().get(column);
    boolean shared =
        inputs.stream()
            .allMatch(input -> input.columns().get(column).domainId() == output.domainId());
    return new BoundQuery.Output(
        output.name(), null, null, computed, shared ? output.domainId() : 0);
  }
}
