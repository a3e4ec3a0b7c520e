package io.phenixdb.sqltests.judge;

import static io.phenixdb.executor.udf.JavaFunction.aggregate;
import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.JavaFunction.table;
import static io.phenixdb.executor.udf.JavaFunction.vectorized;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static io.phenixdb.executor.udf.SqlType.INTEGER;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;

import io.phenixdb.executor.udf.Aggregator;
import io.phenixdb.executor.udf.ArgumentBatch;
import io.phenixdb.executor.udf.Arguments;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.executor.udf.ResultBatch;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** The Java functions that generated statements call. */
final class JavaFunctions {
  /** The scalar ones for PostgreSQL. The others are spelled as built-in functions there. */
  static final String IN_POSTGRES =
      """
      CREATE FUNCTION java_half(n INT) RETURNS INT IMMUTABLE LANGUAGE sql AS 'SELECT NULLIF(n, 3) / 2';
      CREATE FUNCTION java_mark(s TEXT) RETURNS TEXT IMMUTABLE LANGUAGE sql AS $$SELECT COALESCE(s, '') || '!'$$
      """;

  private JavaFunctions() {}

  private static final class Sum implements Aggregator<Long> {
    long sum;

    @Override
    public void add(Arguments row) {
      sum += row.get(0, INTEGER);
    }

    @Override
    public Long result() {
      return sum;
    }
  }

  static void register(FunctionRegistry registry) {
    try {
      registry.register(
          vectorized("java_half", List.of(INTEGER), INTEGER, JavaFunctions::halves).immutable(),
          scalar(
                  "java_mark",
                  List.of(VARCHAR),
                  VARCHAR,
                  row -> row.isNull(0) ? "!" : row.get(0, VARCHAR) + "!")
              .immutable()
              .calledOnNullInput(),
          aggregate(
              "java_sum",
              List.of(INTEGER),
              BIGINT,
              Sum::new,
              (first, later) -> first.sum += later.sum),
          table(
                  "java_series",
                  List.of(INTEGER, INTEGER),
                  INTEGER,
                  row -> IntStream.rangeClosed(row.get(0, INTEGER), row.get(1, INTEGER)).boxed())
              .immutable());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void halves(ArgumentBatch in, ResultBatch<Integer> out) {
    for (int row = 0; row < in.size(); row++) {
      if (in.getLong(0, row) == 3) {
        out.set(row, null);
      } else {
        out.setLong(row, in.getLong(0, row) / 2);
      }
    }
  }
}
