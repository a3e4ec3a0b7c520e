package io.phenixdb.planner.convert;

import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql2rel.SqlRexConvertlet;
import org.apache.calcite.sql2rel.SqlRexConvertletTable;
import org.apache.calcite.sql2rel.StandardConvertletTable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps variances, deviations and covariances with OVER as they are. Calcite expands them into
 * differences of sums of squares, which cancel out for large values that lie close together.
 * Stateless.
 */
final class WindowStatistics implements SqlRexConvertletTable {
  @Override
  public @Nullable SqlRexConvertlet get(SqlCall call) {
    return switch (call.getKind()) {
      case STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP, COVAR_POP, COVAR_SAMP, REGR_SXX, REGR_SYY ->
          (context, same) ->
              StandardConvertletTable.INSTANCE.convertAggregateFunction(
                  context, (SqlAggFunction) same.getOperator(), same);
      default -> StandardConvertletTable.INSTANCE.get(call);
    };
  }
}
