package io.phenixdb.sqltests.udf;

import static io.phenixdb.executor.udf.JavaFunction.aggregate;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.executor.udf.Aggregator;
import io.phenixdb.executor.udf.ArgumentBatch;
import io.phenixdb.executor.udf.Arguments;
import io.phenixdb.executor.udf.JavaFunction;
import java.util.List;

/** The sum of BIGINT values, as a Java aggregate. */
class Total implements Aggregator<Long> {
  long sum;

  static JavaFunction named(String name) {
    return aggregate(
        name, List.of(BIGINT), BIGINT, Total::new, (first, later) -> first.sum += later.sum);
  }

  @Override
  public void add(Arguments row) {
    sum += row.get(0, BIGINT);
  }

  @Override
  public void addAll(ArgumentBatch rows) {
    for (int row = 0; row < rows.size(); row++) {
      assertFalse(rows.isNull(0, row));
      sum += rows.getLong(0, row);
    }
  }

  @Override
  public Long result() {
    return sum;
  }
}
