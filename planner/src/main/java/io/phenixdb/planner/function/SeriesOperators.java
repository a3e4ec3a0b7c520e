package io.phenixdb.planner.function;

import java.util.List;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeTransforms;
import org.apache.calcite.util.Optionality;

/** The aggregates and window functions over series of measurements. */
public final class SeriesOperators {
  /** How unusual a value is after those before it. */
  public static final SqlAggFunction ANOMALY_SCORE = new AnomalyScore();

  private SeriesOperators() {}

  static List<SqlOperator> all() {
    return List.of(ANOMALY_SCORE);
  }

  private static final class AnomalyScore extends SqlAggFunction {
    AnomalyScore() {
      super(
          "ANOMALY_SCORE",
          null,
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.DOUBLE.andThen(SqlTypeTransforms.FORCE_NULLABLE),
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
