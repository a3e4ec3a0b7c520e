package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.CheckedPartsEvaluator;
import io.phenixdb.executor.expression.CoalesceEvaluator;
import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.LetEvaluator;
import io.phenixdb.executor.expression.LogicEvaluator;
import io.phenixdb.executor.expression.NotEvaluator;
import io.phenixdb.executor.expression.NullTestEvaluator;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowCall;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.array.ArrayFunctions;
import io.phenixdb.executor.function.array.BoxedArrayCall;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.function.comparison.CompareEvaluator;
import io.phenixdb.executor.function.comparison.DistinctFromEvaluator;
import io.phenixdb.executor.function.comparison.NullIfEvaluator;
import io.phenixdb.executor.function.comparison.OnlyRowEvaluator;
import io.phenixdb.executor.function.contrib.TrigramTerms;
import io.phenixdb.executor.function.datetime.DatetimeFunctions;
import io.phenixdb.executor.function.datetime.IntervalFunctions;
import io.phenixdb.executor.function.datetime.SpanFunctions;
import io.phenixdb.executor.function.datetime.ZonedTimeFunctions;
import io.phenixdb.executor.function.json.JsonFunctions;
import io.phenixdb.executor.function.number.ArithmeticOperation;
import io.phenixdb.executor.function.number.DecimalArithmetic;
import io.phenixdb.executor.function.number.DoubleArithmetic;
import io.phenixdb.executor.function.number.DoubleFunction;
import io.phenixdb.executor.function.number.IntegerArithmetic;
import io.phenixdb.executor.function.number.NegateEvaluator;
import io.phenixdb.executor.function.number.NumberFunctions;
import io.phenixdb.executor.function.numeric.NumericFunctions;
import io.phenixdb.executor.function.registered.BundledFunction;
import io.phenixdb.executor.function.registered.JavaEvaluators;
import io.phenixdb.executor.function.registered.LinkedFunction;
import io.phenixdb.executor.function.row.RowValueFunctions;
import io.phenixdb.executor.function.search.SearchFunctions;
import io.phenixdb.executor.function.standard.StandardFunctions;
import io.phenixdb.executor.function.text.CollationKeys;
import io.phenixdb.executor.function.text.EncodingFunctions;
import io.phenixdb.executor.function.text.PatternFunctions;
import io.phenixdb.executor.function.text.TextFunctions;
import io.phenixdb.executor.function.text.ValueFunctions;
import io.phenixdb.executor.function.vector.VectorFunctions;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.series.SeriesFunctions;
import io.phenixdb.executor.operator.shard.FragmentParameters;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.SparseTerms;
import io.phenixdb.executor.value.codec.SparseVector;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.CollationFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.EncodingFunction;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LibraryFunction;
import io.phenixdb.planner.catalog.builtin.LockFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.catalog.builtin.SpanFunction;
import io.phenixdb.planner.catalog.builtin.SparseFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.builtin.StandardFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.TimeSeriesFunction;
import io.phenixdb.planner.catalog.builtin.TrigramFunction;
import io.phenixdb.planner.catalog.builtin.UnavailableFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.catalog.builtin.ZonedTimeFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the evaluator of a function call by the function and the types of its arguments. Where a
 * kernel wants operands of one layout, missing casts are added.
 */
final class FunctionCompiler {
  private FunctionCompiler() {}

  static Evaluator compile(ScalarFunction function, List<Evaluator> arguments, DataType type) {
    boolean untypedNull =
        arguments.stream().anyMatch(argument -> argument.type().kind() == TypeKind.NULL);
    if (untypedNull && function.isStrict() && !(function instanceof LogicOperator)) {
      return new ConstantEvaluator(null, type);
    }
    return switch (function) {
      case LogicOperator operator -> logic(operator, arguments, type);
      case ArithmeticOperator operator when type.is(ExtendedKind.NUMERIC) ->
          compile(NumericFunctions.of(operator), arguments, type);
      case ArithmeticOperator operator -> arithmetic(operator, arguments, type);
      case MathFunction math -> {
        Evaluator call = DoubleFunction.of(math, typed(arguments, DataType.DOUBLE));
        yield type.kind() == TypeKind.DOUBLE ? call : cast(call, type);
      }
      case VectorFunction vector -> VectorFunctions.of(vector, arguments, type);
      case SearchFunction search -> call(search, SearchFunctions.of(search), arguments, type);
      case TimeSeriesFunction series -> call(series, SeriesFunctions.of(series), arguments, type);
      case NumberFunction number -> call(number, NumberFunctions.of(number), arguments, type);
      case TextFunction text -> call(text, TextFunctions.of(text), texts(text, arguments), type);
      case PatternFunction pattern -> call(pattern, PatternFunctions.of(pattern), arguments, type);
      case EncodingFunction encoding ->
          call(encoding, EncodingFunctions.of(encoding), arguments, type);
      case ValueFunction.PER_ROW ->
          new SubqueryEvaluators.PerRow(
              (SubqueryEvaluators.Scalar) arguments.get(0),
              arguments.get(1),
              arguments.subList(2, arguments.size()));
      case ValueFunction.LET -> new LetEvaluator(arguments.get(0), arguments.get(1));
      case ValueFunction.LET_VALUE -> new LetEvaluator.Value(type);
      case ValueFunction.PART -> new ColumnEvaluator(0, type);
      case ValueFunction.CHECKED_PARTS ->
          new CheckedPartsEvaluator(arguments.get(0), arguments.get(1));
      case ValueFunction value ->
          call(value, ValueFunctions.of(value), values(value, arguments), type);
      case DatetimeFunction datetime ->
          call(datetime, DatetimeFunctions.of(datetime), arguments, type);
      case SpanFunction span -> call(span, SpanFunctions.of(span), arguments, type);
      case ArrayFunction array ->
          BoxedArrayCall.of(
              array, arguments, call(array, ArrayFunctions.of(array), arguments, type));
      case JsonFunction json -> call(json, JsonFunctions.of(json), arguments, type);
      case BundledFunction bundled -> bundled.bundle().evaluator(arguments, type);
      case ExtendedFunction extended -> call(extended, extended(extended, type), arguments, type);
      case SessionFunction session -> call(session, SessionFunctions.of(session), arguments, type);
      case ShardFunction shard -> FragmentParameters.evaluator(shard, arguments, type);
      case InterpretedFunction routine ->
          call(routine, interpreted(routine, type), arguments, type);
      case RegisteredFunction registered ->
          JavaEvaluators.of(LinkedFunction.of(registered), arguments, type);
      case UnavailableFunction unavailable -> throw unavailable.failure();
      case LockFunction lock -> call(lock, LockFunctions.of(lock), arguments, type);
      case CatalogFunction catalog -> call(catalog, CatalogFunctions.of(catalog), arguments, type);
    };
  }

  private static RowFunction.Factory extended(ExtendedFunction function, DataType type) {
    return switch (function) {
      case NumericFunction numeric -> NumericFunctions.of(numeric);
      case IntervalFunction interval -> IntervalFunctions.of(interval);
      case RowValueFunction row -> RowValueFunctions.of(row);
      case ZonedTimeFunction time -> ZonedTimeFunctions.of(time).appending();
      case LibraryFunction library -> ((ComputedFunction) library).rows(type);
      case SparseFunction _ -> {
        BoxedFunction terms =
            (args, row) -> SparseTerms.of(SparseVector.decode(args.value(0, row)));
        yield terms.appending();
      }
      case TrigramFunction trigrams -> TrigramTerms.of(trigrams).appending();
      case CollationFunction collation -> CollationKeys.of(collation);

      case StandardFunction standard -> StandardFunctions.of(standard, type).appending();
    };
  }

  private static Evaluator call(
      ScalarFunction function,
      RowFunction.Factory computation,
      List<Evaluator> arguments,
      DataType type) {
    return new RowCall(
        computation,
        arguments,
        type,
        function.isStrict(),
        function.isSteadyFor(Stability.STATEMENT));
  }

  private static RowFunction.Factory interpreted(InterpretedFunction function, DataType type) {
    return args ->
        (row, out) -> {
          @Nullable Object[] values = new @Nullable Object[args.count()];
          Arrays.setAll(values, i -> BoxedValues.get(args.column(i), args.position(i, row)));
          BoxedValues.append(
              out,
              ((ExecutionContext) args.context())
                  .routines()
                  .call(function, values, args::type, type));
        };
  }

  private static Evaluator logic(LogicOperator operator, List<Evaluator> arguments, DataType type) {
    return switch (operator) {
      case AND ->
          arguments.size() == 1 ? arguments.getFirst() : new LogicEvaluator(arguments, true);
      case OR ->
          arguments.size() == 1 ? arguments.getFirst() : new LogicEvaluator(arguments, false);
      case NOT -> new NotEvaluator(arguments.getFirst());
      case IS_NULL -> test(arguments, NullTestEvaluator.Test.IS_NULL);
      case IS_NOT_NULL -> test(arguments, NullTestEvaluator.Test.IS_NOT_NULL);
      case IS_TRUE -> test(arguments, NullTestEvaluator.Test.IS_TRUE);
      case IS_NOT_TRUE -> test(arguments, NullTestEvaluator.Test.IS_NOT_TRUE);
      case IS_FALSE -> test(arguments, NullTestEvaluator.Test.IS_FALSE);
      case IS_NOT_FALSE -> test(arguments, NullTestEvaluator.Test.IS_NOT_FALSE);
      case EQUAL -> compare(CompareEvaluator.Operator.EQUAL, arguments);
      case NOT_EQUAL -> compare(CompareEvaluator.Operator.NOT_EQUAL, arguments);
      case LESS -> compare(CompareEvaluator.Operator.LESS, arguments);
      case LESS_OR_EQUAL -> compare(CompareEvaluator.Operator.LESS_OR_EQUAL, arguments);
      case GREATER -> compare(CompareEvaluator.Operator.GREATER, arguments);
      case GREATER_OR_EQUAL -> compare(CompareEvaluator.Operator.GREATER_OR_EQUAL, arguments);
      case IS_DISTINCT_FROM -> distinct(arguments, false);
      case IS_NOT_DISTINCT_FROM -> distinct(arguments, true);
      case COALESCE -> new CoalesceEvaluator(typed(arguments, type), type);
      case ONLY_ROW -> new OnlyRowEvaluator(arguments.get(0), arguments.get(1));
      case NULLIF ->
          new NullIfEvaluator(
              arguments.get(0),
              arguments.get(1),
              compare(
                  CompareEvaluator.Operator.EQUAL,
                  List.of(
                      new ColumnEvaluator(0, arguments.get(0).type()),
                      new ColumnEvaluator(1, arguments.get(1).type()))));
    };
  }

  private static Evaluator test(List<Evaluator> arguments, NullTestEvaluator.Test test) {
    return new NullTestEvaluator(arguments.getFirst(), test);
  }

  private static Evaluator compare(CompareEvaluator.Operator operator, List<Evaluator> arguments) {
    List<Evaluator> operands = comparable(arguments);
    return new CompareEvaluator(operator, operands.get(0), operands.get(1));
  }

  private static Evaluator distinct(List<Evaluator> arguments, boolean negated) {
    List<Evaluator> operands = comparable(arguments);
    return new DistinctFromEvaluator(operands.get(0), operands.get(1), negated);
  }

  /** Operands with values that can be compared as they are. */
  private static List<Evaluator> comparable(List<Evaluator> operands) {
    DataType common = operands.getFirst().type();
    for (Evaluator operand : operands) {
      common = CommonType.of(common, operand.type());
    }
    return typed(operands, common);
  }

  private static List<Evaluator> typed(List<Evaluator> operands, DataType type) {
    List<Evaluator> out = new ArrayList<>();
    for (Evaluator operand : operands) {
      out.add(fit(operand, type));
    }
    return out;
  }

  /** The evaluator, with a cast where its values do not have the form of the type. */
  static Evaluator fit(Evaluator evaluator, DataType type) {
    return CommonType.sameForm(evaluator.type(), type) ? evaluator : cast(evaluator, type);
  }

  static Evaluator cast(Evaluator operand, DataType type) {
    return operand.type().kind() == TypeKind.NULL && type.kind() != TypeKind.NULL
        ? new ConstantEvaluator(null, type)
        : new CastEvaluator(operand, type, false);
  }

  private static Evaluator arithmetic(
      ArithmeticOperator operator, List<Evaluator> arguments, DataType type) {
    return switch (operator) {
      case ADD -> arithmetic(ArithmeticOperation.ADD, arguments, type);
      case SUBTRACT -> arithmetic(ArithmeticOperation.SUBTRACT, arguments, type);
      case MULTIPLY -> arithmetic(ArithmeticOperation.MULTIPLY, arguments, type);
      case DIVIDE -> arithmetic(ArithmeticOperation.DIVIDE, arguments, type);
      case MODULO -> arithmetic(ArithmeticOperation.MODULO, arguments, type);
      case NEGATE -> new NegateEvaluator(arguments.getFirst(), false, type);
      case ABS -> new NegateEvaluator(arguments.getFirst(), true, type);
    };
  }

  private static Evaluator arithmetic(
      ArithmeticOperation operation, List<Evaluator> arguments, DataType type) {
    boolean interval =
        type.kind() == TypeKind.INTERVAL_MONTH || type.kind() == TypeKind.INTERVAL_MICROS;
    Evaluator left = arguments.get(0);
    Evaluator right = arguments.get(1);
    if (interval && (!plainLong(left.type()) || !plainLong(right.type()))) {
      return DatetimeFunctions.scaledInterval(operation, left, right, type);
    }
    if (type.layout() == Layout.DOUBLE) {
      List<Evaluator> operands = typed(arguments, type);
      return new DoubleArithmetic(operation, operands.get(0), operands.get(1), type);
    }
    if (type.kind() == TypeKind.DECIMAL) {
      return new DecimalArithmetic(operation, exact(left), exact(right), type);
    }
    if (plainLong(left.type()) && plainLong(right.type())) {
      return new IntegerArithmetic(operation, left, right, type);
    }
    DataType wide = CommonType.of(left.type(), right.type());
    if (wide.kind() == TypeKind.DECIMAL) {
      wide = DataType.decimal(DataType.MAX_DECIMAL_PRECISION, Math.min(wide.scale(), 19));
    }
    return cast(arithmetic(operation, arguments, wide), type);
  }

  private static boolean plainLong(DataType type) {
    return type.layout() == Layout.LONG && type.kind() != TypeKind.DECIMAL;
  }

  private static Evaluator exact(Evaluator operand) {
    return operand.type().layout() == Layout.DOUBLE
        ? cast(operand, DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 19))
        : operand;
  }

  /** GREATEST and LEAST compare their arguments. */
  private static List<Evaluator> values(ValueFunction function, List<Evaluator> arguments) {
    return function == ValueFunction.GREATEST || function == ValueFunction.LEAST
        ? comparable(arguments)
        : arguments;
  }

  /** What is joined is text, unless all of it is binary. */
  private static List<Evaluator> texts(TextFunction function, List<Evaluator> arguments) {
    boolean joined = function == TextFunction.CONCAT || function == TextFunction.CONCAT_WS;
    if (!joined || arguments.stream().allMatch(each -> each.type().kind() == TypeKind.VARBINARY)) {
      return arguments;
    }
    return arguments.stream()
        .map(each -> each.type().isCharacter() ? each : cast(each, DataType.VARCHAR))
        .toList();
  }
}
