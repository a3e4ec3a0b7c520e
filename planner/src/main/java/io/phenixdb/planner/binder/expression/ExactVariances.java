package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Binds the variance and the standard deviation of exact numbers as a NUMERIC, as PostgreSQL does.
 * Short numbers and their squares are summed as they are, which is faster than as a NUMERIC.
 *
 * @param aggregate binds an aggregate of a name and one argument, with the call's filter and window
 */
record ExactVariances(
    ExpressionBinder binder, SqlNode place, BiFunction<String, RexNode, RexNode> aggregate) {
  /** Ten billion squares of such numbers have a sum of at most 38 digits. */
  private static final int MAX_SQUARED_DIGITS = 14;

  /** The result, or null for a value that is not exact. */
  @Nullable RexNode bind(String name, RexNode value, boolean distinct) {
    Coercion coercion = binder.coercion();
    DataType type = Expressions.typeOf(value);
    boolean integer = Casts.isInteger(type);
    if (!integer && type.kind() != TypeKind.DECIMAL) {
      return null;
    }
    boolean summable =
        integer ? type.kind() != TypeKind.BIGINT : type.precision() <= MAX_SQUARED_DIGITS;
    if (!summable || distinct || !RexUtil.isDeterministic(value)) {
      return aggregate.apply(name, coercion.convert(value, DataType.NUMERIC));
    }
    Expressions make = coercion.make();
    RexNode factor = integer ? coercion.convert(value, DataType.BIGINT) : value;
    return make.call(
        NumericFunction.NUMERIC_VARIANCE,
        make.type(DataType.NUMERIC, true),
        List.of(
            aggregate.apply("COUNT", value),
            coercion.convert(aggregate.apply("SUM", value), DataType.NUMERIC),
            coercion.convert(
                aggregate.apply("SUM", binder.call("*", place, factor, factor)), DataType.NUMERIC),
            make.truth(!name.endsWith("_POP")),
            make.truth(name.startsWith("STDDEV"))));
  }
}
