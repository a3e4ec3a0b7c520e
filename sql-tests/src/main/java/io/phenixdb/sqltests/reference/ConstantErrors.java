package io.phenixdb.sqltests.reference;

import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlKind;

/**
 * Finds the errors of expressions over constants alone. As in PostgreSQL, a statement may raise one
 * even if no row needs the value. Used for one query.
 */
final class ConstantErrors extends RexShuttle {
  private final Expressions expressions;
  private final List<Possibility> errors = new ArrayList<>();

  private ConstantErrors(Expressions expressions) {
    this.expressions = expressions;
  }

  /** The errors outside the branches of CASE and COALESCE. None of them excuses a wrong result. */
  static List<Possibility> of(RelNode query, Expressions expressions) {
    ConstantErrors search = new ConstantErrors(expressions);
    search.visit(query);
    return search.errors;
  }

  private void visit(RelNode rel) {
    // The call of a table function gives rows, and is no expression.
    if (!(rel instanceof TableFunctionScan)) {
      rel.accept(this);
    }
    rel.getInputs().forEach(this::visit);
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    visit(subquery.rel);
    return super.visitSubQuery(subquery);
  }

  /** The bounds of a frame are not expressions. */
  @Override
  public RexWindow visitWindow(RexWindow window) {
    return window;
  }

  @Override
  public RexNode visitCall(RexCall call) {
    if (!isConstant(call)) {
      return call.isA(Set.of(SqlKind.CASE, SqlKind.COALESCE)) ? call : super.visitCall(call);
    }
    try {
      var _ = expressions.value(call, Environment.EMPTY);
    } catch (DatabaseException e) {
      errors.add(new Possibility.Failure(e.state().code() + " " + e.getMessage(), true));
    }
    return call;
  }

  private static boolean isConstant(RexNode node) {
    return switch (node) {
      case RexSubQuery _, RexOver _ -> false;
      case RexCall call ->
          call.getOperator().isDeterministic()
              && call.getOperands().stream().allMatch(ConstantErrors::isConstant);
      default -> node instanceof RexLiteral;
    };
  }
}
