package io.phenixdb.planner.function;

import java.util.List;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeTransforms;
import org.apache.calcite.util.Optionality;

/** The aggregates and window functions over series of measurements. */
public final class SeriesOperators {
  /** How unusual a value is after those before it. */
  public static final SqlAggFunction ANOMALY_SCORE = new AnomalyScore();

  private SeriesOperators() {}

  static List<SqlOperator> all() {
    return List.of(
        ANOMALY_SCORE,
        summary("PERCENTILE_AGG", OperandTypes.NUMERIC),
        summary(
            "HYPERLOGLOG",
            OperandTypes.ANY.or(OperandTypes.family(SqlTypeFamily.INTEGER, SqlTypeFamily.ANY))),
        summary("TIME_WEIGHT", points(SqlTypeFamily.TIMESTAMP).or(points(SqlTypeFamily.DATE))),
        summary("ROLLUP", OperandTypes.BINARY),
        aggregate("APPROX_QUANTILE", nullable(SqlTypeName.DOUBLE), OperandTypes.NUMERIC_NUMERIC));
  }

  private static SqlOperandTypeChecker points(SqlTypeFamily time) {
    return OperandTypes.family(SqlTypeFamily.CHARACTER, time, SqlTypeFamily.NUMERIC);
  }

  private static SqlAggFunction summary(String name, SqlOperandTypeChecker operands) {
    return aggregate(name, nullable(SqlTypeName.VARBINARY), operands);
  }

  private static SqlAggFunction aggregate(
      String name, SqlReturnTypeInference returns, SqlOperandTypeChecker operands) {
    return new Aggregates.Aggregate(name, SqlKind.OTHER_FUNCTION, returns, operands);
  }

  private static SqlReturnTypeInference nullable(SqlTypeName type) {
    return ReturnTypes.explicit(type).andThen(SqlTypeTransforms.FORCE_NULLABLE);
  }

  private static final class AnomalyScore extends SqlAggFunction {
    AnomalyScore() {
      super(
          "ANOMALY_SCORE",
          null,
          SqlKind.OTHER_FUNCTION,
          nullable(SqlTypeName.DOUBLE),
          null,
          OperandTypes.NUMERIC.or(
              OperandTypes.family(SqlTypeFamily.NUMERIC, SqlTypeFamily.INTERVAL_DAY_TIME)),
          SqlFunctionCategory.NUMERIC,
          false,
          true,
          Optionality.FORBIDDEN);
    }

    @Override
    public boolean allowsFraming() {
      return false;
    }

    @Override
    public boolean isQuantifierAllowed() {
      return false;
    }
  }
}
