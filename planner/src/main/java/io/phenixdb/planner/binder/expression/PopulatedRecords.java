package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** Binds the functions that make rows of JSON objects. Used for one call. */
record PopulatedRecords(ExpressionBinder binder, Scope scope) {
  /** A row or an array of rows like the first argument, with the constraints of its domains. */
  RexNode populate(String function, SqlCall call) {
    RexNode rows =
        binder
            .functions()
            .call(new Call(function, binder.bind(call.getOperandList(), scope), call));
    // A domain over a row type is known only to the syntax of the first argument.
    return new DomainChecks(binder, call, false)
        .checked(rows, new DeclaredDomains(binder, scope).of(call.operand(0)));
  }

  /**
   * {@code json_member(CAST(json AS type))}, which converts objects to rows; null for other
   * arguments.
   */
  @Nullable RexNode member(SqlCall call) {
    if (call.operandCount() != 1
        || !(call.operand(0) instanceof SqlCall cast)
        || !cast.isA(Set.of(SqlKind.CAST, SqlKind.SAFE_CAST))
        || !(cast.operand(1) instanceof SqlDataTypeSpec name)) {
      return null;
    }
    Expressions make = binder.make();
    DataType type =
        TypeMapping.dataType(
            TypeResolver.resolve(name.getTypeNameSpec(), make, binder.relations().context()));
    RexNode json = binder.value(cast.operand(0), scope);
    if (type.parts().allMatch(part -> part.row() == null)) {
      RexNode noSteps = make.array(make.type(DataType.VARCHAR, false), List.of());
      return binder
          .casts()
          .cast(
              binder.call("JSON_PATH_TEXT", call, json, noSteps),
              name.getTypeNameSpec(),
              cast.getKind() == SqlKind.SAFE_CAST,
              name);
    }
    RexNode row =
        binder.call(
            "JSON_POPULATE_RECORD",
            call,
            binder.rows().row(List.of(make.nullOf(type))),
            binder.call("JSON_BUILD_OBJECT", call, make.text("f1"), json));
    return binder.cast(binder.rows().field(row, "f1", call), name);
  }
}
