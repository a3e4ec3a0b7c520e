package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.OverloadResolver;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Binds a call of a built-in function whose last argument is {@code VARIADIC array}. */
final class VariadicCalls {

  private static final Set<String> VARIADIC =
      Set.of(
          "CONCAT",
          "CONCAT_WS",
          "FORMAT",
          "NUM_NULLS",
          "NUM_NONNULLS",
          "JSON_BUILD_ARRAY",
          "JSONB_BUILD_ARRAY",
          "JSON_BUILD_OBJECT",
          "JSONB_BUILD_OBJECT",
          "JSON_EXTRACT_PATH",
          "JSONB_EXTRACT_PATH",
          "JSON_EXTRACT_PATH_TEXT",
          "JSONB_EXTRACT_PATH_TEXT");

  private final ExpressionBinder binder;
  private final Expressions make;

  VariadicCalls(ExpressionBinder binder) {
    this.binder = binder;
    this.make = binder.make();
  }

  RexNode bind(String name, SqlCall call, Scope scope) {
    List<SqlNode> operands = call.getOperandList();
    List<RexNode> fixed = binder.bind(operands.subList(0, operands.size() - 1), scope);
    RexNode array = binder.value(((SqlCall) operands.getLast()).operand(0), scope);
    if (array.getType().getComponentType() == null) {
      throw StatementErrors.at(
          operands.getLast(), SqlState.DATATYPE_MISMATCH, "a VARIADIC argument must be an array");
    }
    if (!VARIADIC.contains(name)) {
      throw OverloadResolver.undefined(
          name, Stream.concat(fixed.stream(), Stream.of(array)).toList(), call, null);
    }
    RexNode ofArray = ofArray(name, fixed, array, call);
    if (ofArray != null) {
      return ofArray;
    }
    boolean missing = RexLiteral.isNullLiteral(array);
    List<RexNode> elements = missing ? List.of() : leaves(array);
    if (elements == null && name.equals("FORMAT") && fixed.size() == 1) {
      return make.call(
          TextFunction.FORMAT_ELEMENTS,
          make.type(DataType.VARCHAR, true),
          List.of(
              binder.coercion().convert(fixed.getFirst(), DataType.VARCHAR),
              binder.coercion().convert(make.flattened(array), Parameters.TEXTS)));
    }
    if (elements == null) {
      throw StatementErrors.unsupported(
          call,
          name.toLowerCase(Locale.ROOT)
              + " takes a VARIADIC array only as a constant or as ARRAY[...]",
          null);
    }
    RexNode result =
        binder
            .functions()
            .call(new Call(name, Stream.concat(fixed.stream(), elements.stream()).toList(), call));
    return missing && !name.equals("FORMAT") ? make.nullOf(Expressions.typeOf(result)) : result;
  }

  /** The same call by a function that takes the array as a whole, or null. */
  private @Nullable RexNode ofArray(String name, List<RexNode> fixed, RexNode array, SqlCall call) {
    if (name.equals("CONCAT") && fixed.isEmpty()) {
      return binder.call("ARRAY_TO_STRING", call, array, make.text(""));
    }
    if (fixed.size() != 1) {
      return null;
    }
    return switch (name) {
      case "CONCAT_WS" -> binder.call("ARRAY_TO_STRING", call, array, fixed.getFirst());
      case "JSON_EXTRACT_PATH", "JSONB_EXTRACT_PATH" ->
          binder.call("JSON_PATH", call, fixed.getFirst(), array);
      case "JSON_EXTRACT_PATH_TEXT", "JSONB_EXTRACT_PATH_TEXT" ->
          binder.call("JSON_PATH_TEXT", call, fixed.getFirst(), array);
      default -> null;
    };
  }

  /** The elements of all dimensions in order; null unless they are known now. */
  private @Nullable List<RexNode> leaves(RexNode value) {
    if (value.getType().getComponentType() == null) {
      return List.of(value);
    }
    List<RexNode> elements = make.elements(value);
    if (elements == null) {
      return null;
    }
    List<RexNode> leaves = new ArrayList<>();
    for (RexNode element : elements) {
      List<RexNode> inner = leaves(element);
      if (inner == null) {
        return null;
      }
      leaves.addAll(inner);
    }
    return leaves;
  }
}
