package io.phenixdb.sqltests.reference;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregate functions by their definitions.
 *
 * @param types of the arguments
 * @param result the type of the call
 */
record Aggregates(Evaluation evaluation, List<DataType> types, DataType result) {

  /** Whether a function takes the key of WITHIN GROUP as its first argument. */
  static boolean isOrderedSet(AggregateFunction function) {
    return function == AggregateFunction.PERCENTILE_DISC;
  }

  /** The result for the arguments of all rows of a group or frame. */
  @Nullable Object of(AggregateFunction function, Rows arguments, boolean distinct) {
    Choices choices = evaluation.choices();
    Rows rows = distinct ? distinct(arguments) : arguments;
    evaluation.scalars().step(rows.size());
    List<Row> all = rows.all(choices);
    List<Object> values =
        all.stream()
            .filter(row -> row.width() > 0)
            .flatMap(row -> Stream.ofNullable(row.get(0)))
            .toList();
    return switch (function) {
      case COUNT_ROWS -> (long) all.size();
      case COUNT, REGR_COUNT -> all.stream().filter(row -> !row.hasNull()).count();
      case ARRAY_AGG -> all.isEmpty() ? null : array(rows.inSomeOrder(choices));
      case MIN_BY, MAX_BY -> extreme(all, 1, function == AggregateFunction.MAX_BY);
      default -> values.isEmpty() ? null : ofValues(function, values, rows);
    };
  }

  private @Nullable Object ofValues(AggregateFunction function, List<Object> values, Rows rows) {
    List<Row> present = values.stream().map(Row::single).toList();
    return switch (function) {
      case SUM -> sum(values);
      case AVG -> average(values);
      case MIN, MAX -> extreme(present, 0, function == AggregateFunction.MAX);
      case EVERY -> Scalars.truth(values.stream().allMatch(Scalars::isTrue));
      case ANY_TRUE -> Scalars.truth(values.stream().anyMatch(Scalars::isTrue));
      case ANY_VALUE -> evaluation.choices().oneOf(present).get(0);
      case BIT_AND -> bits(values, (a, b) -> a & b);
      case BIT_OR -> bits(values, (a, b) -> a | b);
      case BIT_XOR -> bits(values, (a, b) -> a ^ b);
      case LISTAGG -> text(withoutNulls(rows).inSomeOrder(evaluation.choices()));
      case PERCENTILE_DISC -> percentile(withoutNulls(rows));
      case MODE -> mode(withoutNulls(rows));
      case VAR_POP -> variance(values, 0, value -> value);
      case VAR_SAMP -> variance(values, 1, value -> value);
      case STDDEV_POP -> variance(values, 0, Math::sqrt);
      case STDDEV_SAMP -> variance(values, 1, Math::sqrt);
      default -> throw unknown(function.name());
    };
  }

  private NotEvaluated unknown(String function) {
    return new NotEvaluated("the aggregate " + function + " of " + types.getFirst().kind());
  }

  private Rows withoutNulls(Rows rows) {
    return rows.flatMap(evaluation.choices(), row -> row.get(0) == null ? List.of() : List.of(row));
  }

  /** DISTINCT allows only its arguments as sort keys, so equal rows are in the same tie. */
  private Rows distinct(Rows rows) {
    return Rows.of(
        rows.settled(evaluation.choices()).stream()
            .map(tie ->
                evaluation.scalars().grouped(tie, row -> row, types).stream()
                    .map(evaluation.choices()::oneOf)
                    .toList())
            .toList());
  }

  private @Nullable Object asResult(@Nullable Object value, DataType type) {
    return evaluation.scalars().convert(value, type, result);
  }

  private @Nullable Object extreme(List<Row> rows, int key, boolean greatest) {
    List<List<Row>> peers =
        new Order(
                evaluation.scalars(), List.of(new Order.Key(key, types.get(key), greatest, false)))
            .peers(rows.stream().filter(row -> row.get(key) != null).toList(), row -> row);
    return peers.isEmpty()
        ? null
        : asResult(evaluation.choices().oneOf(peers.getFirst()).get(0), types.getFirst());
  }

  private @Nullable Object sum(List<Object> values) {
    boolean intervals = result.is(ExtendedKind.INTERVAL);
    if (!intervals && !result.isNumeric()) {
      throw unknown("SUM");
    }
    ScalarFunction add = intervals ? IntervalFunction.INTERVAL_ADD : ArithmeticOperator.ADD;
    Object sum = asResult(values.getFirst(), types.getFirst());
    for (Object value : values.subList(1, values.size())) {
      Row operands = Row.pair(sum, asResult(value, types.getFirst()));
      sum = evaluation.scalars().call(add, List.of(result, result), result, operands);
    }
    return sum;
  }

  private @Nullable Object average(List<Object> values) {
    if (result.kind() == TypeKind.DECIMAL && types.getFirst().kind() == TypeKind.DECIMAL) {
      BigDecimal sum =
          values.stream()
              .map(value -> Decimals.of(value, types.getFirst()))
              .reduce(BigDecimal.ZERO, BigDecimal::add);
      return Decimals.box(
          sum.divide(BigDecimal.valueOf(values.size()), result.scale(), RoundingMode.HALF_UP),
          result);
    }
    return doubles(values, "AVG").sum() / values.size();
  }

  private DoubleStream doubles(List<Object> values, String function) {
    if (result.kind() != TypeKind.DOUBLE) {
      throw unknown(function);
    }
    return values.stream()
        .mapToDouble(value -> (Double) requireNonNull(asResult(value, types.getFirst())));
  }

  private @Nullable Object variance(List<Object> values, int lost, DoubleUnaryOperator last) {
    double mean = doubles(values, "VARIANCE").sum() / values.size();
    double squares =
        doubles(values, "VARIANCE").map(value -> (value - mean) * (value - mean)).sum();
    return values.size() == lost ? null : last.applyAsDouble(squares / (values.size() - lost));
  }

  private Object bits(List<Object> values, LongBinaryOperator operator) {
    if (!(values.getFirst() instanceof Long)) {
      throw unknown("BIT_AND");
    }
    return values.stream().mapToLong(Long.class::cast).reduce(operator).orElseThrow();
  }

  private Object array(List<Row> rows) {
    DataType element = requireNonNull(result.component());
    return rows.stream()
        .map(row -> evaluation.scalars().convert(row.get(0), types.getFirst(), element))
        .toArray();
  }

  private Object text(List<Row> rows) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      Object separator = row.width() > 1 ? row.get(1) : new byte[] {','};
      if (i > 0 && separator != null) {
        text.writeBytes((byte[]) separator);
      }
      text.writeBytes((byte[]) requireNonNull(row.get(0)));
    }
    return text.toByteArray();
  }

  /** The first of the most frequent values. Without a sort key the order is ascending. */
  private @Nullable Object mode(Rows sorted) {
    Order ascending =
        new Order(evaluation.scalars(), List.of(new Order.Key(0, types.getFirst(), false, false)));
    List<Row> most =
        sorted.settled(evaluation.choices()).stream()
            .flatMap(tie -> ascending.peers(tie, row -> row).stream())
            .reduce((first, next) -> next.size() > first.size() ? next : first)
            .orElseThrow();
    return asResult(evaluation.choices().oneOf(most).get(0), types.getFirst());
  }

  private @Nullable Object percentile(Rows sorted) {
    Object fraction = sorted.ties().getFirst().candidates().getFirst().get(1);
    if (!types.get(1).isNumeric()
        || !(evaluation.scalars().convert(fraction, types.get(1), DataType.DOUBLE)
            instanceof Double share)
        || !(share >= 0 && share <= 1)) {
      throw unknown("PERCENTILE_DISC");
    }
    long position = Math.max(1, (long) Math.ceil(share * sorted.size()));
    Row row = sorted.limit(position - 1, 1).all(evaluation.choices()).getFirst();
    return asResult(row.get(0), types.getFirst());
  }
}
