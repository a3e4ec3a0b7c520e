package io.phenixdb.executor.function.array;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.ParameterEvaluator;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.ExpandedArray;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A call of an array function that can work on a boxed array, such as a variable of a routine.
 * Converting the array to a column would make a subscript as slow as a copy.
 *
 * @param call the same call for columns
 * @param boxed computes the result from the first two arguments; null if {@code call} has to
 */
public record BoxedArrayCall(
    Evaluator call,
    ParameterEvaluator array,
    Evaluator operand,
    BiFunction<List<@Nullable Object>, Object, @Nullable Object> boxed)
    implements Evaluator {

  /** The call itself, unless it reads a parameter with a function that has a boxed form. */
  public static Evaluator of(ArrayFunction function, List<Evaluator> arguments, Evaluator call) {
    if (!call.constant()
        || arguments.size() != 2
        || !(arguments.getFirst() instanceof ParameterEvaluator array)
        || !(array.type().component() instanceof DataType element)
        || element.layout() == Layout.ARRAY) {
      return call;
    }
    Evaluator operand = arguments.getLast();
    return switch (function) {
      case ARRAY_ELEMENT ->
          new BoxedArrayCall(
              call,
              array,
              operand,
              (values, at) ->
                  at instanceof Long i && i >= 1 && i <= values.size()
                      ? values.get(i.intValue() - 1)
                      : null);
      case ARRAY_LENGTH ->
          new BoxedArrayCall(
              call,
              array,
              operand,
              (values, dimension) ->
                  dimension.equals(1L) && !values.isEmpty() ? (Object) (long) values.size() : null);
      case ARRAY_APPEND ->
          operand.type().equals(element)
              ? new BoxedArrayCall(call, array, operand, BoxedArrayCall::appended)
              : call;
      default -> call;
    };
  }

  private static Object appended(List<@Nullable Object> values, Object last) {
    @Nullable Object[] longer = values.toArray(new Object[values.size() + 1]);
    longer[values.size()] = last;
    return longer;
  }

  @Override
  public DataType type() {
    return call.type();
  }

  @Override
  public boolean constant() {
    return true;
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    return input.size() == 1
        ? BoxedValues.repeat(type(), value(context), 1)
        : call.evaluate(input, context);
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    List<@Nullable Object> values = ExpandedArray.elementsOf(context.parameter(array.index()));
    return values != null
            && operand.value(context) instanceof Object other
            && boxed.apply(values, other) instanceof Object result
        ? result
        : call.value(context);
  }
}
