package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * JSON functions that are rewritten to others, and the rule for which results are JSONB. Stateless.
 */
final class JsonForms {
  /** What is within a JSONB value is in order already. */
  private static final Set<ScalarFunction> KEEP_ORDER =
      Set.of(
          JsonFunction.JSON_FIELD,
          JsonFunction.JSON_PATH,
          JsonFunction.JSON_PATH_QUERY,
          JsonFunction.JSON_PATH_QUERY_FIRST,
          JsonFunction.JSONB_PATH_ELEMENTS_TZ,
          JsonFunction.JSONB_PATH_QUERY_FIRST_TZ,
          JsonFunction.JSON_ELEMENTS,
          JsonFunction.JSON_MEMBERS);

  private JsonForms() {}

  static void addTo(Map<String, Form> forms) {
    for (String type : List.of("JSON", "JSONB")) {
      forms.put(type + "_EXTRACT_PATH", (functions, call) -> path(functions, call, "JSON_PATH"));
      forms.put(
          type + "_EXTRACT_PATH_TEXT",
          (functions, call) -> path(functions, call, "JSON_PATH_TEXT"));
    }
    forms.put(
        "$JSON_OBJECT",
        (functions, call) ->
            functions
                .coercion()
                .convert(functions.call(call.renamed("JSONB_OBJECT")), DataType.JSON));
    forms.put("JSONB_OBJECT", JsonForms::ofTextArrays);

    forms.put(
        "ROW_TO_JSON", Form.of(1, (functions, call) -> functions.call(call.renamed("TO_JSON"))));
    forms.put(
        "JSON_PATH_FOUND",
        Form.of(
            2,
            (functions, call) ->
                functions.call(
                    call.to(
                        "JSONB_PATH_EXISTS",
                        call.get(0),
                        call.get(1),
                        functions.make().text("{}"),
                        functions.make().truth(true)))));
  }

  private static @Nullable RexNode path(Functions functions, Call call, String function) {
    if (call.size() < 2) {
      return null;
    }
    List<RexNode> steps =
        call.arguments().stream()
            .skip(1)
            .map(step -> functions.coercion().convert(step, DataType.VARCHAR))
            .toList();
    RexNode document =
        functions
            .coercion()
            .like(
                call.get(0),
                functions
                    .make()
                    .type(call.name().startsWith("JSONB") ? DataType.JSONB : DataType.JSON, false));
    return functions.call(
        call.to(function, document, functions.make().array(steps.getFirst().getType(), steps)));
  }

  /**
   * A resolved call. A function that gives JSON gives JSONB under a JSONB name, and when it takes a
   * JSONB value apart or changes it.
   */
  static RexNode withOrder(
      Functions functions, OverloadResolver.Resolved<ScalarFunction> resolved) {
    Expressions make = functions.make();
    Overload<ScalarFunction> overload = resolved.overload();
    DataType result = TypeMapping.dataType(resolved.type());
    boolean givesJson = result.equals(DataType.JSON) || DataType.JSON.equals(result.component());
    boolean ofOrdered =
        givesJson
            && !resolved.arguments().isEmpty()
            && overload.parameters().type(0).equals(DataType.JSON)
            && typeOf(resolved.arguments().getFirst()).equals(DataType.JSONB);
    if (!ofOrdered && !(givesJson && overload.name().contains("JSONB"))) {
      return make.call(overload.function(), resolved.type(), resolved.arguments());
    }
    RelDataType ordered =
        make.type(
            result.component() == null ? DataType.JSONB : DataType.array(DataType.JSONB),
            resolved.type().isNullable());
    return ofOrdered && KEEP_ORDER.contains(overload.function())
        ? make.call(overload.function(), ordered, resolved.arguments())
        : functions
            .coercion()
            .convert(
                make.call(overload.function(), resolved.type(), resolved.arguments()), ordered);
  }

  /** The arguments of jsonb_object are arrays of TEXT, so a CHAR loses its padding. */
  private static RexNode ofTextArrays(Functions functions, Call call) {
    List<RexNode> texts =
        call.arguments().stream()
            .map(array -> {
              DataType type = Expressions.typeOf(array);
              return unpadded(type).equals(type)
                  ? array
                  : functions.coercion().convert(array, unpadded(type));
            })
            .toList();
    return functions.declared(new Call(call.name(), texts, call.place()));
  }

  private static DataType unpadded(DataType type) {
    return type.component() instanceof DataType element
        ? DataType.array(unpadded(element))
        : type.kind() == TypeKind.CHAR ? DataType.VARCHAR : type;
  }
}
