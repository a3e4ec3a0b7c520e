package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.StandardFunction;
import io.phenixdb.planner.logical.type.JsonSqlType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlJsonConstructorNullClause;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.jspecify.annotations.Nullable;

/** Binds the SQL/JSON functions of ISO/IEC 9075-2. Used for one call. */
final class JsonSyntax {
  private static final List<String> QUERY_DEFAULTS = List.of("WITHOUT_ARRAY", "NULL", "NULL");

  private final ExpressionBinder binder;
  private final Coercion coercion;
  private final Expressions make;
  private final Scope scope;

  JsonSyntax(ExpressionBinder binder, Scope scope) {
    this.binder = binder;
    this.coercion = binder.coercion();
    this.make = binder.make();
    this.scope = scope;
  }

  /** The bound call; null if it is PostgreSQL's function of that name. */
  @Nullable RexNode bind(SqlCall call) {
    if (call.getOperator() instanceof SqlUnresolvedFunction) {
      return null;
    }
    return switch (CallBinder.nameOf(call)) {
      case "JSON_OBJECT" -> constructor(call, "JSON_BUILD_OBJECT", "JSON_OBJECT_WITHOUT_NULLS");
      case "JSON_ARRAY" -> constructor(call, "JSON_BUILD_ARRAY", "JSON_ARRAY_WITHOUT_NULLS");
      case "JSON_EXISTS" -> exists(call);
      case "JSON_VALUE" -> value(call);
      default -> query(call);
    };
  }

  /** The first operand says what happens to NULLs. */
  private RexNode constructor(SqlCall call, String withNulls, String withoutNulls) {
    boolean absent =
        call.<SqlLiteral>operand(0).getValue() == SqlJsonConstructorNullClause.ABSENT_ON_NULL;
    List<RexNode> arguments =
        binder.bind(call.getOperandList().subList(1, call.operandCount()), scope);
    boolean ofArrays =
        CallBinder.nameOf(call).equals("JSON_OBJECT")
            && arguments.size() == 2
            && arguments.stream().allMatch(JsonSyntax::isArray);
    return binder
        .functions()
        .call(
            new Call(
                ofArrays ? "$JSON_OBJECT" : absent ? withoutNulls : withNulls, arguments, call));
  }

  /** PostgreSQL's json_object takes an array of names and an array of values. */
  private static boolean isArray(RexNode argument) {
    return Untyped.textOf(argument) instanceof String text
        ? text.startsWith("{") && text.endsWith("}")
        : Expressions.typeOf(argument).component() != null;
  }

  private RexNode document(SqlCall call) {
    return binder.value(
        call.operand(0).getKind() == SqlKind.JSON_VALUE_EXPRESSION
            ? call.<SqlCall>operand(0).operand(0)
            : call.operand(0),
        scope);
  }

  /** The document as text, and the path. */
  private List<RexNode> documentAndPath(RexNode document, SqlCall call) {
    return new ArrayList<>(
        Stream.of(document, binder.bind(call.<SqlNode>operand(1), scope))
            .map(operand -> coercion.convert(operand, DataType.VARCHAR))
            .toList());
  }

  /** What the path leads to; NULL for a malformed document, too. */
  private RexNode found(String function, SqlCall call) {
    RexNode document = document(call);
    boolean json = Expressions.typeOf(document).kind() == TypeKind.JSON;
    return binder.call(
        function,
        call,
        json ? document : coercion.cast(document, make.type(DataType.JSON, false), true, call),
        binder.bind(call.<SqlNode>operand(1), scope));
  }

  private RexNode exists(SqlCall call) {
    RexNode document = document(call);
    List<RexNode> operands = documentAndPath(document, call);
    String onError = call.operandCount() > 2 ? symbol(call.operand(2)) : "FALSE";
    RelDataType type = make.type(DataType.BOOLEAN, true);
    if (onError.equals("FALSE") && Expressions.typeOf(document).kind() == TypeKind.JSON) {
      return make.call(JsonFunction.JSON_EXISTS, type, List.of(document, operands.getLast()));
    }
    operands.add(make.text(onError));
    return make.call(StandardFunction.JSON_EXISTS_CLAUSES, type, operands);
  }

  /** Operands after the path: [RETURNING type] [behavior [default] ON EMPTY] [... ON ERROR]. */
  private RexNode value(SqlCall call) {
    RelDataType type = make.type(DataType.VARCHAR, true);
    Map<String, List<RexNode>> behaviors = new HashMap<>();
    Iterator<SqlNode> clauses = call.getOperandList().listIterator(2);
    while (clauses.hasNext()) {
      String word = symbol(clauses.next());
      if (word.equals("RETURNING")) {
        type =
            make.type(
                TypeResolver.resolve(
                    ((SqlDataTypeSpec) clauses.next()).getTypeNameSpec(),
                    make,
                    binder.relations().context()),
                true);
      } else {
        RexNode otherwise =
            word.equals("DEFAULT")
                ? binder.bind(clauses.next(), scope)
                : make.nullOf(DataType.NULL);
        behaviors.put(
            symbol(clauses.next()),
            List.of(make.text(word), coercion.cast(otherwise, type, false, call)));
      }
    }
    if (behaviors.isEmpty() && !(type instanceof JsonSqlType)) {
      boolean text = TypeMapping.dataType(type).isCharacter();
      return coercion.cast(
          found(text ? "JSON_PATH_OUTPUT" : "JSON_PATH_SCALAR", call), type, true, call);
    }
    List<RexNode> operands = documentAndPath(document(call), call);
    for (String event : List.of("EMPTY", "ERROR")) {
      operands.addAll(
          behaviors.getOrDefault(
              event, List.of(make.text("NULL"), make.builder().makeNullLiteral(type))));
    }
    return make.call(StandardFunction.JSON_VALUE_CLAUSES, type, operands);
  }

  /** Operands after the path: the wrapper, the behaviors ON EMPTY and ON ERROR [, a type]. */
  private RexNode query(SqlCall call) {
    List<RexNode> operands = documentAndPath(document(call), call);
    for (String otherwise : QUERY_DEFAULTS) {
      String word =
          operands.size() < call.operandCount() ? symbol(call.operand(operands.size())) : "";
      operands.add(make.text(word.isEmpty() ? otherwise : word));
    }
    boolean plain =
        operands.subList(2, operands.size()).stream()
            .map(Untyped::textOf)
            .toList()
            .equals(QUERY_DEFAULTS);
    RexNode value =
        plain
            ? found("JSON_PATH_VALUE", call)
            : make.call(
                StandardFunction.JSON_QUERY_CLAUSES, make.type(DataType.VARCHAR, true), operands);
    value = coercion.cast(value, make.type(DataType.JSONB, true), false, call);
    if (!(call.getOperandList().getLast() instanceof SqlDataTypeSpec type)) {
      return value;
    }
    value = coercion.convert(value, DataType.VARCHAR);
    // The text of an object would pass for that of an array.
    if (type.getTypeNameSpec() instanceof SqlCollectionTypeNameSpec) {
      value = binder.call("REGEXP_SUBSTR", call, value, make.text("^\\[.*"));
    }
    return binder.casts().cast(value, type.getTypeNameSpec(), true, call);
  }

  private static String symbol(@Nullable SqlNode node) {
    return node instanceof SqlLiteral literal && literal.getValue() instanceof Enum<?> symbol
        ? symbol.name()
        : "";
  }
}
