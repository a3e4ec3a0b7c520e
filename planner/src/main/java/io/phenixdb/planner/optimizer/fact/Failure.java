package io.phenixdb.planner.optimizer.fact;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CollationFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.SparseFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.TrigramFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * When an expression may raise an error, from the most to the least harmless. A rewrite that
 * computes an expression for additional rows asks for this. Unknown functions are {@link
 * #POSSIBLE}.
 */
public enum Failure {
  /** It is proved to have a value for any row. */
  NEVER,
  /** At most for values near the limits of their types. */
  AT_LIMITS,
  /** A product of integers, which overflows for moderate values. */
  ON_OVERFLOW,
  /** For ordinary values, as a cast from text or a division does. */
  POSSIBLE;

  /** Whether this is as bad as another, or worse. */
  public boolean isAtLeast(Failure other) {
    return compareTo(other) >= 0;
  }

  /** The worst failure of an expression and its operands. The plans of subqueries do not count. */
  public static Failure of(RexNode expression) {
    if (expression instanceof RexCall call) {
      return call.getOperands().stream().map(Failure::of).reduce(ofCall(call), Failure::worse);
    }
    return expression instanceof RexInputRef || expression instanceof RexLiteral
        ? NEVER
        : AT_LIMITS;
  }

  /** The same for the calls that read a column of the input. */
  public static Failure overColumns(RexNode expression) {
    return ofCalls(expression, RexUtil::containsInputRef);
  }

  /** The same for the calls that read a value of an outer row. */
  public static Failure overOuterValues(RexNode expression) {
    return ofCalls(expression, RexUtil::containsCorrelation);
  }

  /** The same without the calls over constants, which fail for all rows or for none. */
  public static Failure forSomeRows(RexNode expression) {
    return ofCalls(expression, Failure::readsRow);
  }

  /** The same for the columns of a projection. The division of an average does not count. */
  public static Failure forSomeRows(Project project) {
    return project.getProjects().stream()
        .map(
            value -> ofCalls(value, call -> readsRow(call) && !isAverage(call, project.getInput())))
        .reduce(NEVER, Failure::worse);
  }

  private static Failure ofCalls(RexNode expression, Predicate<RexCall> counts) {
    return expression instanceof RexCall call && counts.test(call)
        ? call.getOperands().stream()
            .map(operand -> ofCalls(operand, counts))
            .reduce(ofCall(call), Failure::worse)
        : NEVER;
  }

  /** Whether a call divides a sum by the count of its values. The sum of no values is NULL. */
  private static boolean isAverage(RexCall call, RelNode input) {
    return BuiltinOperator.functionOf(call) == NumericFunction.NUMERIC_DIVIDE
        && aggregated(call.getOperands().getFirst(), input) instanceof AggregateCall sum
        && aggregated(call.getOperands().getLast(), input) instanceof AggregateCall count
        && sum.getAggregation() instanceof AggregateOperator operator
        && operator.function() == AggregateFunction.SUM
        && count.getAggregation().getKind() == SqlKind.COUNT
        && sum.filterArg == count.filterArg
        && sum.getArgList().containsAll(count.getArgList());
  }

  private static @Nullable AggregateCall aggregated(RexNode value, RelNode input) {
    if (ConversionOperator.isConversion(value)) {
      return convertsAll((RexCall) value)
          ? aggregated(((RexCall) value).getOperands().getFirst(), input)
          : null;
    }
    return value instanceof RexInputRef column
            && input instanceof Aggregate aggregate
            && column.getIndex() >= aggregate.getGroupCount()
        ? aggregate.getAggCallList().get(column.getIndex() - aggregate.getGroupCount())
        : null;
  }

  /** The failure of a call whose operands have values. */
  public static Failure ofCall(RexCall call) {
    if (fitsDecimal(call)) {
      return NEVER;
    }
    if (call instanceof RexOver over) {
      return ofWindow(over);
    }
    return switch (call.getOperator()) {
      case BuiltinOperator operator -> ofFunction(operator.function(), call);
      case ConversionOperator conversion -> possibleUnless(conversion.safe() || convertsAll(call));
      // A nested value may have several rows.
      default -> possibleUnless(!call.isA(SqlKind.SCALAR_QUERY));
    };
  }

  /** The failure of an aggregate function whose arguments have values. */
  public static Failure ofAggregate(SqlAggFunction aggregate) {
    if (!(aggregate instanceof AggregateOperator operator)) {
      return possibleUnless(aggregate.getKind() != SqlKind.SINGLE_VALUE);
    }
    return switch (operator.function()) {
      case SINGLE_VALUE,
          REGISTERED,
          PERCENTILE_CONT,
          PERCENTILE_DISC,
          APPROX_QUANTILE,
          ROLLUP,
          TIME_WEIGHT,
          COUNTER_AGG,
          STATE_AGG,
          HISTOGRAM,
          LTTB,
          VECTOR_SUM,
          VECTOR_AVG,
          PAILLIER_SUM ->
          POSSIBLE;
      default -> AT_LIMITS;
    };
  }

  private static Failure ofWindow(RexOver over) {
    return switch (WindowOperator.functionOf(over)) {
      case NTILE, NTH_VALUE -> possibleUnless(isAtLeastOne(over.getOperands().getLast()));
      case AGGREGATE -> ofAggregate(over.getAggOperator());
      default -> AT_LIMITS;
    };
  }

  private static Failure ofFunction(ScalarFunction function, RexCall call) {
    List<RexNode> operands = call.getOperands();
    return switch (function) {
      case ArithmeticOperator operator -> ofArithmetic(operator, call);
      case NumericFunction.NUMERIC_DIVIDE -> possibleUnless(isNonZero(operands.getLast()));
      case LogicOperator operator -> possibleUnless(operator != LogicOperator.ONLY_ROW);
      // Only the pattern or the field can be invalid.
      case PatternFunction.LIKE, PatternFunction.ILIKE ->
          possibleUnless(operands.stream().skip(1).noneMatch(Failure::readsRow));
      case PatternFunction.SIMILAR_TO, PatternFunction.REGEXP_LIKE ->
          possibleUnless(operands.stream().skip(1).allMatch(Failure::isLiteral));
      case DatetimeFunction.EXTRACT, DatetimeFunction.DATE_TRUNC ->
          possibleUnless(isLiteral(operands.getFirst()));
      case TextFunction.SUBSTRING ->
          possibleUnless(operands.size() < 3 || isAtLeastOne(operands.getLast()));
      case JsonFunction.JSON_BUILD_OBJECT ->
          possibleUnless(
              IntStream.range(0, operands.size())
                  .allMatch(i -> i % 2 == 1 || isLiteral(operands.get(i))));
      case VectorFunction.EUCLIDEAN_DISTANCE,
          VectorFunction.COSINE_DISTANCE,
          VectorFunction.DOT_DISTANCE ->
          possibleUnless(operands.stream().allMatch(each -> TypeMapping.isVector(each.getType())));
      case InterpretedFunction _, RegisteredFunction _ -> POSSIBLE;
      default ->
          possibleUnless(operands.isEmpty() || acceptsAll(function) || canOnlyOverflow(function));
    };
  }

  private static Failure ofArithmetic(ArithmeticOperator operator, RexCall call) {
    return switch (operator) {
      case DIVIDE, MODULO -> possibleUnless(isNonZero(call.getOperands().getLast()));
      // An outer factor is often what a CASE around the subquery has tested.
      case MULTIPLY ->
          RexUtil.containsCorrelation(call)
              ? POSSIBLE
              : SqlTypeUtil.isIntType(call.getType()) ? ON_OVERFLOW : AT_LIMITS;
      case ADD, SUBTRACT, NEGATE, ABS -> AT_LIMITS;
    };
  }

  private static boolean canOnlyOverflow(ScalarFunction function) {
    return switch (function) {
      case NumericFunction.NUMERIC_ADD,
          NumericFunction.NUMERIC_SUBTRACT,
          NumericFunction.NUMERIC_MULTIPLY,
          NumberFunction.ROUND,
          DatetimeFunction.DATETIME_PLUS,
          DatetimeFunction.DATETIME_MINUS,
          DatetimeFunction.DATETIME_DIFFERENCE,
          DatetimeFunction.DAYS_PLUS,
          DatetimeFunction.DAYS_MINUS ->
          true;
      default -> false;
    };
  }

  /** Whether a function has no invalid arguments. */
  public static boolean acceptsAll(ScalarFunction function) {
    return switch (function) {
      case CollationFunction _, TrigramFunction _, SparseFunction _ -> true;
      case TextFunction.CONCAT,
          TextFunction.CONCAT_WS,
          TextFunction.CONCAT_TEXTS,
          TextFunction.LOWER,
          TextFunction.UPPER,
          TextFunction.CHAR_LENGTH,
          TextFunction.TRIM_BOTH,
          TextFunction.TRIM_LEADING,
          TextFunction.TRIM_TRAILING,
          TextFunction.LEFT,
          TextFunction.RIGHT,
          TextFunction.POSITION,
          TextFunction.REPLACE,
          TextFunction.STARTS_WITH,
          TextFunction.BLANK_PADDED,
          JsonFunction.JSON_FIELD,
          JsonFunction.JSON_FIELD_TEXT,
          JsonFunction.JSON_PATH,
          JsonFunction.JSON_PATH_TEXT,
          JsonFunction.JSON_CONTAINS,
          JsonFunction.JSON_CONTAINED,
          JsonFunction.JSON_HAS_KEY,
          JsonFunction.JSON_HAS_ANY_KEY,
          JsonFunction.JSON_HAS_ALL_KEYS,
          JsonFunction.TO_JSON,
          JsonFunction.JSON_BUILD_ARRAY,
          JsonFunction.JSON_ARRAY_OF,
          ArrayFunction.ARRAY_CONTAINS,
          ArrayFunction.ARRAY_COMPARISON,
          ArrayFunction.CONTAINS_ALL,
          ArrayFunction.ARRAYS_OVERLAP,
          ArrayFunction.ARRAY_OR_EMPTY,
          SearchFunction.MATCH_SCORE,
          SearchFunction.TO_TSVECTOR,
          SearchFunction.TS_MATCHES,
          RowValueFunction.ROW,
          RowValueFunction.FIELD,
          ValueFunction.GREATEST,
          ValueFunction.LEAST,
          ValueFunction.ELEMENT_ID,
          ValueFunction.POSTGRES_TEXT ->
          true;
      default -> false;
    };
  }

  private static boolean convertsAll(RexCall conversion) {
    return convertsAll(
        TypeMapping.dataType(conversion.getOperands().getFirst().getType()),
        TypeMapping.dataType(conversion.getType()));
  }

  /** Whether a cast has a result for any value. */
  public static boolean convertsAll(DataType source, DataType target) {
    return target.equals(DataType.VARCHAR)
        || (target.kind() == TypeKind.JSON && source.kind() == TypeKind.JSON)
        || target.equals(WiderTypes.of(source, target));
  }

  /** Whether a call computes a DECIMAL that has room for any result. */
  private static boolean fitsDecimal(RexCall call) {
    List<RexNode> operands = call.getOperands();
    if (call.getType().getSqlTypeName() != SqlTypeName.DECIMAL
        || !operands.stream().allMatch(operand -> SqlTypeUtil.isExactNumeric(operand.getType()))
        || operands.isEmpty()) {
      return false;
    }
    int first = wholeDigits(operands.getFirst());
    int last = wholeDigits(operands.getLast());
    int room = wholeDigits(call);
    if (ConversionOperator.isConversion(call)) {
      return room >= first && call.getType().getScale() >= operands.getFirst().getType().getScale();
    }
    return BuiltinOperator.functionOf(call) instanceof ArithmeticOperator operator
        && switch (operator) {
          case ADD, SUBTRACT -> room > Math.max(first, last);
          case MULTIPLY -> room >= first + last;
          case DIVIDE -> room >= first && isAtLeastOne(operands.getLast());
          case MODULO, NEGATE, ABS -> false;
        };
  }

  private static int wholeDigits(RexNode number) {
    return number.getType().getPrecision() - Math.max(0, number.getType().getScale());
  }

  private static boolean isAtLeastOne(RexNode number) {
    if (ConversionOperator.isConversion(number)) {
      return isAtLeastOne(((RexCall) number).getOperands().getFirst());
    }
    return number instanceof RexLiteral literal
        && literal.getValue() instanceof Number value
        && value.doubleValue() >= 1;
  }

  private static boolean isNonZero(RexNode number) {
    return number instanceof RexLiteral literal
        && literal.getValue() instanceof Number value
        && value.doubleValue() != 0;
  }

  private static boolean isLiteral(RexNode node) {
    return (node instanceof RexLiteral literal && !literal.isNull())
        || (node instanceof RexCall call && call.getOperator() instanceof ConstantOperator);
  }

  private static boolean readsRow(RexNode node) {
    return RexUtil.containsInputRef(node) || RexUtil.containsCorrelation(node);
  }

  private static Failure possibleUnless(boolean harmless) {
    return harmless ? AT_LIMITS : POSSIBLE;
  }

  private static Failure worse(Failure first, Failure second) {
    return first.isAtLeast(second) ? first : second;
  }
}
