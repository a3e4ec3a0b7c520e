package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.when;
import static io.phenixdb.planner.syntax.Trees.window;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The expressions that fill gaps from the preceding and following buckets, for {@link GapFilling}.
 * Immutable.
 *
 * @param keys the columns that keep the series apart
 * @param bucket the column of the buckets
 */
record FilledValues(List<SqlNode> keys, SqlNode bucket) {

  /** The last value that is not null, up to the current bucket. */
  SqlNode last(SqlNode value) {
    return framed(
        call("last_value", value),
        SqlWindow.createUnboundedPreceding(SqlParserPos.ZERO),
        SqlWindow.createCurrentRow(SqlParserPos.ZERO));
  }

  /** The bucket of that value. */
  SqlNode lastBucketWith(SqlNode value) {
    return last(when(isNotNull(value), bucket, null));
  }

  private SqlNode next(SqlNode value) {
    return framed(
        call("first_value", value),
        SqlWindow.createCurrentRow(SqlParserPos.ZERO),
        SqlWindow.createUnboundedFollowing(SqlParserPos.ZERO));
  }

  private SqlNode framed(SqlNode function, SqlNode start, SqlNode end) {
    SqlWindow window = window(keys, List.of(bucket));
    window.setRows(SqlLiteral.createBoolean(true, SqlParserPos.ZERO));
    window.setLowerBound(start);
    window.setUpperBound(end);
    return apply(
        SqlStdOperatorTable.OVER, apply(SqlStdOperatorTable.IGNORE_NULLS, function), window);
  }

  /** The value, or the linear interpolation between the values before and behind. */
  SqlNode interpolated(SqlNode value, boolean ofIntegers) {
    SqlNode place =
        ofIntegers
            ? cast(bucket, DataType.decimal(19, 0))
            : apply(
                SqlStdOperatorTable.EXTRACT,
                new SqlIntervalQualifier(TimeUnit.EPOCH, null, SqlParserPos.ZERO),
                bucket);
    SqlNode known = when(isNotNull(value), place, null);
    SqlNode rise = times(minus(next(value), last(value)), minus(place, last(known)));
    return call(
        "coalesce", value, plus(last(value), divided(rise, minus(next(known), last(known)))));
  }
}
