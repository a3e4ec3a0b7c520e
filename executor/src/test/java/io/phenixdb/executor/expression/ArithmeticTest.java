package io.phenixdb.executor.expression;

import static io.phenixdb.executor.expression.ExpressionTester.assertFails;
import static io.phenixdb.executor.expression.ExpressionTester.evaluate;
import static io.phenixdb.executor.expression.ExpressionTester.value;
import static io.phenixdb.executor.fixture.Plans.call;
import static io.phenixdb.executor.fixture.Plans.column;
import static io.phenixdb.executor.fixture.Plans.constant;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.fixture.Values;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ArithmeticTest {
  private static final List<DataType> INTEGERS =
      List.of(DataType.TINYINT, DataType.SMALLINT, DataType.INTEGER, DataType.BIGINT);

  @ParameterizedTest
  @EnumSource(names = {"ADD", "SUBTRACT", "MULTIPLY", "DIVIDE", "MODULO"})
  void integersAgreeWithRowByRowArithmetic(ArithmeticOperator function) {
    Random random = new Random(1);
    for (DataType type : INTEGERS) {
      List<DataType> types = List.of(type, type);
      Object[][] rows = Values.random(random, types, 300, 11);
      if (function == ArithmeticOperator.DIVIDE || function == ArithmeticOperator.MODULO) {
        for (Object[] row : rows) {
          row[1] = Long.valueOf(0).equals(row[1]) ? null : row[1];
        }
      }
      Batch batch = Values.batch(types, rows);
      Batch odd = batch.select(positions(rows.length), rows.length / 2);
      Expression expression = call(function, type, column(0, type), column(1, type));
      List<Object> all = evaluate(expression, batch);
      List<Object> selected = evaluate(expression, odd);
      for (int i = 0; i < rows.length; i++) {
        assertEquals(whole(function, rows[i]), all.get(i));
      }
      for (int i = 0; i < selected.size(); i++) {
        assertEquals(all.get(2 * i + 1), selected.get(i));
      }
    }
  }

  private static int[] positions(int size) {
    int[] positions = new int[size / 2];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = 2 * i + 1;
    }
    return positions;
  }

  private static Object whole(ScalarFunction function, Object[] row) {
    if (row[0] == null || row[1] == null) {
      return null;
    }
    long a = (Long) row[0];
    long b = (Long) row[1];
    return switch (function) {
      case ArithmeticOperator.ADD -> a + b;
      case ArithmeticOperator.SUBTRACT -> a - b;
      case ArithmeticOperator.MULTIPLY -> a * b;
      case ArithmeticOperator.DIVIDE -> a / b;
      default -> a % b;
    };
  }

  @Test
  void integersThatLeaveTheirTypeAreOutOfRange() {
    for (DataType type : INTEGERS) {
      long max = io.phenixdb.executor.value.Integers.max(type);
      long min = io.phenixdb.executor.value.Integers.min(type);
      overflow(ArithmeticOperator.ADD, type, max, 1);
      overflow(ArithmeticOperator.ADD, type, min, -1);
      overflow(ArithmeticOperator.SUBTRACT, type, min, 1);
      overflow(ArithmeticOperator.SUBTRACT, type, max, -1);
      overflow(ArithmeticOperator.MULTIPLY, type, max, 2);
      overflow(ArithmeticOperator.MULTIPLY, type, min, -1);
      overflow(ArithmeticOperator.DIVIDE, type, min, -1);
      assertFails(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          call(ArithmeticOperator.NEGATE, type, constant(min, type)));
      assertFails(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          call(ArithmeticOperator.ABS, type, constant(min, type)));
      assertEquals(
          0L,
          value(call(ArithmeticOperator.MODULO, type, constant(min, type), constant(-1L, type))));
      assertEquals(
          max, value(call(ArithmeticOperator.ADD, type, constant(max, type), constant(0L, type))));
    }
  }

  private static void overflow(ScalarFunction function, DataType type, long a, long b) {
    assertFails(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        call(function, type, constant(a, type), constant(b, type)));
  }

  @Test
  void valuesBehindNullsNeverOverflowOrDivide() {
    DataType type = DataType.BIGINT;
    var garbage =
        new io.phenixdb.storage.column.batch.LongColumn(
            type, new long[] {Long.MAX_VALUE, 7}, new long[] {1}, 2);
    var other =
        new io.phenixdb.storage.column.batch.LongColumn(
            type, new long[] {Long.MAX_VALUE, 1}, null, 2);
    var zeros =
        new io.phenixdb.storage.column.batch.LongColumn(type, new long[2], new long[] {3}, 2);
    Batch batch = Batch.of(2, garbage, other, zeros);
    Expression sum = call(ArithmeticOperator.ADD, type, column(0, type), column(1, type));
    assertEquals(java.util.Arrays.asList(null, 8L), evaluate(sum, batch));
    Expression quotient = call(ArithmeticOperator.DIVIDE, type, column(1, type), column(2, type));
    assertEquals(java.util.Arrays.asList(null, null), evaluate(quotient, batch));
  }

  @Test
  void zeroDivisorsAreErrorsInEveryNumericType() {
    DataType decimal = DataType.decimal(5, 2);
    for (DataType type : List.of(DataType.INTEGER, DataType.DOUBLE, DataType.REAL, decimal)) {
      for (ScalarFunction function :
          List.of(ArithmeticOperator.DIVIDE, ArithmeticOperator.MODULO)) {
        Expression zero =
            constant(
                type.layout() == io.phenixdb.storage.column.type.Layout.DOUBLE ? (Object) 0.0 : 0,
                type);
        Expression one =
            constant(
                type.layout() == io.phenixdb.storage.column.type.Layout.DOUBLE ? (Object) 1.0 : 1,
                type);
        assertFails(SqlState.DIVISION_BY_ZERO, call(function, type, one, zero));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD", "SUBTRACT", "MULTIPLY", "DIVIDE", "MODULO"})
  void decimalsAreExactInShortAndLongForm(ArithmeticOperator function) {
    Random random = new Random(2);
    for (int round = 0; round < 60; round++) {
      DataType left = decimal(random);
      DataType right = decimal(random);
      DataType result =
          DataType.decimal(
              random.nextBoolean() ? 18 : 38, Math.min(12, Math.max(left.scale(), right.scale())));
      List<Object[]> rows = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        BigDecimal b = BigDecimal.valueOf(1 + random.nextInt(9999), Math.min(3, right.scale()));
        rows.add(new Object[] {BigDecimal.valueOf(random.nextInt(99999), left.scale()), b});
      }
      Batch batch = Values.batch(List.of(left, right), rows.toArray(Object[][]::new));
      List<Object> found =
          evaluate(call(function, result, column(0, left), column(1, right)), batch);
      for (int i = 0; i < rows.size(); i++) {
        assertEquals(
            exact(function, (BigDecimal) rows.get(i)[0], (BigDecimal) rows.get(i)[1], result),
            found.get(i),
            function + " of " + left + " and " + right);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD", "SUBTRACT", "MULTIPLY"})
  void decimalsNearTheLimitOfTheirTypeAreExactOrOutOfRange(ArithmeticOperator function) {
    Random random = new Random(3);
    DataType left = DataType.decimal(18, 0);
    DataType right = DataType.decimal(18, 2);
    for (int round = 0; round < 3000; round++) {
      DataType result = DataType.decimal(3 + random.nextInt(16), 2);
      BigDecimal a = BigDecimal.valueOf(random.nextLong() >> 5 + random.nextInt(59));
      BigDecimal b = BigDecimal.valueOf(random.nextLong() >> 5 + random.nextInt(59), 2);
      Expression inner = call(ArithmeticOperator.ADD, left, constant(a, left), constant(0, left));
      Expression expression = call(function, result, inner, constant(b, right));
      BigDecimal expected = exact(function, a, b, result);
      if (expected.precision() > result.precision()) {
        assertFails(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, expression);
      } else {
        assertEquals(expected, value(expression), a + " " + function + " " + b);
      }
    }
  }

  private static DataType decimal(Random random) {
    return random.nextBoolean()
        ? DataType.decimal(15, random.nextInt(4))
        : DataType.decimal(30, random.nextInt(10));
  }

  private static BigDecimal exact(
      ScalarFunction function, BigDecimal a, BigDecimal b, DataType type) {
    BigDecimal exact =
        switch (function) {
          case ArithmeticOperator.ADD -> a.add(b);
          case ArithmeticOperator.SUBTRACT -> a.subtract(b);
          case ArithmeticOperator.MULTIPLY -> a.multiply(b);
          case ArithmeticOperator.DIVIDE -> a.divide(b, type.scale(), RoundingMode.HALF_UP);
          default -> a.remainder(b);
        };
    return exact.setScale(type.scale(), RoundingMode.HALF_UP);
  }

  @Test
  void decimalsWithTooManyDigitsAreOutOfRange() {
    DataType two = DataType.decimal(2, 0);
    assertFails(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        call(ArithmeticOperator.ADD, two, constant(99, two), constant(1, two)));
    DataType wide = DataType.decimal(38, 0);
    Expression max = constant(new BigDecimal("9".repeat(38)), wide);
    assertFails(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        call(ArithmeticOperator.ADD, wide, max, constant(1, wide)));
    assertEquals(
        new BigDecimal("9".repeat(37) + "8"),
        value(call(ArithmeticOperator.SUBTRACT, wide, max, constant(1, wide))));
  }

  @Test
  void mathematicalFunctionsCheckTheirDomains() {
    DataType type = DataType.DOUBLE;
    assertEquals(3.0, value(call(MathFunction.SQRT, type, constant(9.0, type))));
    assertEquals(8.0, value(call(MathFunction.POWER, type, constant(2, type), constant(3, type))));
    assertFails(
        SqlState.INVALID_ARGUMENT_FOR_POWER, call(MathFunction.SQRT, type, constant(-1.0, type)));
    assertFails(
        SqlState.INVALID_ARGUMENT_FOR_LOGARITHM, call(MathFunction.LN, type, constant(0.0, type)));
    assertFails(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE, call(MathFunction.ASIN, type, constant(2.0, type)));
    assertFails(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE, call(MathFunction.EXP, type, constant(1e6, type)));
    assertFails(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        call(ArithmeticOperator.MULTIPLY, type, constant(1e300, type), constant(1e300, type)));
  }

  @Test
  void halvesOfDecimalsRoundAwayFromZeroThoseOfFloatsToEven() {
    DataType decimal = DataType.decimal(6, 3);
    DataType one = DataType.decimal(6, 1);
    Expression digits = constant(1L, DataType.INTEGER);
    assertEquals(
        new BigDecimal("-1.3"),
        value(call(NumberFunction.ROUND, one, constant("-1.250", decimal), digits)));
    assertEquals(
        new BigDecimal("-1.2"),
        value(call(NumberFunction.TRUNCATE, one, constant("-1.250", decimal), digits)));
    assertEquals(
        2.0, value(call(NumberFunction.ROUND, DataType.DOUBLE, constant(2.5, DataType.DOUBLE))));
    assertEquals(
        -3.0, value(call(NumberFunction.FLOOR, DataType.DOUBLE, constant(-2.1, DataType.DOUBLE))));
    assertEquals(
        1200L,
        value(
            call(
                NumberFunction.ROUND,
                DataType.INTEGER,
                constant(1234L, DataType.INTEGER),
                constant(-2L, DataType.INTEGER))));
  }

  @Test
  void greatestAndLeastSkipNull() {
    DataType type = DataType.BIGINT;
    Expression[] some = {constant(3L, type), constant(9L, type), constant(-1L, type)};
    assertEquals(9L, value(call(ValueFunction.GREATEST, type, some)));
    assertEquals(-1L, value(call(ValueFunction.LEAST, type, some)));
    assertEquals(
        3L, value(call(ValueFunction.LEAST, type, constant(3L, type), constant(null, type))));
  }
}
