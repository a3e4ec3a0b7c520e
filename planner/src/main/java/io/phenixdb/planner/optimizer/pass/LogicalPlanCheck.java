package io.phenixdb.planner.optimizer.pass;

import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.verification.Representation;
import io.phenixdb.planner.plan.verification.Verification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.Strong;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a rewritten plan can take the place of the original: it has the same column types,
 * reads no other outer rows, and each of its references fits the column that it names.
 *
 * @param culprit what an error calls the rewrite
 */
record LogicalPlanCheck(String culprit) {

  /** XX000 for a violation. */
  static void check(String culprit, RelNode before, RelNode after) {
    LogicalPlanCheck check = new LogicalPlanCheck(culprit);
    check.sameColumns(before.getRowType().getFieldList(), after.getRowType().getFieldList());
    Set<CorrelationId> read = new HashSet<>(check.visit(after));
    if (!read.isEmpty() && !check.visit(before).containsAll(read)) {
      throw Verification.violation(culprit, "reads outer rows that nothing provides: " + read);
    }
  }

  private void sameColumns(List<RelDataTypeField> before, List<RelDataTypeField> after) {
    if (before.size() != after.size()) {
      throw Verification.violation(
          culprit, "returns " + after.size() + " columns instead of " + before.size());
    }
    for (int i = 0; i < before.size(); i++) {
      requireType(after.get(i).getType(), before.get(i).getType(), "returns column " + i);
    }
  }

  /** Checks the references in a plan, and returns the outer rows that it reads. */
  private Set<CorrelationId> visit(RelNode vertex) {
    RelNode rel = vertex.stripped();
    Set<CorrelationId> outer = new HashSet<>();
    List<RelDataTypeField> columns = new ArrayList<>();
    for (RelNode input : rel.getInputs()) {
      outer.addAll(visit(input));
      columns.addAll(input.getRowType().getFieldList());
    }
    boolean overInputs = rel instanceof Project || rel instanceof Filter || rel instanceof Join;
    var unused = rel.accept(new References(overInputs ? columns : null, outer));
    outer.removeAll(rel.getVariablesSet());
    return outer;
  }

  private void requireType(RelDataType actual, RelDataType declared, String use) {
    if (!actual.equals(declared)
        && !Representation.fits(TypeMapping.dataType(actual), TypeMapping.dataType(declared))) {
      throw Verification.violation(culprit, use + " as " + declared + ", which is " + actual);
    }
  }

  /** Visits the expressions of one operator. */
  private final class References extends RexShuttle {
    /** Null for an operator that numbers its columns in its own way. */
    private final @Nullable List<RelDataTypeField> columns;

    private final Set<CorrelationId> outer;

    References(@Nullable List<RelDataTypeField> columns, Set<CorrelationId> outer) {
      this.columns = columns;
      this.outer = outer;
    }

    @Override
    public RexNode visitInputRef(RexInputRef reference) {
      if (columns != null) {
        String use = "reads column " + reference.getIndex();
        if (reference.getIndex() >= columns.size()) {
          throw Verification.violation(culprit, use + " of " + columns.size());
        }
        RelDataType column = columns.get(reference.getIndex()).getType();
        requireType(column, reference.getType(), use);
        if (column.isNullable() && !reference.getType().isNullable()) {
          throw Verification.violation(culprit, use + " as never NULL, which it may be");
        }
      }
      return reference;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      // A cast states its type.
      if (!call.isA(SqlKind.CAST)
          && Strong.policy(call) == Strong.Policy.ANY
          && !call.getType().isNullable()
          && call.getOperands().stream().anyMatch(each -> each.getType().isNullable())) {
        throw Verification.violation(culprit, "takes " + call + " as never NULL, which it may be");
      }
      return super.visitCall(call);
    }

    @Override
    public RexNode visitCorrelVariable(RexCorrelVariable row) {
      outer.add(row.id);
      return row;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subquery) {
      outer.addAll(visit(subquery.rel));
      return super.visitSubQuery(subquery);
    }
  }
}
