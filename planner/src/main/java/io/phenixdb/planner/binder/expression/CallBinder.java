package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.expression.Variadic;
import io.phenixdb.parser.graph.ElementPredicate;
import io.phenixdb.parser.type.TypeNames;
import io.phenixdb.planner.binder.scope.Gaps;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.binder.value.OverloadResolver;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.lookup.NameSuggestions;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.logical.operator.NamedNotation;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** Decides what kind of function a call means, and binds it. Confined to one statement. */
final class CallBinder {
  private static final Set<String> FIGURES =
      Set.of("POINT", "LINE", "LSEG", "BOX", "PATH", "POLYGON", "CIRCLE");

  /** Operators of Calcite's grammar and the functions that they stand for. */
  private static final Map<String, String> OPERATORS = Map.of("<<", "LEFTSHIFT", "CEILING", "CEIL");

  /** Functions whose arguments are only evaluated if they are needed. */
  private static final Set<String> CONDITIONAL = Set.of("COALESCE");

  private static final Pattern IO_FUNCTION = Pattern.compile("(\\w+?)_?(in|out)");

  private final ExpressionBinder binder;
  private final Expressions make;

  CallBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.make = binder.make();
  }

  RexNode bind(SqlCall call, Scope scope) {
    if (call instanceof ElementPredicate predicate) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_COLUMN,
          "%s needs a variable of a graph pattern; %s is none"
              .formatted(predicate.title(), predicate.element));
    }
    if (scope.level().gaps() instanceof Gaps gaps
        && gaps.call(call, scope) instanceof RexNode filled) {
      return filled;
    }
    if (AggregateSyntax.isClause(call) || binder.userFunctions().isAggregate(call, scope)) {
      return aggregate(call, scope);
    }
    FunctionDefinition own = binder.userFunctions().find(call, scope);
    if (own != null) {
      return binder.userFunctions().value(own, call, scope);
    }
    RegisteredFunction.Kind registered = binder.javaCalls().kindOf(call);
    if (AggregateSyntax.isAggregate(call)
        || Registry.WINDOWS.has(nameOf(call))
        || registered == RegisteredFunction.Kind.AGGREGATE) {
      return aggregate(call, scope);
    }
    RexNode special = new SpecialCalls(binder, scope).bind(call);
    if (special != null) {
      return special;
    }
    String name = OPERATORS.getOrDefault(nameOf(call), nameOf(call));
    if (SetFunctions.has(name)) {
      scope.clause().requireSetFunctions(call);
      return inSelectList(new SetFunctions(binder).bind(call, scope), scope);
    }
    boolean known = registered != null || Functions.has(name);
    if (call.getFunctionQuantifier() != null
        || call.getOperandList().stream().anyMatch(SqlNodeList.class::isInstance)) {
      if (!known) {
        throw OverloadResolver.undefined(name, List.of(), call, null);
      }
      throw StatementErrors.at(
          call,
          SqlState.WRONG_OBJECT_TYPE,
          "DISTINCT or ORDER BY is specified, but "
              + name.toLowerCase(Locale.ROOT)
              + " is not an aggregate function");
    }
    if (registered == RegisteredFunction.Kind.TABLE) {
      scope.clause().requireSetFunctions(call);
      return inSelectList(binder.javaCalls().rows(call, scope), scope);
    } else if (registered != null) {
      return binder.javaCalls().value(call, scope);
    }
    if (call.operandCount() > 0 && Variadic.is(call.getOperandList().getLast())) {
      return new VariadicCalls(binder).bind(name, call, scope);
    }
    if (!known || !isBuiltInSchema(call, binder.relations().context())) {
      return notBuiltIn(call, binder.bind(argumentValues(call), scope));
    }
    List<SqlNode> placed =
        NamedNotation.positional(call).getOperandList().stream().filter(Objects::nonNull).toList();
    List<RexNode> arguments =
        binder.bind(placed, CONDITIONAL.contains(name) ? scope.conditional() : scope);
    if (name.equals("TIME_BUCKET")) {
      arguments = withNamedTypes(call, placed, arguments);
    }
    if (FIGURES.contains(name)
        && arguments.size() == 1
        && (Expressions.isFlexible(arguments.getFirst())
            || Expressions.typeOf(arguments.getFirst()).isCharacter())) {
      return notBuiltIn(call, arguments);
    }
    return binder.functions().call(new Call(name, arguments, call));
  }

  /**
   * The types of TIME_BUCKET's last arguments tell what they are, so their names give the types.
   */
  private List<RexNode> withNamedTypes(SqlCall call, List<SqlNode> placed, List<RexNode> bound) {
    List<RexNode> arguments = new ArrayList<>(bound);
    for (SqlNode operand : call.getOperandList()) {
      if (operand instanceof SqlCall named && named.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
        DataType time =
            Expressions.isFlexible(bound.get(1))
                ? DataType.TIMESTAMP
                : Expressions.typeOf(bound.get(1));
        DataType type =
            switch (named.<SqlIdentifier>operand(1).getSimple().toLowerCase(Locale.ROOT)) {
              case "origin" -> time;
              case "offset" -> time.isNumeric() ? time : DataType.INTERVAL_MICROS;
              default -> null;
            };
        if (type != null) {
          int at = placed.lastIndexOf(named.operand(0));
          arguments.set(at, binder.coercion().like(bound.get(at), make.type(type, false)));
        }
      }
    }
    return arguments;
  }

  private RexNode aggregate(SqlCall call, Scope scope) {
    AggregateSyntax syntax = AggregateSyntax.of(call);
    if (syntax.window() != null) {
      return new WindowBinder(binder, syntax, scope).bind();
    }
    RexNode result = new AggregateBinder(binder, syntax, scope).bind();
    for (Scope around = scope; around != null; around = around.parent()) {
      if (around.level().gaps() instanceof Gaps gaps) {
        return gaps.aggregate(result);
      }
    }
    return result;
  }

  /** The arguments without the names of named notation. */
  private static List<SqlNode> argumentValues(SqlCall call) {
    return call.getOperandList().stream()
        .filter(Objects::nonNull)
        .map(operand ->
            operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT
                ? ((SqlCall) operand).<SqlNode>operand(0)
                : operand)
        .toList();
  }

  /** The name of a call's function in upper case, without its schema. */
  static String nameOf(SqlCall call) {
    return call.getOperator().getName().toUpperCase(Locale.ROOT);
  }

  /** Extensions live in any schema, so a built-in function may be qualified by each. */
  static boolean isBuiltInSchema(SqlCall call, PlanningContext context) {
    SqlIdentifier name =
        call.getOperator() instanceof SqlFunction function ? function.getSqlIdentifier() : null;
    if (name == null || name.isSimple()) {
      return true;
    }
    String schema = context.schemaOf(name.names);
    return SystemTableDefinitions.SCHEMAS.contains(schema) || context.catalog().hasSchema(schema);
  }

  /** The name of a type is a cast to it, and that of a field selects it from a row. */
  private RexNode notBuiltIn(SqlCall call, List<RexNode> arguments) {
    String name = call.getOperator().getName().toLowerCase(Locale.ROOT);
    SqlParserPos position = call.getParserPosition();
    SqlIdentifier builtIn =
        new SqlIdentifier(List.of(SystemTableDefinitions.PG_CATALOG, name), position);
    SqlTypeNameSpec type =
        switch (name) {
          case "date" -> new SqlBasicTypeNameSpec(SqlTypeName.DATE, position);
          case "name", "oid", "regclass", "regtype" ->
              new SqlUserDefinedTypeNameSpec(builtIn, position);
          case String figure when FIGURES.contains(figure.toUpperCase(Locale.ROOT)) ->
              new SqlUserDefinedTypeNameSpec(builtIn, position);
          case "text", "bool", "int2", "int4", "int8", "float4", "float8", "tsvector" ->
              TypeNames.resolve(
                  new SqlIdentifier(name, position),
                  RelDataType.PRECISION_NOT_SPECIFIED,
                  RelDataType.SCALE_NOT_SPECIFIED,
                  position);
          default -> null;
        };
    if (type != null && arguments.size() == 1) {
      return binder.casts().cast(arguments.getFirst(), type, false, call);
    }
    if (arguments.size() == 1
        && inputOrOutput(name, arguments.getFirst(), call) instanceof RexNode converted) {
      return converted;
    }
    if (arguments.size() == 1 && Rows.names(arguments.getFirst()).contains(name)) {
      return binder.rows().field(arguments.getFirst(), name, call);
    }
    String replacement = TypeResolver.replacement(name);
    if (replacement != null) {
      throw StatementErrors.unsupported(call, name + " is not supported", replacement);
    }
    if (!(call.getOperator() instanceof SqlFunction)) {
      throw StatementErrors.unsupported(
          call, "the operator " + nameOf(call) + " is not supported", null);
    }
    throw OverloadResolver.undefined(
        nameOf(call), arguments, call, NameSuggestions.hint(name, BuiltInNames.all()));
  }

  /**
   * The I/O function of a type, such as {@code int4in} or {@code date_out}, as a cast; else null.
   */
  private @Nullable RexNode inputOrOutput(String name, RexNode argument, SqlCall call) {
    Matcher parts = IO_FUNCTION.matcher(name);
    if (!parts.matches()
        || !(make.types().named(List.of(parts.group(1))) instanceof RelDataType type)) {
      return null;
    }
    RexNode value = binder.coercion().cast(argument, type, false, call);
    return parts.group(2).equals("in")
        ? value
        : make.when(
            make.test(SqlStdOperatorTable.IS_NOT_NULL, value), binder.call("CONCAT", call, value));
  }

  /** A set-returning function in an expression: the query repeats its row for each element. */
  private RexNode inSelectList(SetFunctions.Result result, Scope scope) {
    RelDataType type =
        make.type(Objects.requireNonNull(result.array().getType().getComponentType()), true);
    RexNode element =
        scope
            .level()
            .arrays()
            .computeIfAbsent(result.array(), _ -> binder.algebra().newColumn(type));
    List<RexNode> columns = result.columns().apply(element);
    return columns.size() == 1 ? columns.getFirst() : binder.rows().row(result.names(), columns);
  }
}
