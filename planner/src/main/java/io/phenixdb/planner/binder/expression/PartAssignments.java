package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.dml.PartAssignment;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;

/** Binds an assignment to an element, a slice or a field as the new value of the whole column. */
record PartAssignments(ExpressionBinder binder, Scope scope, SqlNode place) {

  /** The new value of a column of a type. */
  RexNode bind(PartAssignment assignment, DataType type) {
    return replaced(
        binder.casts().assigned(assignment.container(), type, scope),
        assignment.path(),
        assignment.value());
  }

  private RexNode replaced(RexNode container, List<SqlNode> path, SqlNode value) {
    SqlNode step = path.getFirst();
    List<SqlNode> rest = path.subList(1, path.size());
    RexNode old = Expressions.repeatable(container, place);
    if (PartAssignment.fieldOf(step) instanceof String field) {
      return withField(old, field, rest, value);
    }
    DataType type = Expressions.typeOf(old);
    List<SqlNode> slice = PartAssignment.sliceOf(step);
    if (!slice.isEmpty()) {
      if (!rest.isEmpty() || type.component() == null) {
        throw StatementErrors.unsupported(
            place,
            "only a slice of an array's first dimension can be set",
            "set the elements one by one");
      }
      return binder.call(
          "ARRAY_SET_SLICE",
          place,
          old,
          position(slice.get(0)),
          position(slice.get(1)),
          binder.casts().assigned(value, type, scope));
    }
    RexNode subscript = type.component() == null ? binder.bind(step, scope) : position(step);
    RexNode element =
        rest.isEmpty() && type.component() == null
            ? binder.bind(value, scope)
            : changed(binder.call("ITEM", place, old, subscript), rest, value);
    return binder.call("ARRAY_SET", place, old, subscript, element);
  }

  private RexNode position(SqlNode subscript) {
    return binder.casts().assigned(subscript, DataType.INTEGER, scope);
  }

  /** The new value of a part, which the rest of the path leads into. */
  private RexNode changed(RexNode part, List<SqlNode> rest, SqlNode value) {
    return rest.isEmpty()
        ? binder.casts().assigned(value, Expressions.typeOf(part), scope)
        : replaced(part, rest, value);
  }

  private RexNode withField(RexNode row, String name, List<SqlNode> rest, SqlNode value) {
    RexNode field = changed(binder.rows().field(row, name, place), rest, value);
    List<RexNode> fields = new ArrayList<>(Objects.requireNonNull(binder.rows().fields(row)));
    fields.set(Rows.names(row).indexOf(name), field);
    return binder.coercion().assign(binder.rows().row(fields), row.getType(), place);
  }
}
