package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.dml.PartAssignment;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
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
    if (path.size() > 1
        && path.size() <= type.dimensions()
        && path.stream().allMatch(each -> PartAssignment.fieldOf(each) == null)
        && path.stream().anyMatch(each -> !PartAssignment.sliceOf(each).isEmpty())) {
      return withBlock(old, path, value);
    }
    if (!slice.isEmpty()) {
      if (!rest.isEmpty() || type.component() == null) {
        throw StatementErrors.unsupported(
            place,
            "a slice can be set only within the dimensions of an array's type",
            "declare each dimension, as in INT[][]");
      }
      return binder.call(
          "ARRAY_SET_SLICE",
          place,
          old,
          position(slice.get(0)),
          position(slice.get(1)),
          binder.casts().assigned(value, type, scope));
    }
    checkSubscripts(type, rest);
    RexNode subscript = type.component() == null ? binder.bind(step, scope) : position(step);
    RexNode element =
        rest.isEmpty() && type.component() == null
            ? binder.bind(value, scope)
            : changed(binder.call("ITEM", place, old, subscript), rest, value);
    return binder.call("ARRAY_SET", place, old, subscript, element);
  }

  /** Checks that a type takes a subscript, and that its elements take the next one. */
  private void checkSubscripts(DataType type, List<SqlNode> rest) {
    if (!takesSubscript(type)) {
      throw StatementErrors.at(
          place, SqlState.DATATYPE_MISMATCH, "cannot subscript type " + type, null);
    }
    if (type.component() instanceof DataType element
        && !takesSubscript(element)
        && !rest.isEmpty()
        && PartAssignment.fieldOf(rest.getFirst()) == null) {
      throw StatementErrors.unsupported(
          place,
          "an element can be set only within the dimensions of an array's type",
          "declare each dimension, as in INT[][]");
    }
  }

  private static boolean takesSubscript(DataType type) {
    return type.component() != null
        || type.kind() == TypeKind.JSON
        || type.equals(DataType.POINT)
        || type.equals(DataType.HSTORE);
  }

  /** Beside a slice, a subscript n stands for 1:n. The new elements may have any dimensions. */
  private RexNode withBlock(RexNode array, List<SqlNode> path, SqlNode value) {
    Expressions make = binder.make();
    RexNode given = binder.bind(value, scope);
    RexNode elements =
        make.flattened(
            Expressions.isFlexible(given)
                ? binder.cast(given, Trees.type(Parameters.TEXTS))
                : given);
    List<RexNode> arguments =
        new ArrayList<>(
            List.of(
                array, binder.coercion().assign(elements, make.flattened(array).getType(), value)));
    for (int i = 0; i < Expressions.typeOf(array).dimensions(); i++) {
      SqlNode step = i < path.size() ? path.get(i) : Trees.number(Integer.MAX_VALUE);
      List<SqlNode> slice = PartAssignment.sliceOf(step);
      (slice.isEmpty() ? List.of(Trees.number(1), step) : slice)
          .forEach(bound -> arguments.add(position(bound)));
    }
    return make.call(ArrayFunction.ARRAY_SET_BLOCK, make.type(array.getType(), true), arguments);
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
