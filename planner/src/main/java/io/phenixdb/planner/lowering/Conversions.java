package io.phenixdb.planner.lowering;

import io.phenixdb.planner.builtin.ArrayFunction;
import io.phenixdb.planner.builtin.DatetimeFunction;
import io.phenixdb.planner.builtin.JsonFunction;
import io.phenixdb.planner.builtin.Parameters;
import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.builtin.TextFunction;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.function.NativeFunction;
import io.phenixdb.planner.type.WiderTypes;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Casts as they are written, and calls whose arguments are converted. Stateless. */
final class Conversions {
  private Conversions() {}

  /** A cast: text that is too long is cut off, as the standard says, but not where it is stored. */
  static Expression of(ConversionCall cast, Expression operand, DataType type) {
    boolean cut =
        !cast.assignment() && type.isCharacter() && type.precision() != DataType.UNBOUNDED;
    if (!cut) {
      return RexLowering.cast(operand, type, cast.safe());
    }
    Expression text = RexLowering.cast(operand, DataType.VARCHAR, cast.safe());
    Expression length = new Expression.Constant((long) type.precision(), DataType.INTEGER);
    Expression part =
        new Expression.Call(TextFunction.LEFT, List.of(text, length), DataType.VARCHAR);
    return RexLowering.cast(part, type, false);
  }

  /** A call with its arguments in the types that the function wants. */
  static Expression call(NativeFunction function, List<Expression> operands, DataType type) {
    List<Expression> arguments = new ArrayList<>();
    for (int i = 0; i < operands.size(); i++) {
      DataType wanted = function.argumentType(i);
      Expression operand = operands.get(i);
      arguments.add(wanted == null ? operand : RexLowering.cast(operand, wanted, false));
    }
    return switch (function.function()) {
      case ArrayFunction.ARRAY_CONTAINS,
          ArrayFunction.ARRAY_COMPARISON,
          ArrayFunction.ARRAY_POSITION,
          ArrayFunction.ARRAY_POSITIONS ->
          new Expression.Call(function.function(), searched(arguments), type);
      case ArrayFunction.ARRAY_BUCKET ->
          new Expression.Call(function.function(), searched(arguments.reversed()).reversed(), type);
      case ArrayFunction.ARRAY_APPEND, ArrayFunction.ARRAY_REMOVE, ArrayFunction.ARRAY_REPLACE ->
          new Expression.Call(function.function(), likeElements(arguments, 0), type);
      case ArrayFunction.ARRAY_SET -> {
        List<Expression> ends = likeElements(List.of(arguments.get(0), arguments.get(2)), 0);
        yield new Expression.Call(
            function.function(), List.of(ends.get(0), arguments.get(1), ends.get(1)), type);
      }
      case ArrayFunction.ARRAY_PREPEND ->
          new Expression.Call(function.function(), likeElements(arguments, 1), type);
      case ArrayFunction.CONTAINS_ALL, ArrayFunction.ARRAYS_OVERLAP, ArrayFunction.ARRAY_CONCAT ->
          ofSameType(function.function(), arguments, type);
      case DatetimeFunction.DATE_BIN ->
          new Expression.Call(
              function.function(),
              List.of(
                  arguments.getFirst(),
                  RexLowering.cast(operands.get(1), type, false),
                  RexLowering.cast(operands.get(2), type, false)),
              type);
      case DatetimeFunction.TIMEZONE, DatetimeFunction.ISFINITE -> {
        // A text is read as a timestamp with a time zone, as in PostgreSQL.
        if (arguments.getLast().type().isCharacter()) {
          arguments.add(RexLowering.cast(arguments.removeLast(), DataType.TIMESTAMP_TZ, false));
        }
        yield new Expression.Call(function.function(), arguments, type);
      }
      case ArrayFunction.ENUM_RANGE -> {
        DataType component = java.util.Objects.requireNonNull(type.component());
        yield new Expression.Call(
            function.function(),
            arguments.stream().map(each -> RexLowering.cast(each, component, false)).toList(),
            type);
      }
      case JsonFunction.JSON_FIELD, JsonFunction.JSON_PATH, JsonFunction.JSON_ELEMENTS ->
          // What is within a JSONB value is in order already.
          isOrdered(operands.getFirst().type())
              ? new Expression.Call(function.function(), arguments, type)
              : ordered(function.function(), arguments, type);
      default -> ordered(function.function(), arguments, type);
    };
  }

  /** A call whose result is put in order where it is JSONB. */
  static Expression ordered(ScalarFunction function, List<Expression> arguments, DataType type) {
    DataType made =
        isOrdered(type)
            ? DataType.JSON
            : type.component() != null && isOrdered(type.component())
                ? DataType.array(DataType.JSON)
                : type;
    return RexLowering.cast(new Expression.Call(function, arguments, made), type, false);
  }

  private static boolean isOrdered(DataType type) {
    return type.equals(DataType.JSONB);
  }

  /** {@code ||} of arrays, an array and an element, or JSON values; null for texts. */
  static @Nullable Expression concatenation(List<Expression> parts, DataType type) {
    if (type.kind() == TypeKind.JSON) {
      return ordered(JsonFunction.JSON_MERGE, parts, type);
    }
    if (type.kind() != TypeKind.ARRAY) {
      return null;
    }
    boolean left = isArrayOrUntyped(parts.get(0).type());
    boolean right = isArrayOrUntyped(parts.get(1).type());
    if (left && right) {
      List<Expression> alike =
          parts.stream().map(part -> RexLowering.cast(part, type, false)).toList();
      return new Expression.Call(ArrayFunction.ARRAY_CONCAT, alike, type);
    }
    return left
        ? new Expression.Call(ArrayFunction.ARRAY_APPEND, likeElements(parts, 0), type)
        : new Expression.Call(ArrayFunction.ARRAY_PREPEND, likeElements(parts, 1), type);
  }

  /** The type in which elements are compared with values; an array of REAL stays one. */
  private static DataType holdingBoth(DataType element, DataType value) {
    if (element.kind() == TypeKind.VARCHAR) {
      return DataType.VARCHAR;
    }
    boolean real = element.equals(DataType.REAL) && !value.equals(DataType.DOUBLE);
    DataType wider = real ? null : WiderTypes.of(element, value);
    return wider == null ? element : wider;
  }

  /** The arguments with the first, an array, and the second, a value, in one element type. */
  private static List<Expression> searched(List<Expression> arguments) {
    Expression array = arguments.getFirst();
    Expression value = arguments.get(1);
    if (array.type().kind() == TypeKind.NULL) {
      return arguments;
    }
    DataType component = array.type().component();
    DataType sought = value.type().kind() == TypeKind.NULL ? DataType.VARCHAR : value.type();
    boolean literals =
        component == null
            || (component.equals(DataType.VARCHAR)
                && array instanceof Expression.Call call
                && call.function() == ArrayFunction.ARRAY);
    DataType both =
        component == null || literals ? unbounded(sought) : holdingBoth(component, value.type());
    List<Expression> widened = new ArrayList<>(arguments);
    widened.set(0, RexLowering.cast(array, DataType.array(both), false));
    widened.set(1, RexLowering.cast(value, both, false));
    return widened;
  }

  /** Elements in the type that the array's elements have. */
  private static List<Expression> likeElements(List<Expression> arguments, int array) {
    DataType component = arguments.get(array).type().component();
    List<Expression> converted = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      Expression argument = arguments.get(i);
      converted.add(
          i == array || component == null
              ? argument
              : RexLowering.cast(argument, component, false));
    }
    return converted;
  }

  /** Arrays of one type, or two JSON values. */
  private static Expression ofSameType(
      ScalarFunction function, List<Expression> arguments, DataType type) {
    DataType first = arguments.get(0).type();
    DataType second = arguments.getLast().type();
    DataType either =
        first.kind() == TypeKind.ARRAY
            ? first
            : second.kind() == TypeKind.ARRAY
                ? second
                : function == ArrayFunction.CONTAINS_ALL ? DataType.JSON : Parameters.TEXTS;
    DataType common =
        function != ArrayFunction.ARRAY_CONCAT
                && first.component() != null
                && second.component() != null
            ? DataType.array(holdingBoth(first.component(), second.component()))
            : either;
    List<Expression> converted =
        arguments.stream().map(argument -> RexLowering.cast(argument, common, false)).toList();
    return new Expression.Call(
        common.kind() == TypeKind.ARRAY ? function : JsonFunction.JSON_CONTAINS, converted, type);
  }

  /** The type in which string literals are read beside values of a type. */
  private static DataType unbounded(DataType type) {
    return type.kind() == TypeKind.CHAR || type.kind() == TypeKind.VARCHAR
        ? DataType.VARCHAR
        : type;
  }

  /** An untyped NULL beside an array is an array too. */
  private static boolean isArrayOrUntyped(DataType type) {
    return type.kind() == TypeKind.ARRAY || type.kind() == TypeKind.NULL;
  }
}
