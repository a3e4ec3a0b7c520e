package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.collation.CollationMark;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.logical.scalar.ConstantFolder;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.planner.plan.physical.ConstantEvaluation;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Makes bound expressions whose operands have the right types already, and folds those of
 * constants. Confined to one statement.
 */
public final class Expressions {
  /** The largest expression that is copied to each place that uses its value. */
  private static final int MAX_COPIED_NODES = 1_000;

  /** Nodes that an expression may have if it is to be evaluated in several places. */
  private static final int MAX_REPEATED_NODES = 100_000;

  private final ExpressionBuilder builder;
  private final PhenixTypeFactory types;
  private final ConstantFolder folder;
  private final Map<DataType, RelDataType> notNullTypes = new HashMap<>();
  private final Map<DataType, RelDataType> nullableTypes = new HashMap<>();
  private int volatileCalls;
  private boolean hasCollation;

  /** A factory over a builder. */
  public Expressions(ExpressionBuilder builder, ConstantEvaluation evaluation) {
    this.builder = builder;
    this.types = (PhenixTypeFactory) builder.getTypeFactory();
    this.folder = new ConstantFolder(builder, evaluation);
  }

  /** The type of an expression; {@link DataType#NULL} for NULL and for an {@link Untyped} one. */
  public static DataType typeOf(RexNode node) {
    return TypeMapping.dataType(node.getType());
  }

  /** Whether an expression can take any type. */
  public static boolean isFlexible(RexNode node) {
    return node.getType().getSqlTypeName() == SqlTypeName.NULL;
  }

  /** Whether any of some expressions may be NULL. */
  public static boolean anyNullable(List<RexNode> nodes) {
    return nodes.stream().anyMatch(node -> node.getType().isNullable());
  }

  /** The name of an expression's type, for messages. */
  public static String typeName(RexNode node) {
    return isFlexible(node) ? "unknown" : typeOf(node).toString();
  }

  /** An expression that is about to be used several times; 54001 if nesting has made it huge. */
  public static RexNode repeatable(RexNode node, SqlNode place) {
    if (node.nodeCount() > MAX_REPEATED_NODES) {
      throw StatementErrors.at(
          place,
          SqlState.STATEMENT_TOO_COMPLEX,
          "nested calls expand the statement beyond the limit of "
              + MAX_REPEATED_NODES
              + " expressions",
          "compute inner calls in a subquery");
    }
    return node;
  }

  /** Calcite's builder. */
  public ExpressionBuilder builder() {
    return builder;
  }

  /** The factory of types. */
  public PhenixTypeFactory types() {
    return types;
  }

  /** How many calls were made so far that give another value each time. */
  public int volatileCalls() {
    return volatileCalls;
  }

  /** Whether any expression so far has a COLLATE clause or a type with a collation. */
  public boolean hasCollation() {
    return hasCollation;
  }

  /** A text with the collation of a COLLATE clause, or else with that of its type. */
  public RexNode collated(RexNode text, Collation collation, boolean explicit) {
    hasCollation = true;
    return builder.makeCall(
        text.getType(), new CollationMark(collation, explicit, text.getType()), List.of(text));
  }

  /** The planner's type for a storage type. */
  public RelDataType type(DataType type, boolean nullable) {
    hasCollation |= type.isLinguistic();
    return (nullable ? nullableTypes : notNullTypes)
        .computeIfAbsent(type, _ -> types.of(type, nullable));
  }

  /** The same type with or without NULL. */
  public RelDataType type(RelDataType type, boolean nullable) {
    return type.isNullable() == nullable ? type : types.createTypeWithNullability(type, nullable);
  }

  /** The elements of all dimensions of an array, in one dimension. */
  public RexNode flattened(RexNode array) {
    DataType element = typeOf(array).component();
    if (element == null
        || element.component() == null
        || array.getType().getComponentType() instanceof ZeroBasedSqlType) {
      return array;
    }
    while (element.component() != null) {
      element = element.component();
    }
    return call(ArrayFunction.ARRAY_FLATTENED, DataType.array(element), array);
  }

  /** The type of arrays of a type. */
  public RelDataType arrayOf(RelDataType element) {
    return types.createArrayType(type(element, true), -1);
  }

  /** A NULL of a type. */
  public RexNode nullOf(DataType type) {
    return builder.makeNullLiteral(type(type, true));
  }

  /** TRUE or FALSE. */
  public RexNode truth(boolean value) {
    return builder.makeLiteral(value);
  }

  /** A VARCHAR. */
  public RexNode text(String value) {
    return builder.makeConstant(
        value.getBytes(StandardCharsets.UTF_8), type(DataType.VARCHAR, false));
  }

  /** An INTEGER, or a BIGINT if it is too large. */
  public RexNode integer(long value) {
    return builder.makeConstant(
        value, type(value == (int) value ? DataType.INTEGER : DataType.BIGINT, false));
  }

  /** A call whose result is nullable if an argument is. */
  public RexNode call(ScalarFunction function, DataType result, RexNode... arguments) {
    List<RexNode> operands = List.of(arguments);
    return call(function, type(result, anyNullable(operands)), operands);
  }

  /** A call of a built-in function. */
  public RexNode call(ScalarFunction function, RelDataType result, List<RexNode> arguments) {
    return call(new BuiltinOperator(function, result), result, arguments);
  }

  /** A call of an operator. If computing a constant fails, it fails when a row needs it. */
  public RexNode call(SqlOperator operator, RelDataType result, List<RexNode> arguments) {
    TypingTrace.call(operator, result, arguments);
    RexNode call = builder.makeCall(result, operator, arguments);
    if (!operator.isDeterministic()) {
      volatileCalls++;
      return call;
    }
    try {
      return folder.fold(call);
    } catch (DatabaseException failure) {
      if (!failure.state().code().startsWith("22")
          && failure.state() != SqlState.FEATURE_NOT_SUPPORTED) {
        throw failure;
      }
      return call;
    }
  }

  /** The same for a conversion of a literal, whose errors are those of the statement. */
  RexNode literal(RexNode text, RelDataType result) {
    RexNode value =
        folder.fold(builder.makeCall(result, new ConversionOperator(result, false), List.of(text)));
    folder.check(value);
    return value;
  }

  /** A condition that is NULL if an operand is. */
  public RexNode condition(SqlOperator operator, RexNode... operands) {
    List<RexNode> all = List.of(operands);
    return call(operator, type(DataType.BOOLEAN, anyNullable(all)), all);
  }

  /** A condition that is never NULL. */
  public RexNode test(SqlOperator operator, RexNode... operands) {
    return call(
        operator,
        type(DataType.BOOLEAN, false),
        Arrays.stream(operands).map(this::nullableIfVolatile).toList());
  }

  /** Calcite takes a test for NULL of a value that has none for a constant, and drops it. */
  private RexNode nullableIfVolatile(RexNode value) {
    RelDataType nullable = type(value.getType(), true);
    return value.getType().isNullable() || RexUtil.isDeterministic(value)
        ? value
        : builder.makeCall(nullable, new ConversionOperator(nullable, false), List.of(value));
  }

  /**
   * An expression that uses a value several times, but computes it once if it is volatile or large.
   */
  public RexNode once(RexNode value, UnaryOperator<RexNode> uses) {
    if (value.nodeCount() <= MAX_COPIED_NODES && RexUtil.isDeterministic(value)) {
      return uses.apply(value);
    }
    RexNode body = uses.apply(call(ValueFunction.LET_VALUE, value.getType(), List.of()));
    return call(ValueFunction.LET, body.getType(), List.of(value, body));
  }

  /** NOT. */
  public RexNode not(RexNode condition) {
    return condition(SqlStdOperatorTable.NOT, condition);
  }

  /** All of some conditions; TRUE for none. */
  public RexNode and(List<RexNode> conditions) {
    return connected(SqlStdOperatorTable.AND, conditions, true);
  }

  /** Any of some conditions; FALSE for none. */
  public RexNode or(List<RexNode> conditions) {
    return connected(SqlStdOperatorTable.OR, conditions, false);
  }

  private RexNode connected(SqlOperator operator, List<RexNode> conditions, boolean neutral) {
    List<RexNode> operands = new ArrayList<>();
    for (RexNode condition : conditions) {
      if (condition.getKind() == operator.getKind()) {
        operands.addAll(((RexCall) condition).getOperands());
      } else if (!condition.equals(truth(neutral))) {
        operands.add(condition);
      }
    }
    return switch (operands.size()) {
      case 0 -> truth(neutral);
      case 1 -> operands.getFirst();
      default -> call(operator, type(DataType.BOOLEAN, anyNullable(operands)), operands);
    };
  }

  /** A searched CASE whose results have one type; the last result is that of ELSE. */
  public RexNode choice(List<RexNode> conditions, List<RexNode> results) {
    List<RexNode> operands = new ArrayList<>();
    for (int i = 0; i < conditions.size(); i++) {
      operands.add(conditions.get(i));
      operands.add(results.get(i));
    }
    operands.add(results.getLast());
    return call(
        SqlStdOperatorTable.CASE,
        type(results.getLast().getType(), anyNullable(results)),
        operands);
  }

  /** A value where a condition is true, else NULL. */
  public RexNode when(RexNode condition, RexNode value) {
    return choice(List.of(condition), List.of(value, builder.makeNullLiteral(value.getType())));
  }

  /** The first of some values of one type that is not NULL. */
  public RexNode coalesce(List<RexNode> values) {
    boolean nullable = values.stream().allMatch(value -> value.getType().isNullable());
    return values.size() == 1
        ? values.getFirst()
        : call(SqlStdOperatorTable.COALESCE, type(values.getFirst().getType(), nullable), values);
  }

  /** An array of values that have the element type. */
  public RexNode array(RelDataType element, List<RexNode> values) {
    return call(ArrayFunction.ARRAY, arrayOf(element), values);
  }

  /** The elements of an array constructor or of a constant array; null for any other expression. */
  public @Nullable List<RexNode> elements(RexNode array) {
    if (BuiltinOperator.functionOf(array) == ArrayFunction.ARRAY) {
      return ((RexCall) array).getOperands();
    }
    RelDataType element = array.getType().getComponentType();
    return element != null
            && array instanceof RexCall call
            && call.getOperator() instanceof ConstantOperator constant
            && constant.constant().value() instanceof Object[] values
        ? Arrays.stream(values).map(value -> builder.makeConstant(value, element)).toList()
        : null;
  }
}
