package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** The operators that mean different things for different types. Stateless. */
final class OperatorForms {
  private OperatorForms() {}

  static void addTo(Map<String, Form> forms) {
    forms.put(
        "+",
        (functions, call) ->
            call.size() == 1
                ? plus(functions, call)
                : arithmetic(functions, call, ArithmeticOperator.ADD));
    forms.put(
        "-",
        Form.of(2, (functions, call) -> arithmetic(functions, call, ArithmeticOperator.SUBTRACT)));
    forms.put("*", (functions, call) -> arithmetic(functions, call, ArithmeticOperator.MULTIPLY));
    forms.put("/", (functions, call) -> arithmetic(functions, call, ArithmeticOperator.DIVIDE));
    forms.put("%", OperatorForms::remainderOrSimilar);
    forms.put(
        "MOD",
        Form.of(2, (functions, call) -> arithmetic(functions, call, ArithmeticOperator.MODULO)));
    for (String name : List.of("BITAND", "BITOR", "BITXOR")) {
      forms.put(name, Form.of(2, OperatorForms::bitwise));
    }
    forms.put("||", OperatorForms::concatenation);
    for (String name : List.of("HAMMING_DISTANCE", "JACCARD_DISTANCE", "<~>", "<%>")) {
      forms.put(name, Form.of(2, OperatorForms::ofBits));
    }
    forms.put(
        "ARRAY_CAT",
        Form.of(
            2,
            (functions, call) ->
                call.type(0).component() != null
                        && call.type(1).component() != null
                        && call.type(0).dimensions() != call.type(1).dimensions()
                    ? functions.call(call.renamed("||"))
                    : null));
    forms.put("ITEM", OperatorForms::subscript);
    forms.put("<=>", OperatorForms::cosineOrEqual);
    forms.put(
        "<->",
        (functions, call) ->
            hasQuery(call) ? functions.call(call.renamed("TSQUERY_PHRASE")) : null);
    forms.put(
        "ARRAYS_OVERLAP",
        (functions, call) -> hasQuery(call) ? functions.call(call.renamed("TSQUERY_AND")) : null);
    forms.put("LENGTH", OperatorForms::length);
    forms.put("JSON_PATH_MATCHED", Form.of(2, OperatorForms::matches));
  }

  /** With an encoding as its second argument, it counts the characters of bytes. */
  private static @Nullable RexNode length(Functions functions, Call call) {
    if (call.size() == 2 && call.type(0).kind() == TypeKind.VARBINARY) {
      return functions.declared(call.to(call.name(), functions.call(call.renamed("CONVERT_FROM"))));
    }
    return call.size() == 1 && isWords(call.get(0))
        ? functions.call(call.renamed("$TS_LENGTH"))
        : null;
  }

  /** An untyped operand of a bit operator has the type of the integer beside it. */
  private static @Nullable RexNode bitwise(Functions functions, Call call) {
    for (int side = 0; side < 2; side++) {
      if (Casts.isInteger(call.type(side)) && Expressions.isFlexible(call.get(1 - side))) {
        DataType type = call.type(side);
        return functions.declared(
            call.to(
                call.name(),
                functions.coercion().convert(call.get(0), type),
                functions.coercion().convert(call.get(1), type)));
      }
    }
    return null;
  }

  /** Two string literals of digits are bit strings. */
  private static @Nullable RexNode ofBits(Functions functions, Call call) {
    boolean digits =
        call.arguments().stream()
            .allMatch(side ->
                Untyped.of(side) instanceof Untyped untyped
                    && untyped.text() != null
                    && !untyped.text().contains("["));
    return digits
        ? functions.declared(
            call.to(
                call.name(),
                functions.coercion().convert(call.get(0), DataType.VARBIT),
                functions.coercion().convert(call.get(1), DataType.VARBIT)))
        : null;
  }

  /** Between two string literals that are no numbers it is the similarity of trigrams. */
  private static @Nullable RexNode remainderOrSimilar(Functions functions, Call call) {
    boolean words =
        call.arguments().stream()
            .allMatch(side ->
                Untyped.of(side) instanceof Untyped untyped
                    && untyped.text() != null
                    && Literals.decimalType(untyped.text()).kind() != TypeKind.DECIMAL);
    return words ? null : arithmetic(functions, call, ArithmeticOperator.MODULO);
  }

  private static RexNode plus(Functions functions, Call call) {
    RexNode value =
        functions.coercion().like(call.get(0), functions.make().type(DataType.DOUBLE, false));
    DataType type = typeOf(value);
    if (!type.isNumeric()
        && !Casts.isText(type)
        && !Casts.isInterval(type)
        && !type.is(ExtendedKind.INTERVAL)
        && type.kind() != TypeKind.NULL) {
      throw call.undefined();
    }
    return value;
  }

  /** The sums with a TIMETZ or with an address are declared for one order of their operands. */
  private static boolean isDeclaredReversed(DataType left, DataType right) {
    if (right.is(ExtendedKind.INET) || right.is(ExtendedKind.CIDR)) {
      return Casts.isInteger(left);
    }
    return right.is(ExtendedKind.TIMETZ)
        ? Parameters.isAnyInterval(left) || left.kind() == TypeKind.TIME
        : left.is(ExtendedKind.TIMETZ) && right.kind() == TypeKind.DATE;
  }

  private static RexNode arithmetic(Functions functions, Call call, ArithmeticOperator operator) {
    if (operator == ArithmeticOperator.SUBTRACT
        && (call.type(0).is(ExtendedKind.PG_LSN) || call.type(1).is(ExtendedKind.PG_LSN))) {
      return functions.call(call.renamed("PG_WAL_LSN_DIFF"));
    }
    List<RexNode> operands = functions.arithmetic().typed(operator, call.get(0), call.get(1));
    if (operator == ArithmeticOperator.SUBTRACT
        && call.type(0).is(ExtendedKind.TIMETZ)
        && call.type(1).kind() == TypeKind.TIME) {
      // The time is a duration here, and the result keeps its zone.
      operands =
          List.of(
              operands.get(0), functions.coercion().convert(operands.get(1), DataType.INTERVAL));
    }
    if (operator == ArithmeticOperator.ADD && isDeclaredReversed(call.type(0), call.type(1))) {
      operands = operands.reversed();
    }
    if (operands.stream().allMatch(operand -> Untyped.of(operand) != null)) {
      if (call.arguments().stream()
          .noneMatch(each ->
              Untyped.of(each) instanceof Untyped open
                  && open.place() instanceof SqlDynamicParam)) {
        throw call.undefined();
      }
      // A guess for two parameters, which the types of their values replace.
      operands =
          operands.stream()
              .map(each -> functions.coercion().convert(each, DataType.NUMERIC))
              .toList();
    }
    RexNode result = functions.arithmetic().apply(operator, operands.get(0), operands.get(1));
    return result != null
        ? result
        : functions.declared(new Call(call.name(), operands, call.place()));
  }

  /**
   * Arrays, JSON values and text search values are joined as such; anything else beside text is
   * text.
   */
  private static @Nullable RexNode concatenation(Functions functions, Call call) {
    if (call.arguments().stream().anyMatch(OperatorForms::isWords)) {
      return functions.call(call.renamed("$TS_JOINED"));
    }
    if (hasQuery(call)
        && call.arguments().stream().allMatch(side -> isQuery(side) || Untyped.of(side) != null)) {
      return functions.call(call.renamed("$TS_EITHER"));
    }
    for (int side = 0; side < 2; side++) {
      if (call.type(side).component() != null) {
        return Expressions.isFlexible(call.get(1 - side))
            ? functions.call(call.renamed("ARRAY_CAT"))
            : null;
      }
    }
    if (call.type(0).is(ExtendedKind.LTREE) || call.type(1).is(ExtendedKind.LTREE)) {
      return functions.call(
          new Call(
              "LTREE_ADDLTREE",
              call.arguments().stream()
                  .map(side ->
                      Casts.isText(typeOf(side))
                          ? functions.coercion().convert(side, DataType.LTREE)
                          : side)
                  .toList(),
              call.place()));
    }
    List<Overload<ScalarFunction>> ofScalars =
        Registry.SCALARS.named("||").stream()
            .filter(overload -> !(overload.function() instanceof ArrayFunction))
            .toList();
    boolean anyText = Casts.isText(call.type(0)) || Casts.isText(call.type(1));
    boolean declared =
        !anyText
            && new OverloadResolver(functions.coercion()).choose(ofScalars, call.arguments())
                != null;
    return functions.resolved(
        declared
            ? call
            : call.to("||", asText(functions, call.get(0)), asText(functions, call.get(1))),
        ofScalars);
  }

  private static RexNode asText(Functions functions, RexNode value) {
    return Casts.isText(typeOf(value))
        ? value
        : functions.coercion().convert(value, DataType.VARCHAR);
  }

  /** {@code x[i]}. The first element of {@code int2vector} and of {@code name} is at 0. */
  private static RexNode subscript(Functions functions, Call call) {
    Expressions make = functions.make();
    RexNode container = call.get(0);
    if (call.type(0).kind() == TypeKind.JSON) {
      RexNode key = functions.coercion().padding().asText(functions.coercion().typed(call.get(1)));
      if (!Casts.isText(typeOf(key)) && !Casts.isInteger(typeOf(key))) {
        throw StatementErrors.at(
            call.place(),
            SqlState.DATATYPE_MISMATCH,
            "the subscript of a JSON value must be an integer or text, not " + typeOf(key));
      }
      return make.call(
          JsonFunction.JSON_SUBSCRIPT,
          make.type(container.getType(), true),
          List.of(container, key));
    }
    RexNode position =
        functions.coercion().assign(call.get(1), make.type(DataType.INTEGER, false), call.place());
    if (Casts.isText(call.type(0)) && position.equals(make.integer(0))) {
      return functions.call(call.to("LEFT", container, make.integer(1)));
    }
    if (Stream.of(ExtendedKind.POINT, ExtendedKind.BOX, ExtendedKind.LSEG)
        .anyMatch(call.type(0)::is)) {
      return functions.call(call.to("$POINT_COORDINATE", container, position));
    }
    if (call.type(0).kind() == TypeKind.VECTOR) {
      container = functions.coercion().convert(container, DataType.array(DataType.REAL));
    }
    RelDataType element = container.getType().getComponentType();
    if (element == null) {
      throw StatementErrors.at(
          call.place(),
          SqlState.DATATYPE_MISMATCH,
          "a value of type " + Expressions.typeName(container) + " cannot be subscripted");
    }
    if (container.getType() instanceof ZeroBasedSqlType) {
      position = functions.call(call.to("+", position, make.integer(1)));
    }
    return make.call(
        ArrayFunction.ARRAY_ELEMENT, make.type(element, true), List.of(container, position));
  }

  /** The cosine distance of vectors; for other types MySQL's equality that is never NULL. */
  private static @Nullable RexNode cosineOrEqual(Functions functions, Call call) {
    boolean distance =
        call.arguments().stream().allMatch(side -> Untyped.of(side) != null)
            || call.arguments().stream().anyMatch(side -> typeOf(side).kind() == TypeKind.VECTOR)
            || (call.arguments().stream().anyMatch(side -> typeOf(side).kind() == TypeKind.EXTENDED)
                && new OverloadResolver(functions.coercion())
                        .choose(Registry.SCALARS.named("<=>"), call.arguments())
                    != null);
    return distance
        ? null
        : new Comparisons(functions.coercion())
            .compare(SqlKind.IS_NOT_DISTINCT_FROM, call.get(0), call.get(1), call.place());
  }

  /** {@code @@} of words and a query on either side; an untyped string after a query is words. */
  private static @Nullable RexNode matches(Functions functions, Call call) {
    if (isWords(call.get(1)) || isQuery(call.get(0))) {
      RexNode words =
          Untyped.of(call.get(1)) == null
              ? call.get(1)
              : functions.coercion().convert(call.get(1), DataType.TSVECTOR);
      return functions.call(call.to("$TS_MATCHES", words, call.get(0)));
    }
    return isWords(call.get(0)) || isQuery(call.get(1))
        ? functions.call(call.renamed("$TS_MATCHES"))
        : null;
  }

  private static boolean hasQuery(Call call) {
    return call.arguments().stream().anyMatch(OperatorForms::isQuery);
  }

  private static boolean isWords(RexNode node) {
    return typeOf(node).is(ExtendedKind.TSVECTOR);
  }

  private static boolean isQuery(RexNode node) {
    return typeOf(node).is(ExtendedKind.TSQUERY);
  }
}
